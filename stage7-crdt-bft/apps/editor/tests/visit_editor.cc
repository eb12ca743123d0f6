// Types into three pages of the editor in a browser: `./lab test editor`.
#include "runtime/http/tests/browser.h"
#include "stage7-crdt-bft/apps/editor/server.h"

int main(int argc, char** argv) try {
  using namespace octet;
  if (argc != 3) throw std::runtime_error("start this test with: ./lab test editor");
  asio::io_context io(1);
  editor::Servers servers(io);
  const std::string page = "<!doctype html><body></body>" + http::script_element(argv[2]);

  // Serve editor N under /N/, since the script can type only into pages of the same origin.
  const auto answer = [&](http::Request request) -> asio::awaitable<http::Response> {
    if (request.target == "/") co_return editor::html(page);
    const auto number = static_cast<std::size_t>(request.target[1] - '0');
    if (number >= editor::authors.size()) co_return http::Response{.status = 404};
    request.target.erase(0, 2);
    co_return servers.all[number].answer(request);
  };

  return http::passes_in_browser(io, argv[1], answer) ? 0 : 1;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return 2;
}
