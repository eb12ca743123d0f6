// Collaborative editor for three users (`./lab run 7 editor`), each of whose servers holds a
// replica of your Text.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/host_name.hpp>
#include <asio/signal_set.hpp>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <stdexcept>
#include <system_error>

#include "runtime/check.h"
#include "runtime/http/server.h"
#include "runtime/net/options.h"
#include "runtime/net/resolve.h"
#include "runtime/support/exit_status.h"
#include "runtime/support/run_main.h"
#include "stage7-crdt-bft/apps/editor/document.h"
#include "stage7-crdt-bft/apps/editor/page.h"
#include "stage7-crdt-bft/apps/editor/server.h"

namespace octet::editor {
namespace {

/// Checks that the student's Text can pass a simple change between two replicas, and throws if not.
void smoke_test() {
  Document ann(0);
  Document bob(1);
  ann.erase(ann.insert(0, U"no"));
  ann.insert(0, U"yes");
  bob.receive({.from = 0, .changes = ann.changes(), .cursor = {}});
  if (bob.text().size() == 3 && bob.text() == ann.text()) return;
  throw std::runtime_error("two replicas with the same changes show different texts (7c.2)");
}

asio::awaitable<http::Response> show_overview(const http::Request& request) {
  if (request.target == "/") co_return html(overview_page);
  co_return http::Response{.status = 404};
}

void run(const net::Address& listen, const asio::ip::tcp::endpoint& at) {
  asio::io_context io(1);
  const http::Server overview(io, at, show_overview);
  const auto after = [&](std::size_t count) {
    return static_cast<std::uint16_t>(listen.port + count);
  };
  Servers servers(io, {after(1), after(2), after(3)}, at.address());

  const std::string host = is_wildcard(listen) ? asio::ip::host_name() : listen.host;
  fmt::print("all three  http://{}\n", net::to_string({host, listen.port}));
  for (Author author = 0; author < authors.size(); ++author) {
    fmt::print("{}        http://{}\n", authors[author], net::to_string({host, after(1 + author)}));
  }
  fmt::print("Ctrl-C stops\n");
  std::fflush(stdout);

  asio::signal_set stop(io, SIGINT, SIGTERM);
  stop.async_wait([&](asio::error_code, int) { io.stop(); });
  io.run();
}

/// Throws std::invalid_argument if the command line is wrong.
asio::ip::tcp::endpoint checked_endpoint(const net::Address& listen, bool is_open) try {
  if (listen.port == 0 || listen.port > 65532) {  // the editors use the next three ports
    throw std::invalid_argument("choose a port from 1 to 65532");
  }
  check_open_port(listen, is_open);
  return endpoint_of(listen);
} catch (const std::runtime_error& unknown_host) {
  throw std::invalid_argument(unknown_host.what());
}

}  // namespace
}  // namespace octet::editor

int main(int argc, char** argv) try {
  CLI::App app("Run a collaborative editor for three users, each with a separate replica.");
  octet::net::Address listen = octet::net::loopback(7700);
  bool is_open = false;
  octet::net::add_address(app, "--listen,--port", listen,
                          "Port of the overview page; the servers use the next three")
      ->default_str("7700");
  octet::net::add_open_flag(app, is_open);

  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;

  octet::editor::smoke_test();
  octet::editor::run(listen, octet::editor::checked_endpoint(listen, is_open));
} catch (const std::invalid_argument& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 2;
} catch (const octet::NotWritten& missing) {
  fmt::print(stderr,
             "{}\nThe editor needs part 7c, except backups. Write it first, or run ours: "
             "./lab run 7 editor --reference\n",
             missing.what());
  return 1;
} catch (const std::system_error& error) {
  const bool is_in_use = error.code() == asio::error::address_in_use;
  fmt::print(stderr, "{}{}\n", error.what(), is_in_use ? "; choose other ports with --port" : "");
  return octet::exit_status::after(error);
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\nTest your Text first: ./lab grade 7c\n", error.what());
  return 1;
}
