// The web server behind ./lab play. It is linked with a part's tests and solution so that the
// player can control the solution's nodes. Usage:
//
//     OCTET_SECRET=SECRET PROGRAM PART PORT [TEST]
//
// OCTET_DRAWINGS optionally holds the contents of the part's drawings.json, and OCTET_TITLE the
// page's heading.
//
// The page posts all of its moves to /SECRET/MODEL?VERSION. If VERSION identifies our last
// response, we play only the moves that have changed, and respond with a supplement to the page's
// table.

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <iterator>
#include <memory>
#include <random>

#include "graders/harness/graded_test.h"
#include "graders/harness/sandbox/report.h"
#include "graders/harness/world/model_check.h"
#include "graders/harness/world/models.h"
#include "runtime/descriptor.h"
#include "runtime/http/server.h"
#include "runtime/parse.h"
#include "tools/shared/view/page.h"
#include "tools/student/play/live.h"
#include "tools/student/play/table.h"

namespace octet::play {
namespace {

using grading::NamedModel;

constexpr int seconds_of_move = 2;
constexpr int seconds_of_test = 30;
constexpr int seconds_of_server = 1'000'000;

struct Site {
  std::uint16_t port;
  std::string secret;  // every URL path must start with it, to keep out other sites and users
  std::string title = {};
  std::vector<const NamedModel*> models = {};
  Opening opening = {};
  view::Drawings drawings = {};
};

/// The game that the child process keeps between requests.
class Session {
 public:
  explicit Session(const Site& site) : site_(site) {}

  /// `request` consists of "MODEL?VERSION", a newline and the moves.
  std::string table_after(const std::string& request, const Death& death) {
    const std::string address = request.substr(0, request.find('\n'));
    const std::vector<std::string> moves = split_at_spaces(request.substr(address.size() + 1));
    const std::string name = address.substr(0, address.find('?'));
    const bool is_supplement = game_ != nullptr && address == name + "?" + version_;
    if (!is_supplement) start(name, death);

    for (std::size_t next = game_->rewind_to(moves); next < moves.size(); ++next) {
      renew_cpu_limit(seconds_of_move);
      if (!game_->play(moves[next])) break;
    }

    renew_cpu_limit(seconds_of_test);  // a long game has a large table
    nlohmann::json table = game_->table();
    version_ = std::to_string(std::random_device()());
    table.update({{"version", version_},
                  {"is_supplement", is_supplement},
                  {"title", site_.title},
                  {"model", named_->name},
                  {"story", named_->story},
                  {"opening", site_.opening.moves}});
    for (const NamedModel* const other : site_.models) table["models"].push_back(other->name);
    return to_text(table);
  }

 private:
  /// We fall back to the first model for an unknown name, so that a counterexample's page still
  /// works after the bug is fixed.
  void start(const std::string& name, const Death& death) {
    const auto found = std::ranges::find(site_.models, name, &NamedModel::name);
    named_ = found == site_.models.end() ? site_.models.front() : *found;

    game_.reset();
    model_ = named_->make();
    model_.progress = &grading::report()->progress;
    game_ = std::make_unique<LiveGame>(model_, death, site_.opening.starts,
                                       input_order_of(named_->name));
  }

  const Site& site_;
  const NamedModel* named_ = nullptr;
  model_checker::Model model_;
  std::unique_ptr<LiveGame> game_;
  std::string version_;
};

/// Exceptions become 500 responses containing the error message.
http::Response answer(const Site& site, Child& child, const http::Request& request) {
  const std::string folder = "/" + site.secret + "/";
  if (!request.target.starts_with(folder)) {
    return {.status = 404, .body = "Open the address that ./lab play has printed.\n"};
  }
  if (request.method != "POST") {
    return {.headers = {{"Content-Type", "text/html"}, {"Referrer-Policy", "no-referrer"}},
            .body = view::page_with(view::script_of_game({}), site.drawings)};
  }

  return {.body = child.ask(request.target.substr(folder.size()) + '\n' + request.body)};
}

[[noreturn]] void serve(const Site& site) {
  Session session(site);
  Child child(seconds_of_move, std::bind_front(&Session::table_after, &session));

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
                             server->port(), site.secret, site.models.front()->name));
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
    site.models = {&named};
    site.opening = opening_of(model, result.trace);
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
  if (const char* const drawings = std::getenv("OCTET_DRAWINGS")) site.drawings.json = drawings;
  if (const char* const title = std::getenv("OCTET_TITLE")) site.title = title;

  if (words.size() > 3)
    fmt::print(stderr, "{}\nHere is a new game.\n", try_test(site, part, words[3]));
  std::ranges::copy_if(NamedModel::all(), std::back_inserter(site.models),
                       [&](const NamedModel* model) { return model->part == part; });
  if (site.models.empty()) throw std::runtime_error("this part has no model");
  serve(site);
} catch (const std::exception& error) {
  fmt::print(stderr, "lab: {}\n", error.what());
  return 1;
}
