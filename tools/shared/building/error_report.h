#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "runtime/terminal/screen.h"
#include "tools/shared/building/compiler_errors.h"
#include "tools/shared/project/project.h"
#include "tools/shared/project/sources.h"

/// Shows compile errors in the compiler's own words, and adds the line of the student's that has
/// caused them.
namespace octet::lab {

/// The code in which we look for the cause of an error.
struct OwnCode {
  std::function<bool(const std::string& location)> contains;
  SolutionFiles files = {};  // of the solution
  std::string folder = {};   // precedes the names of `files` in a location
};

/// Returns the line of `code` that has led to an error: its own location or that of a note, the
/// declaration of a class that it names, or an #include. Returns nullopt if there is none.
std::optional<std::string> find_cause(const CompilerError& error, const OwnCode& code);

/// The first error of a build, whole, followed by one line for each of the others.
class ErrorReport {
 public:
  /// `errors` must not be empty. Their locations are relative to `root`.
  ErrorReport(const std::vector<CompilerError>& errors, const OwnCode& code,
              const std::filesystem::path& root);

  /// Where to edit first.
  const std::string& location() const { return location_; }

  std::string text() const;

  /// Returns as many diagnostics as fit into `room`, but at least the student's line and the error.
  std::string beginning(Screen room) const;

 private:
  std::string location_;
  std::vector<std::string> pieces_;  // the most helpful comes first
};

/// The error that has stopped the latest build of a solution, for ./lab hint and ./lab watch.
struct BrokenBuild {
  std::string folder;  // "stage1-sockets/starter/"
  std::string location;
  std::string report;
};

std::filesystem::path broken_build_file(const Project& project);
void save_broken_build(const Project& project, const BrokenBuild& build);
std::optional<BrokenBuild> find_broken_build(const Project& project);

}  // namespace octet::lab
