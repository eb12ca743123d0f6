// Console that shows every node's membership list while you kill, pause and partition members.
#include <asio/co_spawn.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <fstream>
#include <memory>
#include <nlohmann/json.hpp>
#include <sstream>

#include "runtime/tcp/control_connection.h"
#include "runtime/tcp/operator.h"
#include "runtime/tcp/spawn.h"
#include "stage5-membership/apps/swim/beliefs.h"

namespace {

using namespace octet;
using namespace octet::membership;
using namespace octet::membership::demo;

constexpr auto poll_interval = std::chrono::milliseconds(200);
constexpr int max_unanswered = 5;  // missed polls before a member is shown as unresponsive
constexpr std::string_view save_cursor = "\0337";
constexpr std::string_view restore_cursor = "\0338";

constexpr std::string_view help = "join N     leave N       watch (until you press Enter)";

Beliefs parse_view(std::string_view view) {
  const auto json = nlohmann::json::parse(view);
  const auto list = [&](const char* name) {
    std::vector<NodeId> members;
    for (const std::uint32_t id : json.at(name)) members.emplace_back(id);
    return members;
  };
  return {list("alive"), list("suspect"), list("failed"), list("left")};
}

class Operator {
 public:
  Operator(asio::io_context& io, const tcp::OperatorConfig& cluster)
      : io_(io), on_terminal_(cluster.on_terminal) {
    for (const auto& [id, at] : cluster.controls) {
      Member& member = members_[id];
      member.control =
          std::make_unique<tcp::ControlConnection>(io, at, [&member] { member.is_spare = false; });
    }
    for (const NodeId id : cluster.members) members_.at(id).is_spare = false;
    asio::co_spawn(io, [this] { return watch(); }, tcp::rethrow);
  }

  void handle_command(std::string_view line) {
    std::istringstream words{std::string(line)};
    std::string command;
    std::uint32_t id = 0;
    words >> command >> id;
    if (command.empty()) {
      is_watching_ = false;
    } else if (command == "watch") {
      begin_watch();
    } else if (command == "leave" && members_.contains(id)) {
      members_.at(id).control->ask("input leave");
    } else if (command != "join") {  // a newly started node joins by itself
      tcp::print(std::string(help));
    }
  }

 private:
  struct Member {
    std::unique_ptr<tcp::ControlConnection> control;
    std::optional<Beliefs> beliefs = Beliefs();
    int unanswered = 0;  // poll intervals since the outstanding request was sent
    bool is_spare = true;
  };

  void begin_watch() {
    is_watching_ = true;
    last_table_.clear();
    // Clear the screen and move the cursor below the table.
    if (on_terminal_) terminal_ << fmt::format("\x1b[2J\x1b[{};1H", members_.size() + 4);
  }

  asio::awaitable<void> watch() {
    asio::steady_timer timer(io_);
    while (true) {
      if (is_watching_) {
        for (auto& [id, member] : members_) poll(member);
        show();
      }
      timer.expires_after(poll_interval);
      co_await timer.async_wait(asio::use_awaitable);
    }
  }

  void poll(Member& member) {
    if (!member.control->is_up()) member.beliefs = Beliefs();  // a restart empties the list
    if (member.control->is_waiting()) {
      if (++member.unanswered == max_unanswered) member.beliefs.reset();
      return;
    }
    member.unanswered = 0;
    member.control->ask("view",
                        [&member](std::string_view view) { member.beliefs = parse_view(view); });
  }

  void show() {
    std::map<NodeId, ProcessStatus> status;
    for (const auto& [id, member] : members_)
      status[id] = {member.control->is_up(), member.beliefs, member.is_spare};
    const std::string table = format_table(status, on_terminal_);

    if (on_terminal_) {
      draw(table);
      return;
    }
    if (table != last_table_) tcp::print(table);
    last_table_ = table;
  }

  /// Draws the table at the top of the screen, restoring the cursor in case the user is typing.
  void draw(const std::string& table) {
    std::string page;
    std::istringstream lines(table);
    for (std::string line; std::getline(lines, line);) page += line + "\x1b[K\r\n";
    terminal_ << save_cursor << "\x1b[H" << page << "\x1b[K" << restore_cursor << std::flush;
  }

  asio::io_context& io_;
  bool on_terminal_;
  /// To redraw the table in place we have to write directly to the terminal, because ./lab cluster
  /// relays our standard output line by line.
  std::ofstream terminal_{"/dev/tty"};
  std::map<NodeId, Member> members_;
  bool is_watching_ = false;
  std::string last_table_;
};

}  // namespace

int main(int argc, char** argv) {
  return tcp::run_operator(
      argc, argv, help, [](asio::io_context& io, const tcp::OperatorConfig& cluster) {
        const auto console = std::make_shared<Operator>(io, cluster);
        return [console](std::string_view line) { console->handle_command(line); };
      });
}
