#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "graders/catalog/catalog.h"

/// A checkpoint is our solution as it stands after one step of a lesson. A part's checkpoints.md
/// takes the finished solution apart, from the last step to the first
/// (docs/maintain/checkpoints.md):
///
///     ## Step 2
///
///     The register takes its timestamps from the clock alone.
///
///     Unwritten: multi_value.cc
///     Catches: 743_no_tie_break
///
///     ```diff
///     - timestamp_ = {std::max(now, timestamp_.time + Duration(1)), replica_};
///     + timestamp_ = {now, replica_};
///     ```
namespace octet::variants {

inline constexpr auto checkpoints_file = "checkpoints.md";

struct Checkpoint {
  int step = 0;
  Sources sources = {};                     // the whole solution after this step
  std::vector<std::string> unwritten = {};  // files and functions that no step has touched so far
  std::vector<std::string> catches = {};    // names of the mutants that this step warns about
  std::vector<Variant> mistakes = {};       // further mistakes, which have no mutant
};

/// Derives the checkpoints of the part whose grader is in `folder` from the `finished` solution,
/// and returns them in the order of their steps. If the part continues the code of another one,
/// that part's last checkpoint comes first, as step 0. Throws std::runtime_error, naming the
/// entry, if a catalog is malformed or a diff doesn't match.
std::vector<Checkpoint> read_checkpoints(const std::filesystem::path& folder,
                                         const Sources& finished);

/// Like apply_variant(), but also returns the files that stay the same.
Sources with_variant(const Variant& variant, const Sources& sources, EditOptions options = {});

}  // namespace octet::variants
