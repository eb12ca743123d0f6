#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "runtime/temporary_folder.h"
#include "runtime/tests/error_of.h"
#include "tools/instructor/class/reports/class_results.h"
#include "tools/instructor/class/submissions/handed_in.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"

#define EXPECT_HAS(text, expected) EXPECT_PRED_FORMAT2(testing::IsSubstring, expected, text)
#define EXPECT_LACKS(text, wrong) EXPECT_PRED_FORMAT2(testing::IsNotSubstring, wrong, text)

namespace octet::classroom {

namespace fs = std::filesystem;
using lab::write_with_folders;

inline constexpr const char* source = "echo/codec.cc";

/// Provides a temporary stage with one part and one file.
class Fixture {
 public:
  Fixture() { write_with_folders(folder_.path() / "stage1-x/starter" / source, "// starter\n"); }

  lab::StageFolder stage() const {
    return {.number = 1,
            .name = "x",
            .folder = folder_.path() / "stage1-x",
            .parts = {{.id = "1a", .folder = "echo", .title = "Echo", .points = 100}}};
  }
  fs::path path(const fs::path& name) const { return folder_.path() / name; }
  void hand_in(const fs::path& name, const std::string& text = "// mine\n") const {
    write_with_folders(path("class") / name, text);
  }
  std::vector<Student> read(const fs::path& from = "class", bool is_of_course = false) const {
    Enrollment enrollment({}, {});
    return read_class(stage(), {path(from)}, enrollment, is_of_course);
  }

  /// Runs a script in which $0 is the path of `name`.
  void run(const char* name, const std::string& script) const {
    lab::must_run({"bash", "-c", script, path(name)});
  }

  std::string error_message() const {
    return error_of<lab::Failure>([&] { read(); });
  }

 private:
  TemporaryFolder folder_;
};

/// Returns the results for a part worth `points` whose only test passes.
inline AttemptResults scoring(int points, const std::string& part = "1a") {
  return {{.parts = {{part, points, {{"A.One", 1}}}}, .tests = {{"A.One", part, true}}}, {}};
}

/// Returns a student who submitted `text` and scored zero.
inline GradedStudent graded(const std::string& name, const std::string& text) {
  return {.student = {.name = name, .attempts = {{.files = {{source, text}}, .own = {source}}}},
          .grades = {AttemptResults()},
          .entry = {.points = 0}};
}

}  // namespace octet::classroom
