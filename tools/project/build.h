#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/project/project.h"

namespace octet::lab {

/// A target to build, and how to name it in an error message.
struct BuildRequest {
  std::string preset = "dev";
  std::string target;
  std::vector<std::string> files = {};  // more to build, relative to the build folder
  std::string folder = {};  // the folder in which to look for the error: "stage1-sockets/starter/"
  std::string whose;        // "your code", "the reference"
};

/// Builds one target, and shows the progress. Configures the preset first if necessary. If the
/// target does not compile, prints the first errors and throws Failure. Only one build runs at a
/// time; a second ./lab waits.
void build(const Project& project, const BuildRequest& request);

/// The folder of a preset: build/PRESET.
std::filesystem::path build_folder(const Project& project, const std::string& preset);

/// Builds a program of a stage ("grade_1_starter") and returns its path.
std::filesystem::path build_stage_program(const Project& project, const StageFolder& stage,
                                          Whose whose, const std::string& target,
                                          const std::string& preset = "dev");

/// Builds a program of the stage's demo folder ("chat_node") and returns its path.
std::filesystem::path build_demo(const Project& project, const StageFolder& stage, Whose whose,
                                 const std::string& name, const std::string& preset = "dev");

/// The program that grades a solution. `sanitizer` is "address", "thread" or empty. With
/// `on_reference`, a student's solution uses the finished solutions of earlier stages.
std::string grader_target(const StageFolder& stage, Whose whose, const std::string& sanitizer = "",
                          bool on_reference = false);

/// The two programs of sealed grading: one judges, and the other one runs the solution.
struct SealedPrograms {
  std::filesystem::path judge;
  std::filesystem::path worker;
};
SealedPrograms build_sealed(const Project& project, const StageFolder& stage, Whose whose,
                            bool on_reference = false);

}  // namespace octet::lab
