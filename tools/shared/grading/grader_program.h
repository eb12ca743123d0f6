#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "runtime/temporary_folder.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/project.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {

struct GraderRequest {
  SolutionKind kind = SolutionKind::starter;
  std::vector<std::string> parts = {};  // such as "4a"; if empty, tests can only be listed
  std::string sanitizer = {};           // "address", "thread", "debug" or empty
  bool on_reference = false;            // links our solutions to earlier stages
  bool sealed = false;
  std::string program = {};    // a shell command that replaces the solution (any_language.h)
  bool prefers_plain = false;  // selects the plain reference for the parts that have one (plain.h)
};

/// Builds a runner and one program per selected part, and hard-links them into a private folder.
/// This isolates the grader from later builds and ensures that it can't run a stale program.
class GraderProgram {
 public:
  /// Prints the errors of any part that doesn't compile, which will then score zero. Throws
  /// DoesNotCompile if no part compiles.
  GraderProgram(const Project& project, const StageFolder& stage, const GraderRequest& request);

  /// Returns the grader's command, to which the caller must add options selecting the same parts or
  /// a subset of their tests.
  const Command& command() const { return command_; }

 private:
  TemporaryFolder folder_;
  Command command_;
};

/// Maps the id of each part that can't be graded to the reason.
using BrokenParts = std::map<std::string, std::string>;

/// Appends grader options that report broken parts and members missing from serialize().
void add_findings(Command& grader, const BrokenParts& broken, const SolutionFiles& files,
                  const std::string& folder);

/// Hard-links `program` as `name`, falling back on a copy.
void link_or_copy(const std::filesystem::path& program, const std::filesystem::path& name);

}  // namespace octet::lab
