#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <list>
#include <optional>

#include "runtime/process/child_process.h"
#include "runtime/read_file.h"
#include "tools/maintainer/selftest/browser.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Size limit for a page with 100,000 events.
constexpr std::uintmax_t max_bytes = 5'000'000;

/// Generates the pages of example traces, tours, puzzles and sandboxes.
class ExamplePages : public Browser {
 public:
  explicit ExamplePages(const Request& request)
      : Browser(request.project.root(), lab::build_folder(request.project, "dev") / "view-pages"),
        root_(request.project.root()),
        build_(lab::build_folder(request.project, "dev")) {
    lab::build(request.project, {.target = "view_example", .files = {"lab"}, .owner = "the tree"});

    for (const std::string name : {"failing", "passing", "faulty", "long"}) {
      lab::must_run({build_ / "viewer/view_example", name, file(name + ".jsonl")});
    }
    for (const char* const name : {"hostile.jsonl", "stale.jsonl"}) {
      fs::copy_file(root_ / "viewer/tests" / name, file(name));
    }
  }

  void page(const std::string& name, const lab::Command& more = {}) const {
    lab::Command command = {build_ / "tools/lab", "view", file(name + ".jsonl")};
    command.insert(command.end(), more.begin(), more.end());
    lab::must_run(command);
  }

  /// Renders a non-linearizable history as NAME-checked (the counterexample) and
  /// NAME-checked-whole.
  void checked_page(const std::string& name) const {
    const lab::Captured result =
        lab::capture({build_ / "tools/lab", "check-history", file(name + ".jsonl"), "--view",
                      file(name + "-checked.html")});
    if (result.status != 1) throw lab::Failure(result.output);
  }

  /// Generates the page for a tour or puzzle.
  void recorded_page(const std::string& name) const {
    lab::must_run({root_ / "lab", "view", name});
    fs::copy_file(root_ / ".lab" / (name + ".html"), file(name + ".html"));
  }

  /// Generates the tours, and an index of them for tours.js.
  void page_of_tours(const std::vector<std::string>& parts) const {
    for (const std::string& part : parts) recorded_page(part);
    std::ofstream(file("tours.html")) << index_of(parts);
  }

  /// Starts ./lab play on our solution to `part`, and writes its address to the page PART-sandbox.
  void serve_sandbox(const std::string& part) {
    ChildProcess& game = games_.emplace_back(
        Launch{.command = {"env", "OCTET_ALLOWED_HOSTS=game.test", root_ / "lab", "play", part,
                           "--reference", "--port", "0"},
               .output = Launch::Output::pipe});
    while (const std::optional<std::string> line = game.read_line()) {
      const std::size_t begin = line->find("http://");
      if (begin == std::string::npos) continue;
      std::ofstream(file(part + "-sandbox.html"))
          << index_of({line->substr(begin, line->find(' ', begin) - begin)});
      return;
    }
    throw lab::Failure("./lab play " + part + " --reference has ended without printing an address");
  }

  /// Checks that the picture in docs/learn/viewer.md matches a fresh export.
  Check compare_picture(const std::string& name, const fs::path& in_docs) const {
    const fs::path out = file(name + ".svg");
    page(name, {"--export", "picture", out});
    const bool is_same = read_file(out) == read_file(root_ / in_docs);
    return {in_docs.string() + " matches a fresh export",
            is_same ? "" : fmt::format("out of date; replace it with {}", out.string())};
  }

  /// Adds the scripts in a lesson's tests/, each to the page that its name asks for
  /// (docs/maintain/viewer.md).
  void add_tests_of_lesson(const lab::StageFolder& stage, const lab::Part& part) {
    const fs::path tests = stage.folder / part.lesson() / "tests";
    if (!exists(tests)) return;

    for (const fs::path& script : lab::tree_files(tests, {".js"})) {
      const fs::path name = script.stem();
      if (name == "sandbox_test") {
        serve_sandbox(part.id);
        add_test(part.id + "-sandbox", script);
      } else if (name.extension() == ".puzzle_test") {
        add_test(part.id + '-' + name.stem().string(), script);
      } else {
        std::ofstream(file(part.id + "-empty.html")) << index_of({});
        add_test(part.id + "-empty", script);
      }
    }
  }

 private:
  fs::path root_;
  fs::path build_;
  std::list<ChildProcess> games_;
};

}  // namespace

Checks check_view(const Request& request) {
  if (find_browser().empty()) return {skipped("chromium is missing")};
  ExamplePages browser(request);
  Checks checks;

  for (const char* const name : {"failing", "passing", "faulty", "hostile"}) {
    browser.page(name);
    browser.add_test(name);
  }
  browser.add_test("failing", "cards.js");
  browser.add_test("passing", "drawings.js");
  browser.add_test("passing", "text.js");
  browser.add_test("passing", "traces.js");
  checks.push_back(browser.compare_picture("failing", "docs/pictures/summary.svg"));

  browser.page("failing", {"--compare", browser.file("passing.jsonl"), "--out",
                           browser.file("compared.html")});
  browser.add_test("compared");

  browser.checked_page("stale");
  browser.add_test("stale-checked");
  browser.add_test("stale-checked-whole");

  browser.page("long");
  const std::uintmax_t bytes = fs::file_size(browser.file("long.html"));
  checks.push_back({"a page of 100,000 events is below 5 MB",
                    bytes <= max_bytes ? "" : fmt::format("it has {} bytes", bytes)});
  browser.add_test("long");

  for (const char* const name : {"failing", "faulty", "hostile"})
    browser.add_test(name, "player.js");

  std::vector<std::string> tours;
  for (const lab::StageFolder& stage : request.stages) {
    for (const auto& [part, runs] : request.runs_of(stage)) {
      if (runs.tour) tours.push_back(part.id);
      for (const auto& [name, puzzle] : runs.puzzles) {
        browser.recorded_page(part.id + '-' + name);
        browser.add_test(part.id + '-' + name, "puzzle.js");
      }
      browser.add_tests_of_lesson(stage, part);
    }
  }
  browser.page_of_tours(tours);
  if (!tours.empty()) browser.add_test("tours", "tours.js");

  std::ranges::move(browser.run_tests(), std::back_inserter(checks));
  return checks;
}

}  // namespace octet::selftest
