#include "graders/catalog/catalog.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <fstream>
#include <iterator>
#include <regex>
#include <stdexcept>

#include "graders/catalog/code_lines.h"

namespace octet::variants {
namespace {

namespace fs = std::filesystem;

using Kind = EditLine::Kind;

constexpr std::string_view heading = "## ";
constexpr std::string_view must_fail = "Must fail:";
constexpr std::string_view capped = "Capped:";
constexpr int first_alternative_number = 10'000;  // above the number of every mutant

EditLine parse_edit_line(const std::string& line) {
  if (line == "...") return {Kind::skip, {}};
  if (line == "-...") return {Kind::cut, {}};
  const std::string text(code_of(line.empty() ? line : line.substr(1)));
  if (line.empty() || line[0] == ' ') return {Kind::keep, text, indentation_of(line)};
  if (line[0] == '-') return {Kind::remove, text, indentation_of(line.substr(1)) + 1};
  if (line[0] == '+') return {Kind::add, line.substr(1)};

  throw std::runtime_error("each line of a diff must begin with a space, '-', '+' or \"...\"");
}

/// Parses one line inside a fenced diff block.
void read_diff(const std::string& line, Variant& variant) {
  if (line == "@@") {
    variant.edits.emplace_back();
  } else {
    EditLine parsed = parse_edit_line(line);
    const bool is_blank =
        (parsed.kind == Kind::keep || parsed.kind == Kind::remove) && parsed.text.empty();
    if (!is_blank) variant.edits.back().push_back(std::move(parsed));
  }
}

/// Parses one line of a variant's description or claims.
void read_text(std::string_view line, Variant& variant) {
  if (line.starts_with(must_fail)) {
    for (const std::string& name : split(line.substr(must_fail.size()), ',')) {
      variant.must_fail.emplace_back(trim(name));
    }
  } else if (line.starts_with(capped)) {
    const std::string_view answer = trim(line.substr(capped.size()));
    if (answer != "yes" && answer != "no") throw std::runtime_error("Capped must be yes or no");
    variant.is_capped = answer == "yes";
  } else if (!line.empty()) {
    if (!variant.description.empty()) variant.description += ' ';
    variant.description += line;
  }
}

}  // namespace

std::vector<std::string> Variant::rules() const {
  static const std::regex citation(R"(\b(\d[a-z]\.|L)(\d\d?)(?: to \1(\d\d?))?\b)");

  std::vector<std::string> cited;
  for (std::sregex_iterator at(description.begin(), description.end(), citation), end; at != end;
       ++at) {
    const int first = std::stoi(at->str(2));
    const int last = at->length(3) > 0 ? std::stoi(at->str(3)) : first;
    for (int rule = first; rule <= last; ++rule) cited.push_back(at->str(1) + std::to_string(rule));
  }
  return cited;
}

int Variant::number() const {
  return std::stoi(name) + (is_alternative ? first_alternative_number : 0);
}

std::vector<Variant> parse_catalog(std::string_view text) {
  std::vector<Variant> variants;
  bool in_diff = false;
  int number = 0;
  for (const std::string& line : split(text, '\n')) {
    ++number;
    try {
      if (in_diff) {
        in_diff = line != "```";
        if (in_diff) read_diff(line, variants.back());
      } else if (line.starts_with(heading)) {
        variants.push_back({.name = std::string(trim(line.substr(heading.size())))});
        if (!std::isdigit(static_cast<unsigned char>(variants.back().name[0]))) {
          throw std::runtime_error("a variant's name must begin with its number");
        }
      } else if (variants.empty()) {
        continue;  // skip the introduction
      } else if (line == "```diff") {
        in_diff = true;
        variants.back().edits.emplace_back();
      } else {
        read_text(trim(line), variants.back());
      }
    } catch (const std::exception& problem) {
      throw std::runtime_error(fmt::format("line {}: {}", number, problem.what()));
    }
  }
  return variants;
}

std::vector<Variant> read_catalog(const fs::path& file) {
  std::ifstream in(file);
  const std::string text{std::istreambuf_iterator<char>(in), {}};

  try {
    std::vector<Variant> variants = parse_catalog(text);
    for (Variant& variant : variants) {
      variant.is_alternative = file.filename() == "alternatives.md";
      if (variant.is_alternative || file.filename() == "mutants.md") {
        variant.part = file.parent_path().filename();
      }
    }
    return variants;
  } catch (const std::runtime_error& problem) {
    throw std::runtime_error(fmt::format("{}/{}: {}", file.parent_path().filename().string(),
                                         file.filename().string(), problem.what()));
  }
}

std::vector<Variant> read_catalogs(const fs::path& grader) {
  std::vector<Variant> all;
  for (const fs::path& part : fs::directory_iterator(grader)) {
    for (const fs::path& file : {part / "mutants.md", part / "alternatives.md"}) {
      if (fs::exists(file)) std::ranges::move(read_catalog(file), std::back_inserter(all));
    }
  }
  std::ranges::sort(all, {}, &Variant::number);
  return all;
}

}  // namespace octet::variants
