// A text that three people edit: `./lab run 7 editor`. Each has a server with a replica of your
// Text.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <stdexcept>
#include <system_error>

#include "runtime/check.h"
#include "runtime/http/server.h"
#include "stage7-crdt-bft/apps/editor/document.h"
#include "stage7-crdt-bft/apps/editor/page.h"
#include "stage7-crdt-bft/apps/editor/server.h"

namespace octet::editor {
namespace {

/// Throws if two replicas cannot exchange a change yet.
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

void run(std::uint16_t port) {
  asio::io_context io(1);
  const http::Server overview(io, {asio::ip::address_v4::loopback(), port}, show_overview);
  const auto after = [=](int count) { return static_cast<std::uint16_t>(port + count); };
  Servers servers(io, {after(1), after(2), after(3)});
  fmt::print("all three  http://127.0.0.1:{}\n", port);
  for (Author author = 0; author < authors.size(); ++author) {
    fmt::print("{}        http://127.0.0.1:{}\n", authors[author], port + 1 + author);
  }
  fmt::print("Ctrl-C stops\n");
  std::fflush(stdout);
  asio::signal_set stop(io, SIGINT, SIGTERM);
  stop.async_wait([&](asio::error_code, int) { io.stop(); });
  io.run();
}

}  // namespace
}  // namespace octet::editor

int main(int argc, char** argv) try {
  CLI::App app("A text that three people edit, each in a replica of their own.");
  std::uint16_t port = 7700;
  app.add_option("--port", port, "The port of the first page; the servers have the next three")
      ->check(CLI::Range(1, 65532))
      ->capture_default_str();
  CLI11_PARSE(app, argc, argv);
  octet::editor::smoke_test();
  octet::editor::run(port);
} catch (const octet::NotWritten& missing) {
  fmt::print(stderr,
             "{}\nThe editor needs part 7c, except backups. Write it first, or run ours: "
             "./lab run 7 editor --reference\n",
             missing.what());
  return 1;
} catch (const std::system_error& error) {
  fmt::print(stderr, "{}; choose other ports with --port\n", error.what());
  return 1;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\nTest your Text first: ./lab grade 7 --part 7c\n", error.what());
  return 1;
}
