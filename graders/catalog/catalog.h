#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "graders/catalog/entries.h"

/// Parses the catalogs of variants that we use to test a stage's graders. A mutant adds a bug to
/// the reference that the tests must catch, whereas an alternative is a correct design that they
/// must accept. See docs/maintain/mutants.md for the format:
///
///     ## 112_one_heartbeat
///
///     A leader sends only one heartbeat (4a.7).
///
///     Must fail: Election.TheLeaderStays
///     Capped: no
///
///     ```diff
///     - ctx.set_timer(HeartbeatTimeout{}, config_.heartbeat_interval);
///     ```
namespace octet::variants {

/// File contents, keyed by the path relative to the reference ("election/raft.cc").
using Sources = std::map<std::string, std::string>;

struct Variant {
  std::string name;                         // "112_one_heartbeat"
  std::string description = {};             // what is wrong, or unusual
  std::vector<std::string> must_fail = {};  // tests ("Suite.Name") that must catch a mutant
  std::vector<Edit> edits = {};
  std::string part = {};               // the part's folder, such as "election"
  bool is_alternative = false;         // otherwise a mutant
  std::optional<bool> is_capped = {};  // whether failing `must_fail` caps the part's score

  /// Returns the rules that the description cites, singly or in a range like "2i.1 to 2i.3".
  std::vector<std::string> rules() const;

  /// Returns the OCTET_VARIANT value that selects this variant: for example, 112 for a mutant or
  /// 10112 for an alternative.
  int number() const;
};

/// Reads an entry's description, claims and diff, leaving `part` empty. Throws std::runtime_error
/// if a claim is malformed.
Variant variant_of(const Entry& entry);

/// Throws std::runtime_error with a line number if the catalog is malformed.
std::vector<Variant> parse_catalog(std::string_view text);

/// Like parse_catalog(), but reads a file and includes its name in any error.
std::vector<Variant> read_catalog(const std::filesystem::path& file);

/// Reads every PART/mutants.md and PART/alternatives.md of a stage's grader, and sorts the variants
/// by number. Throws std::runtime_error if a catalog is malformed.
std::vector<Variant> read_catalogs(const std::filesystem::path& grader);

/// Blanks out each OCTET_CHECK that starts a line, since an assertion that catches a mutant could
/// hide a gap in the grader.
std::string without_assertions(std::string_view source);

struct EditOptions {
  bool removes_comments = false;  // a comment directly above a removed line goes with that line
  bool keeps_assertions = false;  // otherwise we match and return files without_assertions()
};

/// Applies the variant's edits and returns the changed files. Matching ignores comments and
/// indentation (except that of closing braces), and prefers the folder of the variant's part.
/// Throws std::runtime_error unless each edit matches exactly one location.
Sources apply_variant(const Variant& variant, const Sources& sources, EditOptions options = {});

}  // namespace octet::variants
