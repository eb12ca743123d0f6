#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "tools/project/parts.h"
#include "tools/project/subprocess.h"

namespace octet::lab {

/// The command with which the build links a program of a whole stage, such as grade_4_starter.
/// Without the objects of some folders, it links the same program for fewer parts. The paths of its
/// inputs are relative to the build.
class LinkCommand {
 public:
  /// Asks Ninja for the command. Throws Failure if the build has no such target.
  LinkCommand(const Project& project, const StageFolder& stage, const std::string& target);

  /// Keeps only these folders of the solution, or of the grader (parts.h).
  LinkCommand with_solution(const Folders& folders) const;
  LinkCommand with_grader(const Folders& folders) const;

  /// Replaces the grader's main() by the student's own tests.
  LinkCommand with_my_tests(const StageFolder& stage) const;

  /// The objects and libraries that have to be built first.
  std::vector<std::string> inputs() const;

  /// Those of the solution, by their folder.
  std::map<std::string, std::vector<std::string>> solution_objects() const;

  /// The command for a shell in the build. `first` stands before all other objects.
  std::string text(const std::filesystem::path& program, const std::string& first = "") const;

 private:
  std::vector<std::string> words_;
};

/// Options for a link that only looks for functions with two definitions. The usual link drops
/// unused code first, and misses them.
inline constexpr const char* find_duplicates =
    " -Wl,--no-gc-sections,--unresolved-symbols=ignore-all";

/// Why parts cannot be graded, by their id.
using BrokenParts = std::map<std::string, std::string>;

/// Makes a program with as many of the parts as possible, and returns the others. `make` makes it
/// for some parts, or throws DoesNotCompile. Its last call has made the program. If no part is
/// left, this throws the error of the first one.
BrokenParts build_working_parts(const std::vector<Part>& parts,
                                const std::function<void(const std::vector<Part>&)>& make);

/// Adds the options that tell a grader about these parts.
void add_broken_parts(Command& grader, const BrokenParts& broken);

/// Tells a grader which members the serialize() functions in `folder` lack (classes.h).
void add_unlisted_members(Command& grader, const SolutionFiles& files, const std::string& folder);

}  // namespace octet::lab
