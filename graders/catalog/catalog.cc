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

constexpr std::string_view must_fail = "Must fail:";
constexpr std::string_view capped = "Capped:";
constexpr int first_alternative_number = 10'000;  // above the number of every mutant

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

Variant variant_of(const Entry& entry) {
  Variant variant{.name = entry.heading, .edits = entry.edits};
  for (const std::string& line : entry.text) read_text(line, variant);
  return variant;
}

std::vector<Variant> parse_catalog(std::string_view text) {
  const CatalogPage page = parse_page(text);
  std::vector<Variant> variants;
  for (const Entry& entry : page.entries) {
    try {
      if (!std::isdigit(static_cast<unsigned char>(entry.heading[0]))) {
        throw std::runtime_error("a variant's name must begin with its number");
      }
      variants.push_back(variant_of(entry));
    } catch (const std::runtime_error& problem) {
      throw std::runtime_error(fmt::format("line {}: {}", entry.line, problem.what()));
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
