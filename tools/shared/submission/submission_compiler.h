#pragma once

#include <filesystem>
#include <map>
#include <semaphore>
#include <set>
#include <string>
#include <vector>

#include "runtime/temporary_folder.h"
#include "tools/shared/project/grader_program.h"
#include "tools/shared/project/project.h"
#include "tools/shared/submission/submission.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/system/subprocess.h"

namespace octet::lab {

/// The compiler has reached a limit, so another attempt would only take long again.
class CompileLimitExceeded : public DoesNotCompile {
 public:
  using DoesNotCompile::DoesNotCompile;
};

/// Compiles submissions, each in a folder of its own, so that none leaves anything for the next one
/// and several compile at once. The graders, the runtime and what is given are compiled only once,
/// by the build. Each file of a submission is compiled and each part is linked with the command
/// that the build has for the starter, in a jail.
class SubmissionCompiler {
 public:
  /// Prepares to grade `stage.parts`. With `is_sealed`, solutions run in a process of their own.
  /// Throws Failure if this machine cannot compile and link in a jail.
  SubmissionCompiler(const Project& project, const StageFolder& stage, bool is_sealed);

  /// Compiles a solution in `folder`, which is empty, and returns the command that grades it. A
  /// part that does not compile gets no points. Then this also tries without the files in
  /// `perhaps_replaced`. Throws DoesNotCompile with the first mistake if no part compiles, and
  /// Failure if the machine is the problem.
  Command compile(const SolutionFiles& files, const std::set<std::string>& perhaps_replaced,
                  const std::filesystem::path& folder) const;

 private:
  /// How the build links a part without the student's objects. Paths are relative to the build.
  struct Link {
    std::vector<std::string> words;
    std::vector<std::string> inputs;
  };

  /// What the compiler has made of a folder.
  struct Compiled {
    std::string objects;  // for a shell
    std::string problem;  // its first mistake
  };

  void read_commands(const Project& project, const std::string& given_program);
  void check_machine() const;
  BrokenParts make_programs(const SolutionFiles& files, const std::filesystem::path& folder) const;
  Compiled compile_folder(const Part& part, const SolutionFiles& files,
                          const std::filesystem::path& folder) const;
  Command compiler(const std::string& arguments, const std::filesystem::path& folder) const;
  Command linker(const Part& part, const std::string& objects,
                 const std::filesystem::path& folder) const;
  Command in_jail(const std::string& command, const std::filesystem::path& folder,
                  const std::vector<std::string>& readable) const;
  std::string run(const Command& command, const std::filesystem::path& solution) const;

  StageFolder stage_;
  std::filesystem::path build_;
  bool is_sealed_;
  bool on_reference_;                  // submissions use our solutions to earlier stages
  TemporaryFolder programs_;           // the runner, and the judges if grading is sealed
  std::vector<std::string> readable_;  // what the compiler of a submission sees
  std::string options_;                // the compiler and its options for the starter
  std::multimap<std::string, std::string> adapters_;  // by folder; they include student code
  std::map<std::string, Link> links_;                 // by the id of the part
  mutable std::counting_semaphore<> compilers_;       // as many as the memory allows
};

}  // namespace octet::lab
