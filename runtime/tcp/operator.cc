#include "runtime/tcp/operator.h"

#include <CLI/CLI.hpp>
#include <asio/co_spawn.hpp>
#include <asio/signal_set.hpp>
#include <asio/use_awaitable.hpp>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <utility>

#include "runtime/net/resolve.h"
#include "runtime/support/exit_status.h"
#include "runtime/tcp/accept.h"
#include "runtime/tcp/connections.h"
#include "runtime/tcp/endpoints.h"
#include "runtime/tcp/spawn.h"
#include "runtime/text/lines.h"

namespace octet::tcp {
namespace {

struct OperatorArguments {
  std::uint16_t control = 0;
  std::string data;
  std::vector<std::string> nodes;
  std::vector<std::string> clients;
  bool on_terminal = false;
};

OperatorConfig config_of(const OperatorArguments& arguments) {
  OperatorConfig cluster{
      .controls = {}, .members = {}, .data = arguments.data, .on_terminal = arguments.on_terminal};

  auto addresses = parse_endpoints(arguments.nodes);
  for (const auto& [id, at] : addresses) cluster.members.push_back(id);
  addresses.merge(parse_endpoints(arguments.clients));
  for (const auto& [id, at] : addresses) cluster.controls[id] = net::endpoint_of(at);
  return cluster;
}

/// As on a node's control port, a client can announce itself with an empty first line.
asio::awaitable<void> serve_commands(asio::ip::tcp::socket socket, Connections connections,
                                     const CommandHandler& execute) {
  Connections::Entry entry(connections, socket);
  bool is_first = true;
  bool is_browser = false;
  const auto on_line = [&](const std::string& line) {
    is_browser = is_browser || is_http_request(line);
    if (is_browser) {  // also ignore lines that are already buffered
      asio::error_code ignored;
      socket.close(ignored);
      return;
    }

    entry.set_idle();
    const bool is_announcement = is_first && line.empty();
    is_first = false;
    if (!is_announcement) execute(line);
  };
  co_await each_line(socket, on_line);
}

}  // namespace

void print(const std::string& text) {
  std::fputs(text.c_str(), stdout);
  if (!text.ends_with('\n')) std::fputs("\n", stdout);
  std::fflush(stdout);
}

int run_operator(
    int argc, char** argv, std::string_view help,
    const std::function<CommandHandler(asio::io_context&, const OperatorConfig&)>& make) {
  CLI::App app("Run the protocol-specific console of a cluster.");
  OperatorArguments arguments;
  app.add_option("--control", arguments.control, "Port for receiving commands")->required();
  app.add_option("--data", arguments.data, "Folder for the operator's files")->required();
  app.add_option("--nodes", arguments.nodes, "Initial members and their control ports: 1=8001")
      ->required();
  app.add_option("--clients", arguments.clients, "Nodes that may join later, in the same form");
  app.add_flag("--terminal", arguments.on_terminal, "Use colors, and redraw pages in place");

  try {
    app.parse(argc, argv);
  } catch (const CLI::Success& success) {
    return app.exit(success);
  } catch (const CLI::ParseError& error) {
    std::fprintf(stderr, "operator: %s (see --help)\n", error.what());
    return 2;
  }

  try {
    asio::io_context io(1);
    asio::signal_set stop(io, SIGINT, SIGTERM);
    stop.async_wait([&](asio::error_code, int) { io.stop(); });

    const CommandHandler execute = make(io, config_of(arguments));
    asio::ip::tcp::acceptor acceptor(io, {asio::ip::address_v4::loopback(), arguments.control});
    const auto begin = [&, connections = Connections(8)](asio::ip::tcp::socket socket) {
      asio::co_spawn(io, serve_commands(std::move(socket), connections, execute), rethrow);
    };
    asio::co_spawn(io, accept_each(acceptor, begin), rethrow);

    print(std::string(help));
    print("the operator is ready");
    io.run();
    return 0;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "operator: %s\n", error.what());
    return exit_status::after(error);
  }
}

}  // namespace octet::tcp
