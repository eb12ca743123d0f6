#pragma once

#include <fmt/format.h>

#include <csignal>
#include <filesystem>

#include "runtime/clock.h"
#include "runtime/http/server.h"
#include "runtime/process/child_process.h"
#include "runtime/read_file.h"

namespace octet::http {

constexpr std::chrono::seconds step_timeout(200);  // longer than the scripts' own timeouts

/// Returns the HTML that runs a test script. Its `path` is relative to the root of the tree, which
/// must be the working directory.
inline std::string script_element(std::string_view path) {
  return fmt::format(R"(<script type="module" src="/{}"></script>)", path);
}

/// Serves a test script, or a module that it imports, from the working directory.
inline Response script_response(const std::string& target) {
  if (target.find("..") != std::string::npos) return {.status = 404};
  return {.headers = {{"Content-Type", "text/javascript"}}, .body = read_file("./" + target)};
}

/// Opens `pages` in a browser and returns whether their test script passes, printing "PASS STEP" or
/// "FAIL STEP: REASON" for each step. Using steps.js, the script announces each step with
/// POST /next (an empty body means done) and reports a failure with POST /failed.
inline bool passes_in_browser(asio::io_context& io, const std::string& browser,
                              const Server::Handler& pages) {
  std::string step = "the page opens";
  std::string failure;
  Clock::time_point deadline = Clock::now() + step_timeout;

  const auto answer = [&](const Request& request) -> asio::awaitable<Response> {
    if (request.target.ends_with(".js")) co_return script_response(request.target);
    if (request.target == "/failed") failure = ": " + request.body;
    if (request.target != "/next") co_return co_await pages(request);
    fmt::print("PASS {}\n", std::exchange(step, request.body));
    deadline = Clock::now() + step_timeout;
    co_return Response();
  };
  const Server server(io, {asio::ip::address_v4::loopback(), 0}, answer);

  const std::string profile = std::filesystem::read_symlink("/proc/self/exe") += "-profile";
  ChildProcess process({.command = {browser, "--headless", "--no-sandbox", "--disable-gpu",
                                    "--remote-debugging-port=0", "--window-size=1400,900",
                                    "--user-data-dir=" + profile,
                                    fmt::format("http://127.0.0.1:{}/", server.port())},
                        .errors = Launch::Output::discard});

  while (!step.empty() && failure.empty()) {
    if (io.run_one_for(deadline - Clock::now()) == 0) failure = ": the browser does not respond";
  }

  if (!failure.empty()) fmt::print("FAIL {}{}\n", step, failure);
  process.signal(SIGTERM);
  process.wait();
  return failure.empty();
}

}  // namespace octet::http
