// The web server behind ./lab play. It is linked with a part's tests and solution so that the
// player can control the solution's nodes. Usage:
//
//     OCTET_SECRET=SECRET PROGRAM PART PORT [TEST]
//
// OCTET_PAGE optionally names a file with the page to serve, and OCTET_TITLE holds its heading.
//
// The page posts all of its moves to /SECRET/MODEL?VERSION. We respond with a table (session.h).

#include <fmt/format.h>
#include <unistd.h>

#include <functional>
#include <optional>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/world/model_check.h"
#include "graders/harness/world/models.h"
#include "runtime/descriptor.h"
#include "runtime/http/server.h"
#include "runtime/read_file.h"
#include "runtime/support/exit_status.h"
#include "tools/student/play/child.h"
#include "tools/student/play/session.h"

namespace octet::play {
namespace {

using grading::NamedModel;

constexpr int seconds_of_move = 2;
constexpr int seconds_of_test = 30;
constexpr int seconds_of_server = 1'000'000;

struct Site {
  std::uint16_t port;
  std::string secret;  // every URL path must start with it, to keep out other sites and users
  Games games = {};
  std::string page = {};
};

/// Runs in the child process, which keeps the session between requests.
std::string table_after(Session& session, const std::string& request, const Death& death) {
  session.play(request, {.death = death,
                         .progress = &grading::report()->progress,
                         .before_move = [] { renew_cpu_limit(seconds_of_move); }});

  renew_cpu_limit(seconds_of_test);  // a long game has a large table
  return session.table();
}

/// Exceptions become 500 responses containing the error message.
http::Response answer(const Site& site, Child& child, const http::Request& request) {
  const std::string folder = "/" + site.secret + "/";
  if (!request.target.starts_with(folder)) {
    return {.status = 404, .body = "Open the address that ./lab play has printed.\n"};
  }
  if (request.method != "POST") {
    return {.headers = {{"Content-Type", "text/html"}, {"Referrer-Policy", "no-referrer"}},
            .body = site.page};
  }

  return {.body = child.ask(request.target.substr(folder.size()) + '\n' + request.body)};
}

[[noreturn]] void serve(const Site& site) {
  Session session(site.games);
  Child child(seconds_of_move, std::bind_front(table_after, std::ref(session)));

  asio::io_context io;
  const auto handle = [&](const http::Request& request) -> asio::awaitable<http::Response> {
    co_return answer(site, child, request);
  };

  std::optional<http::Server> server;
  asio::ip::tcp::endpoint address(asio::ip::address_v4::loopback(), site.port);
  try {
    server.emplace(io, address, handle);
  } catch (const std::system_error&) {  // the port is in use, probably by another game
    address.port(0);
    server.emplace(io, address, handle);
  }

  // We bypass the stdout stream and write to its descriptor, because in a child process that stream
  // is redirected to capture what the handlers print.
  Descriptor(dup(STDOUT_FILENO))
      .write_all(fmt::format("Open http://127.0.0.1:{}/{}/{} in a browser; Ctrl-C stops\n",
                             server->port(), site.secret, site.games.models.front()->name));
  io.run();
  _exit(1);
}

/// We have to serve from inside the test, since the model might refer to the test's local
/// variables.
std::string serve_counterexample(Site site, const std::string& part,
                                 const grading::GradedTest& test) {
  const std::string name = test.suite + "." + test.name;
  grading::on_counterexample = [&](const model_checker::Model& model,
                                   const model_checker::Result& result) {
    renew_cpu_limit(seconds_of_server);
    const NamedModel named(part, name,
                           "The model checker has found this run. Undo some moves to see where it "
                           "goes wrong, or try another way.",
                           [&] { return model; });
    site.games.models = {&named};
    site.games.opening = opening_of(model, result.trace);
    serve(site);
  };
  test.body();
  return "the model checker finds no counterexample in " + name;
}

/// Serves the test's counterexample forever, or returns an explanation if there is none.
std::string try_test(const Site& site, const std::string& part, const std::string& name) {
  for (const grading::GradedTest& test : grading::graded_tests()) {
    if (test.suite + "." + test.name != name) continue;
    try {
      return in_child(seconds_of_test,
                      [&](const Death&) { return serve_counterexample(site, part, test); });
    } catch (const std::runtime_error& failure) {
      return fmt::format("{} fails before it has a counterexample: {}", name, failure.what());
    }
  }
  throw std::runtime_error(fmt::format("part {} has no test {}", part, name));
}

}  // namespace
}  // namespace octet::play

int main(int argc, char** argv) try {
  using namespace octet::play;
  const std::vector<std::string> words(argv, argv + argc);
  const std::string& part = words.at(1);

  // The secret comes from the environment because other users can see a process's arguments.
  const char* const secret = std::getenv("OCTET_SECRET");
  if (secret == nullptr) throw std::runtime_error("start this program with ./lab play");
  Site site{.port = static_cast<std::uint16_t>(std::stoul(words.at(2))), .secret = secret};
  if (const char* const file = std::getenv("OCTET_PAGE")) site.page = octet::read_file(file);
  if (const char* const title = std::getenv("OCTET_TITLE")) site.games.title = title;

  if (words.size() > 3)
    fmt::print(stderr, "{}\nHere is a new game.\n", try_test(site, part, words[3]));
  site.games.models = models_of(part);
  serve(site);
} catch (const std::exception& error) {
  fmt::print(stderr, "lab: {}\n", error.what());
  return octet::exit_status::after(error);
}
