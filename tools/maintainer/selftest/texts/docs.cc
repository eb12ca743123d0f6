#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <regex>
#include <sstream>

#include "runtime/read_file.h"
#include "tools/maintainer/selftest/graders/trial.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/maintainer/selftest/texts/lessons.h"
#include "tools/maintainer/selftest/texts/quotes.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// Runs the mutants that must fail the test, and quotes the failure that is most like the old one.
Requoted quote_again(const Request& request, const lab::StageFolder& stage,
                     const QuotedFailure& failure) {
  const fs::path grader = build_variants_grader(request, stage);
  const std::string traces = fmt::format(".lab/traces/{}", stage.number);
  fs::create_directories(request.project.root() / traces);
  std::smatch seed;
  std::regex_search(failure.text, seed, std::regex(R"(--seed (\d+))"));

  Requoted best = requote(failure.text, "");
  for (const Trial& trial : catalog_trials(stage)) {
    if (!std::ranges::contains(trial.variant.must_fail, failure.test)) continue;
    const lab::Captured ran = lab::capture(
        {"env", "-C", request.project.root(),
         fmt::format("OCTET_VARIANT={}", trial.variant.number()), grader, "--test", failure.test,
         "--seed", seed.empty() ? "1" : seed.str(1), "--traces", traces, "--keep-schedule"});
    const Requoted quote = requote(failure.text, ran.output);
    if (quote.similarity > best.similarity) best = quote;
  }
  return best;
}

class PageChecker {
 public:
  PageChecker(const Request& request, const fs::path& file)
      : request_(request),
        root_(request.project.root()),
        file_(file),
        name_(fs::relative(file, root_)),
        page_(read_file(file)) {}

  Check links() const {
    std::vector<std::string> missing = page_.links();
    std::erase_if(missing, [&](auto& link) { return fs::exists(file_.parent_path() / link); });
    return check("has valid links", "broken links", missing);
  }

  Check paths() const {
    std::vector<std::string> missing = page_.paths();
    std::erase_if(missing, [&](auto& path) { return !is_of_tree(path) || can_find(path); });
    return check("names files that exist", "does not exist", missing);
  }

  Check subcommands() const {
    std::vector<std::string> missing;
    for (const std::string& subcommand : page_.find_all(R"(\./lab ([a-z]+(?:-[a-z]+)*))")) {
      const fs::path help = request_.project.root() / "tools/help" / (subcommand + ".txt");
      if (!fs::exists(help)) missing.push_back("./lab " + subcommand);
    }
    return check("names subcommands of ./lab that exist", "unknown subcommands", missing);
  }

  Check failures() const {
    std::vector<std::string> moved;
    for (const QuotedFailure& failure : quoted_failures(page_.text())) {
      if (!can_fail_at(failure)) moved.push_back(failure.test + " at " + failure.location);
    }
    return check("quotes failures with current line numbers",
                 "run ./lab test docs --rewrite to update these", moved);
  }

  /// Regenerates the quoted failures whose line numbers are out of date. If the command line names
  /// stages, regenerates every quoted failure from those stages.
  Check rewrite_failures() {
    std::vector<std::string> lost;
    for (const QuotedFailure& failure : quoted_failures(page_.text())) {
      const auto stage = std::ranges::find_if(request_.stages, [&](const lab::StageFolder& each) {
        return failure.location.starts_with("graders/" + each.folder.filename().string());
      });
      if (stage == request_.stages.end() || (request_.parts.empty() && can_fail_at(failure)))
        continue;

      const Requoted quote = quote_again(request_, *stage, failure);
      lost.insert(lost.end(), quote.lost.begin(), quote.lost.end());
      if (quote.text == failure.text) continue;
      std::string text = page_.text();
      page_ = lab::Page(text.replace(text.find(failure.text), failure.text.size(), quote.text));
      lab::write_file(file_, text);
      fmt::print("  updated a quoted failure in {}; check that the surrounding text still fits\n",
                 name_);
    }
    return check("quotes the failures of mutants", "no mutant prints these quoted lines", lost);
  }

 private:
  bool can_find(const fs::path& path) const {
    return fs::exists(root_ / path) || fs::exists(file_.parent_path() / path);
  }

  /// Returns true if the first component of `path` exists, excluding generated folders.
  bool is_of_tree(const fs::path& path) const {
    const fs::path first = *path.begin();
    return first != "build" && first != ".lab" && first != "." && can_find(first);
  }

  /// Returns true if the quoted location is the test's declaration or an expectation. For multiline
  /// macros, GCC reports the first line and Clang the last.
  bool can_fail_at(const QuotedFailure& failure) const {
    const std::size_t colon = failure.location.rfind(':');
    std::istringstream code(try_read_file(root_ / failure.location.substr(0, colon)).value_or(""));
    std::string line;
    std::string next;
    for (int left = std::stoi(failure.location.substr(colon + 1)); left > 0; --left) {
      if (line.ends_with(';') || line.ends_with('{')) line.clear();
      std::getline(code, next);
      line += next;
    }
    std::getline(code, next);

    if (line.find("expect") != line.npos || line.find("EXPECT") != line.npos) return true;
    std::string name = failure.test;
    name.replace(name.find('.'), 1, ", ");
    return line.find("GRADED_TEST(") != line.npos && (line + next).find(name) != line.npos;
  }

