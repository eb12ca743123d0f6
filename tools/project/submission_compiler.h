#pragma once

#include <filesystem>
#include <semaphore>
#include <set>
#include <string>
#include <vector>

#include "runtime/temporary_folder.h"
#include "tools/project/errors.h"
#include "tools/project/project.h"
#include "tools/project/submission.h"
#include "tools/project/subprocess.h"

namespace octet::lab {

/// The compiler has reached a limit, so another attempt would only take long again.
class TooExpensive : public DoesNotCompile {
 public:
  using DoesNotCompile::DoesNotCompile;
};

/// Compiles submissions, each in a folder of its own, so that none leaves anything for the next one
/// and several compile at once. The commands are those with which the build compiles the starter.
/// The graders, the runtime and what is given are compiled only once, by that build. A submission
/// needs one more compiler run and a link, both in a jail.
class SubmissionCompiler {
 public:
  /// With `is_sealed`, solutions run in a process of their own. Throws Failure if this machine
  /// cannot compile and link in a jail.
  SubmissionCompiler(const Project& project, const StageFolder& stage, bool is_sealed);

  /// Compiles a solution in `folder`, which is empty, and returns the command that grades it. If it
  /// does not compile, tries without the files in `perhaps_replaced`. Throws DoesNotCompile with
  /// the first mistake, and Failure if the machine is the problem.
  Command compile(const SolutionFiles& files, const std::set<std::string>& perhaps_replaced,
                  const std::filesystem::path& folder) const;

 private:
  struct Source {
    std::string file;
    std::string options;  // the compiler and its options for this file
  };

  void read_commands(const std::string& target);
  void read_link();
  void build_what_is_given(const Project& project) const;
  void parse_headers_once();
  void check_machine() const;
  Command compile(const SolutionFiles& files, const std::filesystem::path& folder) const;
  std::vector<Source> sources_of(const SolutionFiles& files,
                                 const std::filesystem::path& solution) const;
  bool compile_as_one(const std::vector<Source>& sources,
                      const std::filesystem::path& folder) const;
  void compile_one_by_one(const std::vector<Source>& sources,
                          const std::filesystem::path& folder) const;
  void link(const std::filesystem::path& folder) const;
  Command linker(std::string objects, const std::filesystem::path& folder) const;
  Command in_build(const std::string& command) const;
  Command in_jail(const std::string& command, const std::filesystem::path& folder,
                  const std::vector<std::string>& readable) const;
  std::string run(const Command& command, const std::filesystem::path& solution) const;

  StageFolder stage_;
  std::filesystem::path build_;
  std::filesystem::path judge_;        // empty if the solution is in the grader's process
  std::vector<std::string> readable_;  // what the compiler of a submission sees
  std::string options_;                // for the files of the starter
  std::vector<Source> seam_;           // given, but compiled with the student's headers
  std::set<std::string> replaced_;     // the starter's objects, and those of the seam
  std::string link_;                   // the whole command
  std::vector<std::string> linked_;    // what it links besides the submission, in the build
  TemporaryFolder headers_;
  mutable std::counting_semaphore<> compilers_;  // as many as the memory allows
};

}  // namespace octet::lab
