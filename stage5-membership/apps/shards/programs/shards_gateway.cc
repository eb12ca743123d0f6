// Runs the sharded store's client as a process that accepts the same Redis commands as stage 4's
// gateway, plus one more:
//
//     GROUPS 1 3      rebalances all shards across these groups and returns the new assignment
#include <fmt/format.h>

#include "runtime/resp/calls.h"
#include "runtime/resp/replies.h"
#include "runtime/resp/server.h"
#include "runtime/tcp/process.h"
#include "stage4-raft/apps/kv/commands.h"
#include "stage4-raft/apps/kv/gateway.h"
#include "stage5-membership/api/solution.h"
#include "stage5-membership/apps/shards/layout.h"

namespace octet::shards::demo {
namespace {

/// Parses the arguments of GROUPS, returning nullopt if any group does not exist.
std::optional<SetGroups> parse_groups(const resp::Request& command, const Config& config) {
  SetGroups change;
  for (std::size_t i = 1; i < command.size(); ++i) {
    const std::int64_t number = kv::demo::number_of(command[i]).value_or(0);
    if (number < 1 || number > std::ssize(config.groups)) return std::nullopt;
    change.groups.insert(group_id(static_cast<std::uint32_t>(number)));
  }
  return change;
}

/// Formats one line per group, such as "group 2: shards 8 9 10".
std::vector<std::string> format_map(const Map& map, const Config& config) {
  std::vector<std::string> lines;
  for (std::uint32_t group = 1; group <= config.groups.size(); ++group) {
    std::string shards;
    for (std::uint32_t shard = 0; shard < map.owners.size(); ++shard) {
      if (map.owners[shard] == group_id(group)) shards += fmt::format(" {}", shard);
    }
    if (!shards.empty()) lines.push_back(fmt::format("group {}: shards{}", group, shards));
  }
  return lines;
}

class RedisFrontend {
 public:
  RedisFrontend(asio::io_context& io, const asio::ip::tcp::endpoint& listen, tcp::Runner& runner,
                const Config& config)
      : config_(config),
        calls_(io, runner, 2 * config.request_timeout),
        gateway_(io, [this](const kv::Operation& operation) { return execute(operation); }),
        server_(io, listen, [this] {
          return [this](const resp::Request& request) {
            const bool is_change = resp::to_upper(request[0]) == "GROUPS";
            return is_change ? set_groups(request) : gateway_.answer_to(request);
          };
        }) {}

 private:
  asio::awaitable<kv::ClientOutput> execute(const kv::Operation& operation) {
    const Operation single = operation;
    const std::optional<Result> result = co_await call(single);
    if (!result) co_return Unknown{};
    co_return kv::Done{.result = std::get<kv::Result>(*result)};
  }

  asio::awaitable<std::string> set_groups(const resp::Request& command) {
    const std::optional<SetGroups> request = parse_groups(command, config_);
    if (!request || request->groups.empty()) {
      co_return resp::error(
          fmt::format("ERR GROUPS needs numbers from 1 to {}", config_.groups.size()));
    }
    const Operation change = Change(*request);
    const std::optional<Result> result = co_await call(change);
    if (!result) co_return kv::demo::answer(Unknown{});
    co_return resp::array(format_map(std::get<Map>(*result), config_));
  }

  /// Executes an operation, returning nullopt if the outcome is unknown.
  asio::awaitable<std::optional<Result>> call(const Operation& operation) {
    const auto input_of = [&](std::uint64_t number) {
      return ClientInput(Call{number, operation});
    };
    const std::optional<ClientOutput> end = co_await calls_.call(input_of);
    if (!end || !std::holds_alternative<Done>(*end)) co_return std::nullopt;
    co_return std::get<Done>(*end).result;
  }

  Config config_;
  resp::Calls<ClientOutput> calls_;
  kv::demo::Gateway gateway_;
  resp::Server server_;
};

}  // namespace
}  // namespace octet::shards::demo

int main(int argc, char** argv) {
  using namespace octet;
  shards::Config config;
  const auto make = [&](NodeId, const std::vector<NodeId>& nodes) {
    config = shards::demo::config_of(nodes);
    return shards::make_store_client(config);
  };

  const auto parse = [](std::string_view) { return std::optional<Bytes>(); };
  const auto serve = [&](asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                         tcp::Runner& runner) {
    auto port = std::make_shared<shards::demo::RedisFrontend>(io, listen, runner, config);
    resp::print_usage(listen);
    return port;
  };

  tcp::Program program{"octet shards", make, parse, serve};
  program.is_gateway = true;
  return tcp::run_process(argc, argv, program);
}
