#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// The one reader of the Markdown files that describe changes to our solutions: mutants,
/// alternatives, attacks, checkpoints and slips. docs/maintain/mutants.md explains their diffs.
namespace octet::variants {

struct EditLine {
  enum class Kind { keep, remove, add, skip, cut };  // ' ', '-', '+', "..." and "-..."
  Kind kind = Kind::keep;
  std::string text;
  std::ptrdiff_t indentation = 0;
};

/// One hunk of a diff against the reference.
using Edit = std::vector<EditLine>;

/// What stands under one "## " heading.
struct Entry {
  std::string heading = {};
  int line = 0;                        // of the heading
  std::vector<std::string> text = {};  // the lines outside of diffs, trimmed
  std::vector<Edit> edits = {};

  /// Returns the items after each `label`, such as "Catches:". A list continues below a line that
  /// ends with a comma.
  std::vector<std::string> list(std::string_view label) const;
};

struct CatalogPage {
  Entry introduction;  // has neither a heading nor edits
  std::vector<Entry> entries;
};

/// Throws std::runtime_error with a line number if a diff is malformed.
CatalogPage parse_page(std::string_view text);

}  // namespace octet::variants
