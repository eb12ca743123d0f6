#include "stage3-partitioning/apps/store/operator.h"

#include <fmt/format.h>

#include <asio/co_spawn.hpp>
#include <utility>

#include "runtime/parse.h"
#include "runtime/tcp/spawn.h"
#include "stage3-partitioning/apps/store/maps.h"

namespace octet::store::demo {
namespace {

/// Returns true if `next` has a higher epoch than `now` and the same numbers of slots and replicas.
/// We check this because the student's plan() could be faulty.
bool is_valid_successor(const SlotMap& next, const SlotMap& now) {
  return next.epoch > now.epoch && next.replicas == now.replicas &&
         next.owners.size() == now.owners.size();
}

}  // namespace

Operator::Operator(asio::io_context& io, tcp::OperatorConfig cluster, Plan plan)
    : io_(io),
      cluster_(std::move(cluster)),
      plan_(std::move(plan)),
      file_(cluster_.data, slots::demo::make_initial_map(cluster_.members)) {
  for (const auto& [id, at] : cluster_.controls) {
    connections_[id] =
        std::make_unique<tcp::ControlConnection>(io_, at, [this, id] { distribute(id); });
  }
}

void Operator::execute(std::string_view line) {
  const std::vector<std::string> words = split_at_spaces(line);
  if (words.empty()) {
    is_watching_ = false;
  } else if (words[0] == "status" && words.size() == 1) {
    asio::co_spawn(io_, print_status(), tcp::rethrow);
  } else if (words[0] == "watch" && words.size() == 1) {
    is_watching_ = true;
    asio::co_spawn(io_, watch(++watches_), tcp::rethrow);
  } else if ((words[0] == "join" || words[0] == "leave") && words.size() == 2) {
    const std::optional<NodeId> node = to_integer<std::uint32_t>(words[1]);
    if (!node || !connections_.contains(*node)) {
      tcp::print(fmt::format("there is no node \"{}\"", words[1]));
      return;
    }
    change(words[0] == "join" ? Change::join : Change::leave, *node);
  } else {
    tcp::print(std::string(help));
  }
}

void Operator::change(Change how, NodeId node) {
  const auto reject = [&](std::string_view why) {
    tcp::print(fmt::format("node {} {}", node.value, why));
  };

  std::vector<NodeId> members = slots::demo::members_of(maps().now);
  const bool was_member = std::erase(members, node) > 0;
  if (how == Change::join && was_member) {
    reject("has slots already");
    return;
  }
  if (how == Change::leave && !was_member) {
    reject("has no slots");
    return;
  }
  if (how == Change::join) members.push_back(node);
  if (members.empty()) {
    reject("can't leave, because no other node could take its slots");
    return;
  }

  SlotMap next;
  try {
    next = plan_(maps().now, members);
  } catch (const std::exception& error) {
    tcp::print(error.what());
    return;
  }
  if (!is_valid_successor(next, maps().now)) {
    tcp::print(
        "plan() must return a map with a higher epoch and the same numbers of slots and replicas");
    return;
  }

  file_.add(next);
  for (const auto& [id, line] : connections_) distribute(id);
  const std::string what =
      fmt::format("map {} (node {} {})", static_cast<std::uint64_t>(next.epoch), node.value,
                  how == Change::join ? "joins" : "leaves");
  tcp::print(what + " is sent to all nodes");
  asio::co_spawn(io_, report_when_moved(what), tcp::rethrow);
}

/// Sends the latest map, unless it is the initial one, which nodes already know.
void Operator::distribute(NodeId node) {
  if (maps().now.epoch > slots::demo::make_initial_map(cluster_.members).epoch) {
    connections_.at(node)->ask("input " + slots::demo::to_string(maps().now));
  }
}

}  // namespace octet::store::demo
