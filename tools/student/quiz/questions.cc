#include "tools/student/quiz/questions.h"

#include <algorithm>
#include <fstream>
#include <map>
#include <set>

#include "runtime/random.h"
#include "runtime/temporary_folder.h"
#include "runtime/trace/json_lines.h"

namespace octet::quiz {
namespace {

using lab::Grade;
using lab::TestResult;

constexpr std::size_t tests_per_part = 10;
constexpr std::size_t questions_per_part = 6;

/// Whether a test is small enough for a quiz. Long tests inject faults at random, so their
/// descriptions would not explain any single event.
bool is_short(const TestResult& test) {
  constexpr std::uint64_t max_runs = 50;
  constexpr std::uint64_t max_events = 20'000;
  constexpr std::uint64_t max_events_per_run = 1'500;
  const sim::Work work = test.work;
  const std::uint64_t events = work.messages + work.requests;
  return work.runs > 0 && work.runs <= max_runs && events <= max_events &&
         events <= max_events_per_run * work.runs;
}

std::vector<std::string> tests_to_repeat(const lab::StageFolder& stage, const Grade& grade,
                                         std::uint64_t seed) {
  std::map<std::string, std::vector<std::string>> by_part;
  for (const TestResult& test : grade.tests) {
    if (!test.passed || !is_short(test)) continue;
    by_part[test.part].push_back(test.name);
  }
  for (const lab::Part& part : stage.parts) {
    if (!part.has_quiz) by_part.erase(part.id);
  }

  std::vector<std::string> chosen;
  for (auto& [part, names] : by_part) {
    std::ranges::sort(names, {}, [&](const std::string& name) { return mix(seed, name); });
    names.resize(std::min(names.size(), tests_per_part));
    chosen.insert(chosen.end(), names.begin(), names.end());
  }
  return chosen;
}

/// Reads a test's trace, returning an empty one if the file is unreadable or contains a huge event.
trace::Trace run_of(const TestResult& test) try {
  std::ifstream in(test.trace_file, std::ios::binary);
  constexpr std::size_t max_line_bytes = 64'000;
  for (std::string line; std::getline(in, line);) {
    if (line.size() > max_line_bytes) return {};
  }
  in.clear();
  return trace::read_json_lines(in.seekg(0));
} catch (const trace::ParseError&) {
  return {};
}

struct Candidate {
  Excerpt excerpt;
  const TestResult* test = nullptr;
};

/// Selects the rarest situations, taking at most two per topic and two per test.
void add_best(std::vector<Candidate> candidates, const std::map<std::string, int>& test_counts,
              std::uint64_t seed, std::vector<Question>& questions) {
  std::ranges::sort(candidates, {}, [&](const Candidate& each) {
    return std::tuple(each.excerpt.topic == Topic::other, test_counts.at(each.excerpt.situation),
                      mix(seed, each.excerpt.situation + each.test->name));
  });

  std::set<std::string> situations;
  std::map<Topic, int> topics;
  std::map<const TestResult*, int> tests;
  for (const auto& [excerpt, test] : candidates) {
    if (situations.size() == questions_per_part) return;
    if (topics[excerpt.topic] == 2 || tests[test] == 2) continue;
    if (!situations.insert(excerpt.situation).second) continue;
    ++topics[excerpt.topic];
    ++tests[test];
    questions.push_back(question_about(excerpt, run_of(*test), *test));
  }
}

}  // namespace

std::vector<Question> make_questions(lab::Command grader, const lab::StageFolder& stage,
                                     const Grade& grade, std::uint64_t seed) {
  const std::vector<std::string> names = tests_to_repeat(stage, grade, seed);
  if (names.empty()) return {};

  const TemporaryFolder traces;
  lab::add_words(grader,
                 {"--seed", std::to_string(seed), "--traces", traces.path(), "--keep-passing"});
  lab::add_each(grader, "--test", names);
  const Grade repeated = lab::run_grader(grader).grade();

  std::map<std::string, std::vector<Candidate>> by_part;
  std::map<std::string, int> test_counts;  // by situation
  for (const TestResult& test : repeated.tests) {
    if (!test.passed || !is_short(test)) continue;
    for (Excerpt& excerpt : find_excerpts(run_of(test))) {
      ++test_counts[excerpt.situation];
      by_part[test.part].push_back({std::move(excerpt), &test});
    }
  }

  std::vector<Question> questions;
  for (auto& [part, candidates] : by_part)
    add_best(std::move(candidates), test_counts, seed, questions);
  return questions;
}

std::vector<Question> draw(std::vector<Question> all, std::size_t count,
                           const std::string& student) {
  std::ranges::sort(all, {}, [&](const Question& each) { return mix(mix(0, student), each.html); });
  std::vector<Question> drawn;
  while (drawn.size() < count && !all.empty()) {
    const auto next = std::ranges::min_element(all, {}, [&](const Question& each) {
      return std::ranges::count(drawn, each.part, &Question::part);
    });
    drawn.push_back(std::move(*next));
    all.erase(next);
  }
  return drawn;
}

}  // namespace octet::quiz
