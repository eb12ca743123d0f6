// Runs one server of a small Redis-compatible store built on your Raft from part 5c. See backup.cc
// for backing up and restoring the store.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "runtime/resp/calls.h"
#include "runtime/resp/server.h"
#include "runtime/support/exit_status.h"
#include "runtime/tcp/process.h"
#include "runtime/type_erasure/erased_node.h"
#include "snapshots/election/raft.h"
#include "stage5-membership/apps/backup/server.h"

namespace octet::backup::demo {
namespace {

/// This is a template so that the program compiles even if your Raft doesn't support snapshots yet.
template <class Log>
std::unique_ptr<AnyNode> make_store_server(const std::vector<NodeId>& servers,
                                           const Backup& origin) {
  if constexpr (std::is_constructible_v<typename Log::Protocol::Input, raft::SaveSnapshot>) {
    return make_node(Server<Log>(servers, {origin.values}));
  }
  throw std::runtime_error("your Raft does not handle SaveSnapshot yet; see lesson 5c");
}

std::shared_ptr<void> serve(asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                            tcp::Runner& runner) {
  using Output = std::variant<Answer>;
  const auto calls = std::make_shared<resp::Calls<Output>>(io, runner, std::chrono::seconds(30));
  const auto session = [calls](const resp::Request& words) -> asio::awaitable<std::string> {
    const auto input_of = [&](std::uint64_t n) { return std::variant<Command>(Command{n, words}); };
    const std::optional<Output> end = co_await calls->call(input_of);
    if (end) co_return std::get<Answer>(*end).reply;
    co_return resp::error("UNKNOWN no response from a leader: is a majority up, and does 5c pass?");
  };
  resp::print_usage(listen);
  // NOLINTNEXTLINE(performance-no-automatic-move): each connection needs its own copy
  return std::make_shared<resp::Server>(io, listen, [session] { return session; });
}

}  // namespace
}  // namespace octet::backup::demo

int main(int argc, char** argv) try {
  using namespace octet;
  using namespace octet::backup::demo;
  Backup origin;
  const auto make = [&](NodeId, const auto& all) {
    return make_store_server<raft::Raft>(all, origin);
  };
  const auto parse = [](std::string_view) { return std::optional<Bytes>(); };

  tcp::Program program{"octet snapshots", make, parse, serve};
  program.replacement = tcp::copy_the_leader;

  const auto read_origin = [&](const std::filesystem::path& data) {
    if (!exists(data.parent_path() / origin_name)) return;
    origin = read_backup(data.parent_path() / origin_name);
    // Add the restored cluster's id to the protocol name. Nodes reject peers and records that use
    // another name, and so the new cluster can't mix with the old one.
    program.protocol += fmt::format(" {:x}", origin.cluster);
  };

  program.add_options = [&](CLI::App& app) { app.get_option("--data")->each(read_origin); };
  return tcp::run_process(argc, argv, program);
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return octet::exit_status::after(error);
}