  Check check(std::string_view what, std::string_view wrong,
              const std::vector<std::string>& locations) const {
    return {fmt::format("{} {}", name_, what),
            locations.empty() ? "" : fmt::format("{}: {}", wrong, fmt::join(locations, ", "))};
  }

  const Request& request_;
  fs::path root_;
  fs::path file_;
  std::string name_;
  lab::Page page_;
};

/// Returns an absolute path into a checkout, such as one that was pasted along with a program's
/// output, or "" if the text has none. The result doesn't depend on where our own tree is.
std::string_view find_absolute_path(std::string_view text) {
  constexpr std::string_view separators = " \t\n\"'`()<>=";
  for (const std::string_view folder : {"/stage", "/graders/", "/runtime/", "/build/", "/.lab/"}) {
    for (std::size_t at = text.find(folder); at != text.npos; at = text.find(folder, at + 1)) {
      const std::size_t begin = text.find_last_of(separators, at) + 1;
      const std::string_view path = text.substr(begin, text.find_first_of(separators, at) - begin);
      if (begin < at && path[0] == '/' && std::isalpha(static_cast<unsigned char>(path[1])) != 0)
        return path;
    }
  }
  return {};
}

/// Such paths wouldn't work for other readers. Only tests may contain them, as made-up input.
Check check_leaks(const fs::path& root) {
  Check check{"no file contains an absolute path into a checkout", ""};
  for (const fs::path& file : lab::tree_files(root, {})) {
    const std::string name = file.lexically_relative(root);
    if (name.contains("/tests/")) continue;

    const std::string text = read_file(file);
    if (const std::string_view path = find_absolute_path(text); !path.empty())
      check.problem += fmt::format("{} names {}\n", name, path);
  }
  return check;
}

/// Checks that tools/help/SUBCOMMAND.txt matches the actual options, by running --help, which fails
/// on a mismatch.
Check check_help(const std::string& subcommand) {
  const std::string program = fs::read_symlink("/proc/self/exe");
  const lab::Captured help =
      lab::capture(subcommand == "lab" ? lab::Command{program, "--help"}
                                       : lab::Command{program, subcommand, "--help"});
  return {fmt::format("tools/help/{}.txt has the options of the program", subcommand),
          help.status == 0 ? "" : help.output};
}

void check_lessons(const fs::path& root, const lab::StageFolder& stage, Checks& checks) {
  const auto add = [&](const fs::path& file, const char* what, const auto& problems) {
    checks.push_back({fmt::format("{} {}", file.lexically_relative(root).string(), what),
                      fmt::format("{}", fmt::join(problems, "\n"))});
  };

  const std::set<std::string> all = lab::tests_of(root, stage);
  for (const lab::Part& part : stage.parts) {
    std::set<std::string> tests = all;
    std::erase_if(tests, [&](const std::string& test) {
      return !std::ranges::contains(part.suites, test.substr(0, test.find('.')));
    });
    const fs::path lesson = stage.folder / part.lesson();
    add(lesson, "has the required sections, and its steps cover all tests",
        problems_of_lesson(lab::load_lesson(lesson).text(), tests));
  }

  const fs::path walkthrough = stage.folder / "reference/README.md";
  std::vector<std::string> sources;
  for (const fs::path& file : lab::tree_files(walkthrough.parent_path(), {".h", ".cc"})) {
    sources.push_back(read_file(file));
  }

  // A release finds the sections to withhold by their headings.
  const lab::Page page = lab::Page::load(walkthrough);
  std::vector<std::string> missing = page.find_all(R"(\n- \[(\d[a-z] [^\]]*)\]\(#)");
  std::erase_if(missing, [&](auto& heading) { return !page.section(heading).text().empty(); });
  add(walkthrough, "has every section that its table of contents lists", missing);
  add(walkthrough, "quotes our solution", problems_of_excerpts(read_file(walkthrough), sources));
}

}  // namespace

Checks check_docs(const Request& request) {
  const fs::path& root = request.project.root();
  Checks checks = {check_leaks(root), check_help("lab")};
  for (const auto& [subcommand, define] : lab::subcommands())
    checks.push_back(check_help(subcommand));

  for (const fs::path& file : lab::tree_files(root, {".md"})) {
    PageChecker text(request, file);
    if (request.rewrite && request.has_name(file.string()))
      checks.push_back(text.rewrite_failures());
    checks.insert(checks.end(), {text.links(), text.paths(), text.subcommands(), text.failures()});
  }
  for (const lab::StageFolder& stage : request.stages) check_lessons(root, stage, checks);
  return checks;
}

}  // namespace octet::selftest
