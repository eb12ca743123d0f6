#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "runtime/terminal/screen.h"
#include "tools/shared/project/project.h"

/// Warnings about a student's code, which ./lab grade shows beside a failure.
namespace octet::lab {

struct Warning {
  /// How likely the warning is to explain a failure, from most to least.
  enum class Rank {
    near_certain_bug,  // worth mentioning even if all tests pass
    likely_bug,
    possible_bug,
    unset_field,  // a plain struct's field, which is fine if all of its users initialize it
  };

  Rank rank = Rank::likely_bug;
  std::string text;  // "stage1-sockets/starter/echo/connection.cc:12: ..."

  auto operator<=>(const Warning&) const = default;
};

/// Returns the warnings about the code that `parts` link, sorted by rank. They include what the
/// compiler said when it last compiled each file (cmake/cached), as well as members without
/// an initial value and variables that a loop moves repeatedly, which compilers don't report.
std::vector<Warning> find_warnings(const Project& project, const StageFolder& stage,
                                   const std::vector<Part>& parts);

/// Lists up to `max` warnings under a heading, or returns "" if there are none.
std::string warnings_text(const std::vector<Warning>& warnings, std::size_t max);

/// Shortens a warning to one row, by dropping the file's folder and then the last words.
std::string in_one_row(const Warning& warning, std::size_t columns);

/// Like warnings_text(), for the `room` that a failure report has left on the screen. Returns "" if
/// there isn't a single row.
std::string warnings_within(const std::vector<Warning>& warnings, Screen room);

/// Composes the row of advice below a failure report from where the student stands, the number of
/// warnings that have had no room, and an offer of help. The later ones give way in a short row.
std::string advice_row(const std::string& standing, std::size_t unshown_warnings,
                       const std::string& offer, std::size_t columns);

}  // namespace octet::lab
