#pragma once

#include <map>
#include <string>

#include "tools/instructor/release/git.h"
#include "tools/shared/project/project.h"

namespace octet::release {

struct DeclaredPart {
  bool is_left_out = false;
  int hidden_weight = 0;  // of the tests that the commit lacks
};

/// Returns the parts that a commit of a course declares, by id, as the project's
/// cmake/report.cmake finds them. Throws Failure if CMake rejects the declarations.
std::map<std::string, DeclaredPart> declared_parts(const lab::Project& project, const Git& course,
                                                   const std::string& commit);

}  // namespace octet::release
