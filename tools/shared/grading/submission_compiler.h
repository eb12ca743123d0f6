#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <semaphore>
#include <set>
#include <string>
#include <vector>

#include "runtime/temporary_folder.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/grading/grader_program.h"
#include "tools/shared/grading/object_cache.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/project.h"
#include "tools/shared/submission/submission.h"

namespace octet::lab {

/// Thrown when the compiler exceeds a resource limit, in which case retrying would waste time.
class CompileLimitExceeded : public DoesNotCompile {
 public:
  using DoesNotCompile::DoesNotCompile;
};

/// The first error from the compiler or the linker.
struct CompileProblem {
  std::string message = {};  // "does not compile: echo/codec.cc:7: expected ';'"
  std::string folder = {};   // of the part in which it lies, unless we can't tell
};

class NoPartCompiles : public DoesNotCompile {
 public:
  explicit NoPartCompiles(const CompileProblem& first)
      : DoesNotCompile(first.message), problem(first) {}

  CompileProblem problem;
};

struct CompiledSubmission {
  Command grader;
  std::optional<CompileProblem> problem = {};  // of the first part that doesn't compile
};

/// Compiles submissions in separate folders, which isolates them and allows concurrent builds. The
/// graders, the runtime and the given code are built just once. Each submission is then compiled
/// and linked in a jail, using the same commands that the build uses for the starter.
class SubmissionCompiler {
 public:
  /// Prepares to grade `stage.parts`, with the solution in a separate process if `is_sealed`.
  /// Throws Failure if this machine cannot compile and link in a jail.
  SubmissionCompiler(const Project& project, const StageFolder& stage, bool is_sealed);

  /// Builds the code that all submissions share, and returns the runner. Unlike the constructor,
  /// this starts no jail.
  static std::filesystem::path build_given(const Project& project, const StageFolder& stage,
                                           bool is_sealed);

  /// Compiles a solution in the empty `folder`, reusing objects from `cache` if given. If a part
  /// fails to compile, we retry without the `perhaps_replaced` files, and any part that still fails
  /// scores zero. Throws NoPartCompiles, CompileLimitExceeded, or Failure if the machine is at
  /// fault.
  CompiledSubmission compile(const SolutionFiles& files,
                             const std::set<std::string>& perhaps_replaced,
                             const std::filesystem::path& folder,
                             ObjectCache* cache = nullptr) const;

 private:
  /// A part's link command without the student's objects, using paths relative to the build folder.
  struct Link {
    std::vector<std::string> words;
    std::vector<std::string> inputs;
  };

  /// Result of compiling one folder.
  struct Compiled {
    std::string objects;  // shell-quoted paths
    std::optional<CompileProblem> problem;
  };

  using Problems = std::map<std::string, CompileProblem>;  // by part id

  void read_commands(const Project& project, const std::string& given_program);
  void check_machine() const;
  Problems make_programs(const SolutionFiles& files, const std::filesystem::path& folder,
                         ObjectCache* cache) const;
  Compiled compile_folder(const Part& part, const SolutionFiles& files,
                          const std::filesystem::path& folder, ObjectCache* cache) const;
  Command compiler(const std::string& arguments, const std::filesystem::path& folder) const;
  Command linker(const Part& part, const std::string& objects,
                 const std::filesystem::path& folder) const;
  Command in_jail(const std::string& command, const std::filesystem::path& folder,
                  const std::vector<std::string>& readable) const;
  std::optional<CompileProblem> run(const Command& command,
                                    const std::filesystem::path& solution) const;

  StageFolder stage_;
  std::filesystem::path build_;
  bool is_sealed_;
  bool on_reference_;                  // submissions use our solutions to earlier stages
  TemporaryFolder programs_;           // the runner, and the judges if grading is sealed
  std::vector<std::string> readable_;  // paths visible to the jailed compiler
  std::string options_;                // the compiler and its options for the starter
  /// Adapter sources by part folder. We compile them for each submission, since they include the
  /// student's headers.
  std::multimap<std::string, std::string> adapters_;
  std::map<std::string, Link> links_;            // by part id
  mutable std::counting_semaphore<> compilers_;  // limits concurrency to fit in memory
};

}  // namespace octet::lab
