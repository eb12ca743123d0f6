#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/file_lock.h"
#include "tools/shared/project/project.h"

namespace octet::lab {

/// Specifies what to build and how to describe it in messages.
struct BuildRequest {
  std::string preset = "dev";
  std::string target = {};
  std::vector<std::string> files = {};  // additional targets or output files
  std::string folder = {};    // where to look for errors, such as "stage1-sockets/starter/"
  std::string owner;          // "your code", "the reference"
  std::string title = {};     // progress label; defaults to the target
  bool keeps_going = false;   // builds as much as possible despite errors
  bool may_not_link = false;  // try_build() returns the target's failure to link without showing it
  std::vector<std::string> wrapper = {};  // prefix for Ninja, such as `timeout 60`
};

/// Returns a request for the given solution, leaving the target for the caller to set.
BuildRequest solution_request(const StageFolder& stage, SolutionKind kind);

/// Builds a target with a progress display, configuring the preset first if necessary. On a compile
/// error, prints it (error_report.h) and throws DoesNotCompile, and after any other failure
/// NoResult. Builds by concurrent ./lab processes are serialized using a lock.
void build(const Project& project, const BuildRequest& request);

struct FailedFile {
  std::string file;     // relative to the build folder
  std::string problem;  // "your code does not compile: fix x.cc:12 first"
};

/// Like build(), but requires the lock and returns the files that failed to compile or link.
std::vector<FailedFile> try_build(const Project& project, const BuildRequest& request,
                                  const FileLock& lock);

/// Returns the shell commands that build a target in build/dev, dependencies first, without ccache.
std::vector<std::string> build_commands(const Project& project, const std::string& target);

/// How many compilers the machine can run at a time.
int build_jobs();

/// Runs tools/install on the given package lists, skipping any that don't exist. Relative paths are
/// resolved against tools/packages/.
void install_packages(const Project& project, const std::vector<std::filesystem::path>& lists);

/// Returns the path of build/PRESET.
std::filesystem::path build_folder(const Project& project, const std::string& preset);

/// Builds a program of tools/, such as "lab_view", and returns its path.
std::filesystem::path build_tool(const Project& project, const std::string& target);

/// Builds one of a stage's targets, such as "grade_1_starter", and returns the program's path.
std::filesystem::path build_stage_program(const Project& project, const StageFolder& stage,
                                          SolutionKind kind, const std::string& target,
                                          const std::string& preset = "dev");

/// Builds a program from the stage's apps/, such as "chat_node", and returns the path.
std::filesystem::path build_demo(const Project& project, const StageFolder& stage,
                                 SolutionKind kind, const std::string& name,
                                 const std::string& preset = "dev");

/// Returns the runner target for a solution; append ".4a" or similar for a part's program.
/// `sanitizer` is "address", "thread" or empty, and `on_reference` links our solutions to earlier
/// stages instead of the student's.
std::string grader_target(const StageFolder& stage, SolutionKind kind,
                          const std::string& sanitizer = "", bool on_reference = false);

/// Returns the target of a runner that doesn't depend on any part.
std::string runner_target(const StageFolder& stage, const std::string& sanitizer = "");

/// Targets for the two sides of sealed grading, to which you append a part suffix such as ".4a".
std::string judge_target(const StageFolder& stage);
std::string worker_target(const StageFolder& stage, SolutionKind kind, bool on_reference);

}  // namespace octet::lab
