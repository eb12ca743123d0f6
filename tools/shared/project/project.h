#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace octet::lab {

/// A part of a stage, as add_part() declares it in the stage's CMakeLists.txt.
struct Part {
  std::string id;      // "4a"
  std::string folder;  // "election": in starter/, reference/ and graders/stage4-raft/
  std::string title;   // "Leader election"
  int points = 0;
  int hours = 0;                          // estimated effort
  bool on_main_path = false;              // otherwise, it is an elective
  bool is_headline = false;               // best represents its stage
  bool is_recommended = false;            // an elective that its stage recommends
  bool challenge = false;                 // awards bonus points
  bool has_folders = false;               // also compiles sources in subfolders
  bool has_quiz = true;                   // the tests run only the student's own code
  std::vector<std::string> suites = {};   // graded test suites
  std::vector<std::string> needs = {};    // prerequisite parts, such as "4c"
  std::vector<std::string> links = {};    // solution folders linked into the program
  std::vector<std::string> extends = {};  // parts whose files also hold this part's code
  std::vector<std::string> safety = {};   // the rules and tests whose failure caps the score

  /// Returns a path such as "lessons/4a-election", relative to the stage.
  std::string lesson() const { return "lessons/" + id + "-" + folder; }
  std::string page() const { return lesson() + "/README.md"; }
};

/// Pseudo part id and folder name for a student's own tests.
inline constexpr const char* my_tests_id = "my";
inline constexpr const char* my_tests_folder = "my-tests";

/// Maps a stage's folder to the corresponding grader folder, such as ".../graders/stage1-sockets".
inline std::filesystem::path grader_of(const std::filesystem::path& stage) {
  return stage.parent_path() / "graders" / stage.filename();
}

struct StageFolder {
  int number = 0;
  std::string name;                    // "sockets"
  std::filesystem::path folder;        // ".../stage1-sockets"
  bool nodes = false;                  // solutions are nodes (see runtime/node.h)
  bool files = false;                  // tests share files with solutions
  bool sockets = false;                // solutions are allowed to open sockets
  std::vector<Part> parts = {};        // empty if the stage is here only because later ones use it
  std::vector<std::string> uses = {};  // earlier stages' parts that solutions use: "2a"
  std::vector<Part> left_out = {};     // skipped by the course, but still compiled

  std::filesystem::path grader() const { return grader_of(folder); }

  /// `parts` and `left_out`.
  std::vector<Part> compiled_parts() const;

  /// Returns the total points of `parts`, excluding challenges.
  int points() const;
};

std::vector<std::string> ids_of(const std::vector<Part>& parts);

enum class SolutionKind { starter, reference, drill };

/// File in a drill's folder that specifies the part and the failing test.
inline constexpr const char* incident_file = "incident.yaml";

/// Returns the name of the solution's folder within a stage.
inline const char* name_of(SolutionKind kind) {
  if (kind == SolutionKind::drill) return "drill";
  return kind == SolutionKind::starter ? "starter" : "reference";
}

/// The source tree on which the lab program operates.
class Project {
 public:
  explicit Project(std::filesystem::path root) : root_(std::move(root)) {}

  const std::filesystem::path& root() const { return root_; }

  /// Returns the folder for grades, traces and demo data: $LAB_STATE, or .lab/ by default. Locks
  /// and the build log always live in .lab/.
  std::filesystem::path state() const;

  /// Link to the trace of the failure that ./lab grade reported most recently.
  std::filesystem::path latest_failure() const { return state() / "latest.trace"; }

  /// Returns the stages that CMake found when configuring the build, in numerical order.
  std::vector<StageFolder> stages() const;

  /// Looks up a stage by number ("1"), throwing a UsageError that lists the valid ones on failure.
  StageFolder stage(const std::string& asked) const;

  /// Returns the folder of a stage's solution, throwing Failure if it is missing.
  std::filesystem::path solution(const StageFolder& stage, SolutionKind kind) const;

  /// Whether the part declares models for ./lab play (graders/harness/world/models.h).
  bool has_model(const StageFolder& stage, const Part& part) const {
    return exists(stage.grader() / part.folder / "model.cc");
  }

 private:
  std::vector<StageFolder> parse_stages(const std::filesystem::path& file,
                                        const std::string& text) const;

  std::filesystem::path root_;
};

/// Returns the project at $LAB_ROOT, which the launcher sets. Throws Failure if it is unset.
Project find_project();

/// Throws UsageError if the course leaves out all parts of the stage.
void check_has_parts(const StageFolder& stage);

/// Whether this tree includes our solution to the part. If not, the build substitutes the student's
/// (cmake/solution.cmake).
bool has_reference(const Project& project, const std::string& part);

/// Throws Failure unless has_reference().
void check_reference(const Project& project, const std::string& part);

/// Prints a notice if --on-reference can't borrow some of the earlier parts that the stage uses.
void check_earlier_references(const Project& project, const StageFolder& stage);

/// The sorted names of the programs in a stage's apps/: "chat_node" for chat_node.cc.
std::vector<std::string> demos_of(const StageFolder& stage);

/// Returns the folder of the application containing `program`, or apps/demo/ by default.
std::filesystem::path app_of(const StageFolder& stage, const std::string& program);

}  // namespace octet::lab
