#include "tools/instructor/exam/exam.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/exam/dealt.h"
#include "tools/instructor/exam/key.h"
#include "tools/instructor/exam/pool.h"
#include "tools/instructor/release/students_tree.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/student/drill/working_folder.h"

namespace octet::exam {
namespace {

namespace fs = std::filesystem;

struct Seat {
  std::string student;
  std::vector<Question> hand;
};

/// Returns the questions whose tests are in `tree`, since a student has to see her bug fail.
std::vector<Question> visible_questions(const release::Stages& stages, const fs::path& own,
                                        const fs::path& tree) {
  std::map<int, std::set<std::string>> tests;  // by stage
  std::vector<Question> visible;
  for (Question& question : read_questions(stages, own)) {
    const int stage = question.stage.number;
    if (!tests.contains(stage)) tests[stage] = tests_of(tree, question.stage);

    if (tests[stage].contains(question.drill.test)) {
      visible.push_back(std::move(question));
    } else if (!own.empty()) {
      throw lab::Failure(fmt::format("{} names the test {}, which is hidden or doesn't exist",
                                     question.drill.bug.name, question.drill.test));
    }
  }
  return visible;
}

/// A bug's folder contains our solution to its part, and to all that it links.
void check_deadlines(const release::Stages& all, const release::Request& request,
                     const std::vector<Seat>& seats) {
  if (!request.course || request.is_early) return;

  release::Contents revealed;
  for (const Seat& seat : seats) {
    for (const Question& question : seat.hand) revealed.solved_parts.push_back(question.part.id);
  }
  const std::vector<std::string> parts = release::itemized(all, revealed).solved_parts;
  const auto closed = release::check_closed(request, parts, plan::now());
  if (closed) return;

  throw lab::UsageError(fmt::format(
      "an exam reveals our solutions, but {}; if it will take place after that, add --early",
      closed.error()));
}

/// Writes the students' folders and the key.
void write_hands(const std::vector<Seat>& seats, const fs::path& out) {
  std::vector<Hand> key;
  for (const auto& [student, questions] : seats) {
    Hand& hand = key.emplace_back(Hand{.student = student});
    for (const Question& question : questions) {
      const std::string bug = fmt::format("bug-{}", hand.bugs.size() + 1);
      const fs::path folder = out / "students" / student / bug;
      write_drill(question.stage, question.part, question.drill, folder);
      hand.bugs.push_back({.folder = bug,
                           .part = question.part.id,
                           .mutant = question.drill.bug.name,
                           .dealt = digest_of_bug(folder),
                           .incident = digest_of_incident(folder)});
    }
  }
  write_key(out / "key.yaml", key);
}

std::string summary_of(const std::vector<Seat>& seats) {
  std::set<int> sizes;
  std::set<std::string> bugs, parts;
  for (const Seat& seat : seats) {
    int lines = 0;
    for (const Question& question : seat.hand) {
      lines += question.lines;
      bugs.insert(question.part.id + question.drill.bug.name);
      parts.insert(question.part.id);
    }
    sizes.insert(lines);
  }

  int exposed = 0;
  for (std::size_t i = 1; i < seats.size(); ++i) {
    if (share_code(seats[i - 1].hand, seats[i].hand)) ++exposed;
  }

  return fmt::format(
      "It uses {} in {}.\nEach student gets {} to {} lines of code.\nIn {} of {} pairs of "
      "neighbors, one has a copy of code in which the other has a bug.\n{}",
      count_of(bugs.size(), "bug"), fmt::join(parts, ", "), *sizes.begin(), *sizes.rbegin(),
      exposed, seats.size() - 1,
      exposed == 0 ? "" : "Seat them so that they can't see each other's screens.\n");
}

}  // namespace

std::string write_exam(const lab::Project& project, const release::Request& request,
                       const Options& options, const fs::path& out) {
  const release::Stages all = project.stages();
  release::Contents contents = release::next_release(all, {}, request, plan::now());
  contents.has_hints = false;
  contents.deadlines.clear();

  const fs::path tree = out / "octet";
  write_students_tree(project, contents, tree);
  release::check_public_tests(project, tree, request.unhide);
  lab::write_file(tree / "README.md",
                  read_file(project.root() / "tools/instructor/exam/instructions.txt"));

  Deck deck(visible_questions(syllabus(all, contents), options.bugs, tree), options.seed);
  std::vector<Seat> seats;
  for (const std::string& student : options.students) seats.push_back({student, deck.deal()});

  check_deadlines(all, request, seats);
  write_hands(seats, out);
  return summary_of(seats);
}

}  // namespace octet::exam
