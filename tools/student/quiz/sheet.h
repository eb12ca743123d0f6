#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/grading/grades.h"
#include "tools/student/quiz/excerpts.h"

/// Renders questions as a self-contained HTML file, suitable for printing or mailing.
namespace octet::quiz {

struct Question {
  std::string part;                     // "4a"
  std::string html;                     // the picture, the node's state, the event and the question
  std::string answer;                   // in HTML: what the node did
  std::string claim;                    // the originating test's claim, including rule numbers
  std::vector<std::string> rules = {};  // those that the claim cites
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Question, part, html, answer, claim, rules)

/// `test` is the test that made the run.
Question question_about(const Excerpt& excerpt, trace::Trace run, const lab::TestResult& test);

/// Folded answers are for practice, so that page also has a box for the student's own answer to
/// each question, and a script that saves it. The other pages have no script.
enum class Answers { none, folded, shown };

/// Returns a complete page, in which the answers quote rules from the lessons under `root`.
std::string sheet(const std::string& title, const std::vector<Question>& questions, Answers answers,
                  const std::filesystem::path& root);

}  // namespace octet::quiz
