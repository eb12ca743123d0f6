#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"

/// What we offer a student once a part has full marks. Every offer has to work right now, with the
/// parts that she has written and the files that her course has released.
namespace octet::plan {

/// A part's demo, as offer_demo() declares it in the stage's CMakeLists.txt.
struct Demo {
  std::string command;                  // the arguments of ./lab, such as "run 2 clocks"
  std::string section = {};             // the heading that describes it
  std::vector<std::string> needs = {};  // other parts that it runs
};

/// Returns nullopt if the part declares no demo.
std::optional<Demo> declared_demo(const lab::Project& project, const lab::Part& part);

/// Lists the ways to run, compare, read about and practice a finished part. Returns "" if this tree
/// has none.
std::string things_to_try(const lab::Project& project, const lab::StageFolder& stage,
                          const lab::Part& part);

/// Whether this is the last part of the course's main path.
bool ends_main_path(const lab::StageFolder& stage, const lab::Part& part);

}  // namespace octet::plan
