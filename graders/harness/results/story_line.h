#pragma once

#include <string>

namespace octet::grading {

/// One line in the explanation of a failure, which lists them in the order of the run. A report
/// prints the most important ones that fit on the screen.
struct StoryLine {
  int rank = 0;           // the position by importance, from 0
  std::string when = {};  // such as "#820 6.093 s"; empty for a fact about the whole run
  std::string text = {};  // can span several lines
};

}  // namespace octet::grading
