#pragma once

#include <string>
#include <vector>

#include "runtime/temporary_folder.h"
#include "tools/project/project.h"
#include "tools/project/subprocess.h"

namespace octet::lab {

struct GraderRequest {
  SolutionKind kind = SolutionKind::starter;
  std::vector<std::string> parts = {};  // "4a"; without any, the grader can only list its tests
  std::string sanitizer = {};           // "address", "thread" or empty
  bool on_reference = false;            // the starter uses our solutions of earlier stages
  bool sealed = false;
  std::string program = {};  // a shell command that replaces the solution (any_language.h)
};

/// A grader for some parts of a stage. Its program exists as long as this object.
class GraderProgram {
 public:
  /// Compiles only what the parts need. Prints the errors of a part that does not compile, and the
  /// grader gives that part no points. Throws DoesNotCompile if no part compiles.
  GraderProgram(const Project& project, const StageFolder& stage, const GraderRequest& request);

  /// Starts the grader. The caller adds options that select the same parts, or tests of them.
  const Command& command() const { return command_; }

 private:
  TemporaryFolder folder_;
  Command command_;
};

/// The files that such a grader is linked from. One build can make those of many graders.
std::vector<std::string> grader_inputs(const Project& project, const StageFolder& stage,
                                       const GraderRequest& request);

/// Builds the judge of sealed grading for these parts, and the jail.
void build_judge(const Project& project, const StageFolder& stage, const std::vector<Part>& parts,
                 const std::filesystem::path& program);

}  // namespace octet::lab
