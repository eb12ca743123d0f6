#pragma once

#include <map>
#include <string>
#include <vector>

#include "graders/harness/points.h"

namespace octet::grading {

/// One part of a stage, with the test suites that determine the score.
struct Part {
  std::string id;                           // for example, "1a"
  std::string title;                        // for example, "Framing and echo"
  int points = 0;                           // points for passing all of the part's tests
  std::vector<std::string> suites;          // suite names, as given to GRADED_TEST
  bool challenge = false;                   // earns bonus points on top of the core points
  std::string page = "README.md";           // lesson, relative to the stage's folder
  int hidden_weight = 0;                    // total weight of the tests withheld from this tree
  std::map<std::string, int> weights = {};  // weight of each visible test; filled in by grade()
  std::vector<std::string> safety = {};     // safety rules, and names or glob patterns of tests
  std::vector<std::string> cost = {};       // rules that limit a cost

  int visible_weight() const;

  /// Returns the points earned by passing tests with this total weight.
  Points points_for(int weight) const {
    return Points::share(points, weight, visible_weight() + hidden_weight);
  }
};

struct Stage {
  int number = 0;
  std::string name;  // "sockets", as in the folder's name
  std::vector<Part> parts;
  bool is_graded = true;  // false for a student's own tests (my_test.h), which are only counted
  bool has_nodes = false;

  /// Returns what a user types to run these tests.
  std::string command() const { return "./lab grade " + std::to_string(number); }
};

/// Parses the JSON written by cmake/describe.cmake, throwing if it is malformed.
Stage parse_stage(const std::string& text);

/// Returns the points attainable with this tree's tests, excluding challenges.
Points core_points(const Stage& stage);

}  // namespace octet::grading
