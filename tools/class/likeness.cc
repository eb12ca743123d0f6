#include "tools/class/likeness.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <map>
#include <regex>
#include <set>

#include "runtime/content_of.h"
#include "runtime/temporary_folder.h"
#include "tools/project/errors.h"
#include "tools/project/files.h"
#include "tools/project/subprocess.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

constexpr int min_run = 40;        // tokens; about five lines
constexpr double min_own = 120;    // tokens; shorter solutions are alike by chance
constexpr double min_share = 0.5;  // two designs for the same code reach 0.41
constexpr std::size_t max_pairs = 20;
constexpr int max_seconds = 300;         // of processor time
constexpr std::size_t max_passages = 6;  // that a pair shows
constexpr std::size_t max_shown_lines = 60;
constexpr std::size_t max_shown_line = 200;  // a student's line can have a megabyte

using Lines = std::vector<std::string>;

lab::SolutionFiles handed_in_by(const Student& student) {
  const Attempt& last = student.attempts.back();
  lab::SolutionFiles solution;
  for (const std::string& name : last.own) solution[name] = last.files.at(name);
  return solution;
}

lab::SolutionFiles solution_in(const fs::path& folder) {
  lab::SolutionFiles solution;
  if (!fs::exists(folder)) return solution;  // students have no reference/
  for (const auto& entry : fs::recursive_directory_iterator(folder)) {
    if (!entry.is_regular_file()) continue;
    solution[entry.path().lexically_relative(folder)] = content_of(entry.path());
  }
  return solution;
}

Lines all_lines(const lab::SolutionFiles& solution) {
  Lines all;
  for (const auto& [name, text] : solution) {
    const Lines lines = lab::lines_of(text);
    all.push_back("// " + name);
    all.insert(all.end(), lines.begin(), lines.end());
  }
  return all;
}

struct Text {
  std::string author;  // empty if it is ours
  Lines lines;
};

std::vector<Text> texts_of(const Class& all) {
  std::vector<Text> texts;
  for (const Graded& student : all.students) {
    texts.push_back({student.student.name, all_lines(handed_in_by(student.student))});
  }
  texts.push_back({"", all_lines(solution_in(all.stage.folder / "reference"))});
  return texts;
}

/// Lines keep their numbers, so given ones become empty.
void write_own_code(const fs::path& file, const Lines& lines, const std::set<std::string>& given) {
  std::ofstream out(file, std::ios::binary);
  for (const std::string& line : lines) out << (given.contains(line) ? "" : line) << '\n';
}

std::string excerpt(const Lines& lines, const std::string& first, const std::string& last) {
  std::string text;
  const std::size_t begin = std::stoul(first) - 1;
  const std::size_t end = std::min<std::size_t>(lines.size(), std::stoul(last));
  const std::size_t shown = std::min(end, begin + max_shown_lines);
  for (std::size_t i = begin; i < shown; ++i) text += lines[i].substr(0, max_shown_line) + '\n';
  if (shown < end) text += fmt::format("... and {} more lines\n", end - shown);
  return text;
}

/// Reads the report of sim_c++:
///
///     File 0.cc: 1087 tokens, 137 lines
///     0.cc: line 5-64   |1.cc: line 105-164   [550]
class SimReport {
 public:
  explicit SimReport(const std::vector<Text>& texts) : texts_(texts) {}

  void read(const std::string& line) {
    static const std::regex size(R"(File (\d+)\.cc: (\d+) tokens.*)");
    static const std::regex run(
        R"((\d+)\.cc: line (\d+)-(\d+)\s*\|\s*(\d+)\.cc: line (\d+)-(\d+)\s*\[(\d+)\].*)");
    std::smatch is;
    if (std::regex_match(line, is, size)) tokens_[std::stoul(is[1])] = std::stod(is[2]);
    if (!std::regex_match(line, is, run)) return;
    const std::size_t one = std::stoul(is[1]);
    const std::size_t other = std::stoul(is[4]);
    Common& common = common_[{one, other}];
    common.tokens += std::stod(is[7]);
    common.longest.push_back({.tokens = std::stoul(is[7]),
                              .one = excerpt(texts_[one].lines, is[2], is[3]),
                              .other = excerpt(texts_[other].lines, is[5], is[6])});
    std::ranges::stable_sort(common.longest, std::greater(), &Passage::tokens);
    if (common.longest.size() > max_passages) common.longest.pop_back();
  }

  std::vector<Likeness> pairs() const {
    std::vector<Likeness> found;
    for (const auto& [pair, common] : common_) {
      const auto& [one, other] = pair;
      const double shorter = std::min(tokens_.at(one), tokens_.at(other));
      const double share = common.tokens / shorter;
      if (shorter < min_own || share < min_share) continue;
      found.push_back({.one = texts_[one].author,
                       .other = texts_[other].author,
                       .share = std::min(1.0, share),
                       .passages = common.longest});
    }
    std::ranges::stable_sort(found, std::greater(), [](const Likeness& pair) {
      return std::pair(pair.other.empty(), pair.share);
    });
    return found;
  }

 private:
  /// What two texts have in common.
  struct Common {
    double tokens = 0;
    std::vector<Passage> longest;  // in this order
  };

  const std::vector<Text>& texts_;
  std::map<std::size_t, double> tokens_;
  std::map<std::pair<std::size_t, std::size_t>, Common> common_;
};

}  // namespace

std::vector<Likeness> find_likeness(const Class& all) {
  if (!lab::is_installed("sim_c++")) {
    fmt::print(stderr,
               "class.html compares no submissions, because the package similarity-tester is "
               "missing\n");
    return {};
  }
  const TemporaryFolder folder;
  const Lines starter = all_lines(solution_in(all.stage.folder / "starter"));
  const std::set<std::string> given(starter.begin(), starter.end());
  const std::vector<Text> texts = texts_of(all);
  std::map<std::uintmax_t, std::string> sizes;  // of the students' code, in bytes
  lab::Command command = {"prlimit", fmt::format("--cpu={}", max_seconds), "env", "-C",
                          folder.path()};
  command.insert(command.end(),
                 {"sim_c++", "-n", "-e", "-s", "-r", std::to_string(min_run), "-w", "200"});
  const std::size_t options = command.size();
  for (const Text& text : texts) {
    const std::string name = fmt::format("{}.cc", command.size() - options);
    write_own_code(folder.path() / name, text.lines, given);
    if (!text.author.empty()) sizes.emplace(fs::file_size(folder.path() / name), text.author);
    command.push_back(name);
  }
  SimReport report(texts);
  const int status =
      lab::run_lines(command, [&](std::string_view line) { report.read(std::string(line)); });
  if (status == 128 + SIGXCPU || status == 128 + SIGKILL) {
    fmt::print(stderr,
               "class.html compares no submissions, because that takes too long; does {} repeat "
               "something thousands of times?\n",
               sizes.rbegin()->second);
    return {};
  }
  if (status != 0) throw lab::Failure(fmt::format("sim_c++ failed with status {}", status));
  std::vector<Likeness> pairs = report.pairs();
  if (pairs.size() > max_pairs) pairs.resize(max_pairs);
  return pairs;
}

}  // namespace octet::classroom
