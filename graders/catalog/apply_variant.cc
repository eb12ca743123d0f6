// Applies a variant's diff to the sources of a solution.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <stdexcept>

#include "graders/catalog/catalog.h"
#include "graders/catalog/code_lines.h"

namespace octet::variants {
namespace {

using Kind = EditLine::Kind;

Lines lines_without_assertions(std::string_view source) {
  Lines lines = split(source, '\n');
  bool continues = false;
  for (std::string& line : lines) {
    if (!continues && !trim(line).starts_with("OCTET_CHECK(")) continue;
    continues = !code_of(line).ends_with(");");
    line.clear();
  }
  return lines;
}

/// Whether a source line matches, given that the source is indented `shift` more than the diff.
bool line_matches(const EditLine& expected, const std::string& line, std::ptrdiff_t shift) {
  if (code_of(line) != expected.text) return false;
  return expected.text[0] != '}' || indentation_of(line) == expected.indentation + shift;
}

/// Matches the edit's lines from index `from` against `file` starting at line `at`, skipping lines
/// without code. Returns the file position of each edit line, or nullopt if they don't match.
std::optional<std::vector<std::size_t>> match_at(const Lines& file, std::size_t at,
                                                 const Edit& edit, std::size_t from,
                                                 std::ptrdiff_t shift) {
  std::vector<std::size_t> positions;
  for (std::size_t i = from; i < edit.size(); ++i) {
    if (edit[i].kind == Kind::skip || edit[i].kind == Kind::cut) {
      positions.push_back(at);
      // "..." skips to the first position in the same function or class where the rest matches.
      for (; at < file.size(); ++at) {
        if (auto rest = match_at(file, at, edit, i + 1, shift)) {
          positions.insert(positions.end(), rest->begin(), rest->end());
          return positions;
        }
        if (file[at] == "}" || file[at] == "};") return {};
      }
      return {};
    }

    if (edit[i].kind != Kind::add) {
      while (at < file.size() && code_of(file[at]).empty()) ++at;
      if (at >= file.size() || !line_matches(edit[i], file[at], shift)) return {};
    }

    positions.push_back(at);
    if (edit[i].kind != Kind::add) ++at;
  }
  return positions;
}

/// Whether an edit just adds #include lines, which we prepend to every changed file.
bool only_includes(const Edit& edit) {
  return std::ranges::all_of(edit, [](const EditLine& line) {
    return line.kind == Kind::add && trim(line.text).starts_with("#include");
  });
}

struct Match {
  std::string file;
  std::vector<std::size_t> lines;
  std::ptrdiff_t shift = 0;  // source indentation minus diff indentation
};

Match find_match(const Edit& edit, const std::map<std::string, Lines>& files,
                 const std::string& part) {
  const auto first = std::ranges::find_if(
      edit, [](const EditLine& line) { return line.kind != Kind::add && !line.text.empty(); });
  if (first == edit.end()) throw std::runtime_error("an addition needs a line before or after it");

  std::vector<Match> found;
  for (const auto& [name, lines] : files) {
    for (std::size_t at = 0; at < lines.size(); ++at) {
      if (code_of(lines[at]).empty()) continue;  // avoids finding the same match twice
      const std::ptrdiff_t shift = indentation_of(lines[at]) - first->indentation;
      if (auto positions = match_at(lines, at, edit, 0, shift))
        found.push_back({name, std::move(*positions), shift});
    }
  }

  // A match in the variant's own part takes precedence over matches elsewhere.
  const auto is_foreign = [&](const Match& match) { return !match.file.starts_with(part + '/'); };
  if (!std::ranges::all_of(found, is_foreign)) std::erase_if(found, is_foreign);

  if (found.size() == 1) return found.front();
  throw std::runtime_error(fmt::format("{} in the reference matches the edit at \"{}\"",
                                       found.empty() ? "no place" : "more than one place",
                                       first->text));
}

/// Accumulates the removals and insertions for one file.
struct Changes {
  std::set<std::size_t> removed;
  std::map<std::size_t, Lines> added;  // before the line with this index

  void add(const Edit& edit, const Lines& file, const Match& match) {
    std::ptrdiff_t shift = match.shift;
    for (std::size_t i = 0; i < edit.size(); ++i) {
      if (edit[i].kind == Kind::remove) removed.insert(match.lines[i]);
      if (edit[i].kind == Kind::cut && i + 1 < edit.size()) {
        for (auto at = match.lines[i]; at < match.lines[i + 1]; ++at) removed.insert(at);
      } else if (edit[i].kind == Kind::add) {
        const auto indent = std::max<std::ptrdiff_t>(0, indentation_of(edit[i].text) + 1 + shift);
        added[match.lines[i]].push_back(std::string(indent, ' ').append(trim(edit[i].text)));
      } else if (!edit[i].text.empty()) {
        shift = indentation_of(file[match.lines[i]]) - edit[i].indentation;
      }
    }
  }

  void remove_comments_above(const Lines& file) {
    for (std::size_t at = file.size(); at-- > 1;) {
      if (removed.contains(at) && trim(file[at - 1]).starts_with("//")) removed.insert(at - 1);
    }
  }

  Lines applied_to(const Lines& file) const {
    Lines result;
    for (std::size_t i = 0; i <= file.size(); ++i) {
      if (const auto lines = added.find(i); lines != added.end()) {
        result.insert(result.end(), lines->second.begin(), lines->second.end());
      }
      if (i < file.size() && !removed.contains(i)) result.push_back(file[i]);
    }
    return result;
  }
};

}  // namespace

std::string without_assertions(std::string_view source) {
  return fmt::to_string(fmt::join(lines_without_assertions(source), "\n"));
}

Sources apply_variant(const Variant& variant, const Sources& sources, EditOptions options) {
  std::map<std::string, Lines> files;
  for (const auto& [name, text] : sources) {
    files[name] = options.keeps_assertions ? split(text, '\n') : lines_without_assertions(text);
  }

  std::string includes;
  std::map<std::string, Changes> changes;
  for (const Edit& edit : variant.edits) {
    if (only_includes(edit)) {
      for (const EditLine& line : edit) includes += line.text + '\n';
    } else {
      const Match match = find_match(edit, files, variant.part);
      changes[match.file].add(edit, files[match.file], match);
    }
  }

  Sources result;
  for (auto& [file, changed] : changes) {
    if (options.removes_comments) changed.remove_comments_above(files[file]);
    result[file] = fmt::format("{}{}", includes, fmt::join(changed.applied_to(files[file]), "\n"));
  }
  return result;
}

}  // namespace octet::variants
