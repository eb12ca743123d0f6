#include "tools/shared/building/error_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <set>
#include <sstream>

#include "runtime/read_file.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "tools/shared/files/files.h"
#include "tools/shared/submission/classes.h"

namespace octet::lab {
namespace {

/// Clang stops after 20 errors in a file, too.
constexpr std::size_t max_listed_errors = 20;

std::optional<std::string> first_in(const OwnCode& code, const std::vector<Diagnostic>& all) {
  const auto found = std::ranges::find_if(all, code.contains, &Diagnostic::location);
  return found == all.end() ? std::nullopt : std::optional(found->location);
}

/// Quotes a line of source the way that compilers do, or returns "" if it doesn't exist.
std::string quote(const std::filesystem::path& root, const std::string& location) {
  const std::size_t colon = location.rfind(':');
  const std::size_t number = std::strtoul(location.c_str() + colon + 1, nullptr, 10);

  const std::filesystem::path file = root / location.substr(0, colon);
  if (std::error_code missing; !is_regular_file(file, missing)) return "";
  const std::vector<std::string> lines = lines_of(try_read_file(file).value_or(""));
  if (number == 0 || number > lines.size()) return "";
  return fmt::format("{:5} | {}\n", number, lines[number - 1]);
}

/// Lists the errors after the first. Several files can include the same broken header, so we omit
/// duplicates.
std::string list_others(const std::vector<CompilerError>& errors, const OwnCode& code) {
  std::set<std::string> seen;
  std::vector<std::string> lines;
  for (const CompilerError& error : errors) {
    if (!seen.insert(error.location + error.message).second || seen.size() == 1) continue;
    if (lines.size() == max_listed_errors) continue;

    const std::string location = find_cause(error, code).value_or(error.location);
    lines.push_back(
        fmt::format("{}{}error: {}\n", location, location.empty() ? "" : ": ", error.message));
  }

  if (lines.empty()) return "";
  return fmt::format("\n{}:\n{}{}", count_of(seen.size() - 1, "more error"), fmt::join(lines, ""),
                     lines.size() < seen.size() - 1 ? "...\n" : "");
}

}  // namespace

std::optional<std::string> find_cause(const CompilerError& error, const OwnCode& code) {
  if (code.contains(error.location)) return error.location;
  if (const auto location = first_in(code, error.backtrace)) return location;
  if (const auto location = first_in(code, error.notes)) return location;
  if (const auto location = find_named_class(code.files, error.message)) {
    return code.folder + *location;
  }
  return first_in(code, error.includes);
}

ErrorReport::ErrorReport(const std::vector<CompilerError>& errors, const OwnCode& code,
                         const std::filesystem::path& root) {
  const CompilerError& first = errors.front();
  location_ = find_cause(first, code).value_or(first.location);

  std::string lead;
  if (location_ != first.location) {
    lead =
        fmt::format("{}: the error below leads back here\n{}", location_, quote(root, location_));
  }
  pieces_.push_back(lead + first.text);

  // Notes say what is wrong, so they come before the backtrace, which can fill many screens.
  for (const Diagnostic& note : first.notes) pieces_.push_back(note.text);
  for (const Diagnostic& step : first.backtrace) pieces_.push_back(step.text);
  pieces_.push_back(list_others(errors, code));

  for (std::string& piece : pieces_) piece = printable(piece);
}

std::string ErrorReport::text() const {
  return pieces_ | std::views::join | std::ranges::to<std::string>();
}

std::string ErrorReport::beginning(Screen room) const {
  std::string text = pieces_.front();
  for (const std::string& piece : pieces_ | std::views::drop(1)) {
    if (count_rows(text + piece, room.columns) > room.rows) break;
    text += piece;
  }
  return text;
}

std::filesystem::path broken_build_file(const Project& project) {
  return project.state() / "compile-error.txt";
}

void save_broken_build(const Project& project, const BrokenBuild& build) {
  write_with_folders(broken_build_file(project),
                     fmt::format("{}\n{}\n{}", build.folder, build.location, build.report));
}

std::optional<BrokenBuild> find_broken_build(const Project& project) {
  std::istringstream file(try_read_file(broken_build_file(project)).value_or(""));
  BrokenBuild build;
  std::getline(file, build.folder);
  std::getline(file, build.location);
  if (!std::getline(file, build.report, '\0')) return std::nullopt;
  return build;
}

}  // namespace octet::lab
