#pragma once

#include <string>
#include <vector>

namespace octet::grading {

/// A part of a stage: its test suites and their points.
struct Part {
  std::string id;                   // "1a"
  std::string title;                // "Framing and echo"
  int points = 0;                   // the sum over its graded tests
  std::vector<std::string> suites;  // as in GRADED_TEST
  bool challenge = false;           // its points are a bonus on top of the 100 core points
  std::string page = "README.md";   // explains the part, in the stage's folder
  int hidden_points = 0;            // points of tests that this tree does not have
};

struct Stage {
  int number = 0;
  std::string name;  // "sockets", as in the folder's name
  std::vector<Part> parts;
  int left_out = 0;       // core points of further parts, which the course skips
  bool is_graded = true;  // false for a student's own tests (my_test.h), which are only counted
  bool has_nodes = false;
};

/// Reads a stage as tools/cmake/describe.cmake writes it. Throws if the text is something else.
Stage parse_stage(const std::string& text);

/// The core points of every complete stage.
inline constexpr int max_core_points = 100;

/// The points of all parts that are no challenges, as far as this tree has their tests.
int core_points(const Stage& stage);

/// The main() of a grader: reads the command line, runs the graded tests, prints the scorecard and
/// writes the requested results files. Returns the exit status: 0 for all core points, 1 for fewer,
/// 2 for a wrong command line, 3 if the machine could not judge a test.
int grade(const Stage& stage, int argc, char** argv);

}  // namespace octet::grading
