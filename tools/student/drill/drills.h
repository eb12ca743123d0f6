#pragma once

#include <array>
#include <filesystem>
#include <string>
#include <vector>

#include "graders/catalog/catalog.h"
#include "tools/shared/project/project.h"

/// A drill is our solution with one bug for a student to find (see docs/maintain/mutants.md for the
/// file format).
namespace octet::drill {

inline constexpr std::array difficulties = {"easy", "medium", "hard"};

struct Drill {
  variants::Variant bug;
  std::string test;                   // a test that the bug fails with seed 1
  std::string rule;                   // the rule that the test's failure cites, if any
  std::string report;                 // the symptom, as a user or an operator saw it
  std::string explanation;            // explains the bug, citing any real bug that it reenacts
  std::string difficulty = "medium";  // an exam has one bug of each difficulty
};

struct Pool {
  std::vector<Drill> drills = {};            // the easiest first
  std::vector<variants::Variant> hunt = {};  // for --hunt: mutants to catch, alternatives to accept
};

inline constexpr auto practice_file = "drills.yaml";
inline constexpr auto exam_file = "exam.yaml";

/// Subfolder of a stage's grader that holds the catalog excerpts in a students' tree.
inline constexpr auto released_folder = "drills";

inline std::filesystem::path pool_folder(const lab::StageFolder& stage, const lab::Part& part) {
  const std::filesystem::path released = stage.grader() / released_folder / part.folder;
  return exists(released) ? released : stage.grader() / part.folder;
}

/// Reads a pool from the part's grader folder, omitting drills whose test the course hides. Returns
/// an empty pool if the file is missing, and throws lab::Failure if it is malformed.
Pool read_pool(const lab::StageFolder& stage, const lab::Part& part,
               const char* file = practice_file);

/// Reads a pool whose catalogs are in the same folder, wherever that is. Returns an empty pool if
/// the file is missing.
Pool read_pool_file(const std::filesystem::path& file);

/// Adds a part's practice pool to a students' tree, with only the catalog entries that it needs.
void release_pool(const lab::StageFolder& stage, const lab::Part& part,
                  const std::filesystem::path& tree);

/// Returns the folders of our solution that a part links, without assertions. They come from the
/// plain reference if the part has one.
variants::Sources finished_sources(const lab::StageFolder& stage, const lab::Part& part);

/// Returns the reference sources that a part links, with `bug` applied. We strip assertions and
/// comments from all function bodies so that neither their presence nor their absence reveals the
/// bug.
variants::Sources sources_with(const lab::StageFolder& stage, const lab::Part& part,
                               const variants::Variant& bug = {});

/// Like sources_with(), but combines all the variants so that OCTET_VARIANT can select one at run
/// time.
variants::Sources sources_with_all(const lab::StageFolder& stage, const lab::Part& part,
                                   const std::vector<variants::Variant>& all);

}  // namespace octet::drill
