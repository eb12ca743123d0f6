#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/project/project.h"

namespace octet::lab {

/// A target to build, and how to name it in an error message.
struct BuildRequest {
  std::string preset = "dev";
  std::string target = {};
  std::vector<std::string> files = {};  // more to build, relative to the build folder
  std::string folder = {};  // the folder in which to look for the error: "stage1-sockets/starter/"
  std::string owner;        // "your code", "the reference"
  std::string title = {};   // in the progress; default: the target
};

/// A request without a target, for a program with this solution.
BuildRequest solution_request(const StageFolder& stage, SolutionKind kind);

/// Builds one target, and shows the progress. Configures the preset first if necessary. If the
/// target does not compile, prints the first errors and throws Failure. Only one build runs at a
/// time; a second ./lab waits.
void build(const Project& project, const BuildRequest& request);

/// The shell command that makes each of these files in build/dev. Throws Failure if the build does
/// not know one.
std::vector<std::string> build_commands(const Project& project,
                                        const std::vector<std::string>& files);

/// Runs a shell command in build/dev that links the files of the request. Throws as build() does.
void run_linker(const Project& project, const BuildRequest& request, const std::string& command);

/// The folder of a preset: build/PRESET.
std::filesystem::path build_folder(const Project& project, const std::string& preset);

/// Builds a program of a stage ("grade_1_starter") and returns its path.
std::filesystem::path build_stage_program(const Project& project, const StageFolder& stage,
                                          SolutionKind kind, const std::string& target,
                                          const std::string& preset = "dev");

/// Builds a program of the stage's demo folder ("chat_node") and returns its path.
std::filesystem::path build_demo(const Project& project, const StageFolder& stage,
                                 SolutionKind kind, const std::string& name,
                                 const std::string& preset = "dev");

/// The program that grades a solution. `sanitizer` is "address", "thread" or empty. With
/// `on_reference`, a student's solution uses the finished solutions of earlier stages.
std::string grader_target(const StageFolder& stage, SolutionKind kind,
                          const std::string& sanitizer = "", bool on_reference = false);

/// The program that runs a solution for the judge of sealed grading.
std::string worker_target(const StageFolder& stage, SolutionKind kind, bool on_reference);

}  // namespace octet::lab
