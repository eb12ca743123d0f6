#pragma once

#include <string>
#include <vector>

#include "graders/harness/points.h"

namespace octet::release {

/// Specifies what a release to students includes.
struct Contents {
  int through = 0;    // last stage included
  int solutions = 0;  // requests the solutions of all included parts through this stage
  std::vector<std::string> solved_parts = {};  // requests individual solutions, such as "4d"
  std::vector<std::string> hidden_tests = {};  // withheld tests, such as "4e" or "Reads.*"
  std::vector<std::string> left_out = {};      // skipped stages and parts, such as "3" or "1e"
  bool has_hints = true;                       // include the data for ./lab hint
  bool has_tutor_instructions = false;         // include instructions for coding assistants
  std::string deadlines = {};                  // the text of deadlines.txt
  std::string hand_in_page = {};               // the text of HANDING-IN.md
  std::string version = {};                    // Octet's version; set only by contents_of()
  int safety_cap = grading::default_safety_cap;
  std::vector<std::string> parts = {};         // the included parts; set only by itemized()
  std::vector<std::string> hidden_later = {};  // like hidden_tests, for the stages still to come
};

/// Returns a summary such as "stages 1 to 3".
std::string describe(const Contents& contents);

/// Encodes itemized() contents as a commit message, which the next release will parse using
/// contents_of(). Messages from before version 5.2 name whole stages and have no `parts`.
std::string message_of(const Contents& contents);
Contents contents_of(const std::string& message);

/// Returns the line with which message_of() records this version of Octet.
std::string version_line();

/// Pattern for finding release commits with `git log --grep`.
inline constexpr auto release_pattern = "^Octet-stages: ";

}  // namespace octet::release
