// Runs the store's client as a process that accepts Redis commands and routes them to the leader.

#include "runtime/resp/calls.h"
#include "runtime/resp/server.h"
#include "runtime/tcp/process.h"
#include "stage4-raft/api/solution.h"
#include "stage4-raft/apps/kv/gateway.h"

namespace octet::kv::demo {
namespace {

class RedisFrontend {
 public:
  /// Calls wait twice as long as the client does, so that its own verdict normally arrives first.
  RedisFrontend(asio::io_context& io, const asio::ip::tcp::endpoint& listen, tcp::Runner& runner)
      : calls_(io, runner, 2 * ClientConfig().request_timeout),
        gateway_(io, [this](const Operation& operation) { return call(operation); }),
        server_(io, listen, [this] {
          return [this](const resp::Request& request) { return gateway_.answer_to(request); };
        }) {}

 private:
  asio::awaitable<ClientOutput> call(const Operation& operation) {
    const auto input_of = [&](std::uint64_t number) {
      return ClientInput(Call{number, operation});
    };
    co_return (co_await calls_.call(input_of)).value_or(Unknown{});
  }

  resp::Calls<ClientOutput> calls_;
  Gateway gateway_;
  resp::Server server_;
};

}  // namespace
}  // namespace octet::kv::demo

int main(int argc, char** argv) {
  using namespace octet;
  const auto make = [](NodeId, const std::vector<NodeId>& servers) {
    return kv::make_kv_client({.servers = servers});
  };
  const auto parse = [](std::string_view) { return std::optional<Bytes>(); };

  const auto serve = [](asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                        tcp::Runner& runner) {
    auto port = std::make_shared<kv::demo::RedisFrontend>(io, listen, runner);
    resp::print_usage(listen);
    return port;
  };

  tcp::Program program{"octet store on a log", make, parse, serve};
  program.is_gateway = true;
  return tcp::run_process(argc, argv, program);
}
