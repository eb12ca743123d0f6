// Console for making payments, choosing which replicas lie, and inspecting the accounts.
#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <memory>
#include <sstream>

#include "runtime/tcp/control_connection.h"
#include "runtime/tcp/operator.h"
#include "runtime/tcp/spawn.h"
#include "stage7-crdt-bft/apps/bank/accounts.h"
#include "stage7-crdt-bft/apps/bank/commands.h"
#include "stage7-crdt-bft/apps/bank/messages.h"

namespace {

using namespace octet;
using namespace octet::bank;

constexpr auto reply_timeout = std::chrono::milliseconds(300);  // how long we wait for the views

constexpr std::string_view help =
    "pay till 100                         new money for an account\n"
    "pay till bob 100 and till dan 100    two payments at the same time\n"
    "lie N HOW                            HOW is silent, wrong-replies, equivocate or honest\n"
    "accounts                             as each replica has them";

class Operator {
 public:
  Operator(asio::io_context& io, const tcp::OperatorConfig& cluster)
      : io_(io), replicas_(cluster.members) {
    for (const auto& [id, at] : cluster.controls) {
      // Resend the behavior after reconnecting, since a restarted replica comes back honest.
      connections_.try_emplace(id, io, at, [this, id] { send(id); });
    }
  }

  void execute(std::string_view line) {
    std::istringstream words{std::string(line)};
    std::string command;
    std::uint32_t id = 0;
    std::string how;
    words >> command >> id >> how;

    if (parse_payments(line)) {
      connections_.at(gateway).ask("input " + std::string(line));
    } else if (command == "accounts") {
      asio::co_spawn(io_, [this] { return show_accounts(); }, tcp::rethrow);
    } else if (command == "lie" && std::ranges::contains(replicas_, NodeId(id)) &&
               parse_behavior(how)) {
      behaviors_[id] = *parse_behavior(how);
      find_colluders();
    } else if (!command.empty()) {
      tcp::print(std::string(help));
    }
  }

 private:
  /// Sends out the behaviors, making all equivocating replicas collude.
  void find_colluders() {
    std::vector<NodeId> colluders;
    for (const auto& [id, behavior] : behaviors_) {
      if (behavior.kind == Behavior::Kind::equivocate) colluders.push_back(id);
    }
    for (auto& [id, behavior] : behaviors_) {
      if (behavior.kind == Behavior::Kind::equivocate) behavior.colluders = colluders;
      send(id);
    }

    const auto faulty_nodes = std::ranges::count_if(behaviors_, [](const auto& behavior) {
      return behavior.second.kind != Behavior::Kind::honest;
    });
    tcp::print(fmt::format("Byzantine nodes: {}; {} replicas work correctly with up to {}",
                           faulty_nodes, replicas_.size(), (replicas_.size() - 1) / 3));
  }

  void send(NodeId id) {
    const auto behavior = behaviors_.find(id);
    if (behavior != behaviors_.end())
      connections_.at(id).ask("input " + to_string(behavior->second));
  }

  asio::awaitable<void> show_accounts() {
    const auto status =
        std::make_shared<std::map<NodeId, ReplicaStatus>>();  // must outlive late replies
    for (const NodeId id : replicas_) {
      const auto behavior = behaviors_.find(id);
      const bool is_byzantine =
          behavior != behaviors_.end() && behavior->second.kind != Behavior::Kind::honest;
      (*status)[id].behavior = is_byzantine ? to_string(Behavior{behavior->second.kind, {}}) : "";
      connections_.at(id).ask(
          "view", [=](std::string_view view) { (*status)[id].view = parse_view(view); });
    }

    asio::steady_timer timer(io_, reply_timeout);
    co_await timer.async_wait(asio::use_awaitable);
    tcp::print(format_accounts(*status));
  }

  asio::io_context& io_;
  std::vector<NodeId> replicas_;
  std::map<NodeId, tcp::ControlConnection> connections_;
  std::map<NodeId, Behavior> behaviors_;
};

}  // namespace

int main(int argc, char** argv) {
  return tcp::run_operator(argc, argv, help,
                           [](asio::io_context& io, const tcp::OperatorConfig& cluster) {
                             const auto console = std::make_shared<Operator>(io, cluster);
                             return [console](std::string_view line) { console->execute(line); };
                           });
}
