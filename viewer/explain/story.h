#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "viewer/explain/explain.h"

/// Lays out findings for a terminal, with the events in the order of the run and the facts last.
/// All text is safe to print.
namespace octet::explain {

struct StoryLine {
  std::size_t rank = 0;   // the position among the findings
  std::string when = {};  // such as "6.093 s" or "#12"; empty for a fact
  std::string text = {};  // can span several lines
};

/// Describes each finding briefly, so that a report can pick as many as fit on the screen.
std::vector<StoryLine> story_of(const Run& run, const std::vector<Finding>& findings);

/// Returns the rows of a longer report, in which messages are whole.
std::vector<std::string> listing_of(const Run& run, const std::vector<Finding>& findings);

}  // namespace octet::explain
