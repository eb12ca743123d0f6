#pragma once

#include <string>
#include <vector>

#include "tools/student/watch/subject.h"

/// What the lesson says about a step. These functions need a subject that follows steps.
namespace octet::watch {

/// Returns the definitions of the functions that the step names, or else the files or the first
/// class that it names, or else the part's folder. Paths are relative to the root.
std::vector<std::string> places_to_edit(const Subject& subject);

/// A section of the chapter or of a guide.
struct Passage {
  std::string title;
  std::string location;  // "docs/learn/asio.md:120"
  std::string text;
};

/// Returns the passages that the step links to. The first step also gets those that the lab's
/// introduction links to.
std::vector<Passage> passages_for(const Subject& subject);

/// Returns the numbers of the rules that the step cites, such as "4a.3".
std::vector<std::string> rules_for(const Subject& subject);

/// Returns the whole chapter, or the lesson's page with the files, rules and steps.
Passage whole_chapter(const Subject& subject);
Passage whole_lab(const Subject& subject);

}  // namespace octet::watch
