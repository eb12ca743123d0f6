#include <fmt/format.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <span>
#include <sstream>
#include <stdexcept>
#include <vector>

#include "graders/catalog/catalog.h"
#include "graders/catalog/mutant_schemata.h"
#include "runtime/read_file.h"

// write_schemata [--only=VARIANT,...] STAGE OUT CATALOG... merges the variants from the catalogs
// into a copy of the stage's reference in OUT, leaving unchanged files untouched to avoid
// recompiling them.

namespace octet::variants {
namespace {

namespace fs = std::filesystem;

Sources read_sources(const fs::path& reference) {
  Sources sources;
  for (const auto& entry : fs::recursive_directory_iterator(reference)) {
    const std::string name = entry.path().lexically_relative(reference);
    if (name.starts_with("tests/") || name.starts_with("plain/")) continue;
    if (entry.is_regular_file() && name != "README.md") {
      sources[name] = without_assertions(read_file(entry.path()));
    }
  }
  return sources;
}

void write_if_changed(const fs::path& file, const std::string& text) {
  if (fs::exists(file) && read_file(file) == text) return;
  fs::create_directories(file.parent_path());
  std::ofstream out(file);
  out << text;
  if (!out.flush()) throw std::runtime_error(fmt::format("cannot write {}", file.string()));
}

/// Returns the number of variants that could not be applied, after printing the reason for each.
int write_schemata(const fs::path& stage, const fs::path& into,
                   const std::vector<Variant>& variants) {
  Sources sources = read_sources(stage / "reference");
  std::map<std::string, std::map<int, std::string>> changed;
  int failures = 0;
  for (const Variant& variant : variants) {
    try {
      const Sources files = apply_variant(variant, sources);
      // Try the variant alone first, so that we know which one to blame if make_schema() throws.
      for (const auto& [file, text] : files) make_schema(sources[file], {{variant.number(), text}});
      for (const auto& [file, text] : files) changed[file][variant.number()] = text;
    } catch (const std::runtime_error& problem) {
      fmt::print(stderr, "{}: {}: error: {}\n", stage.filename().string(), variant.name,
                 problem.what());
      ++failures;
    }
  }

  for (const auto& [file, texts] : changed) sources[file] = make_schema(sources[file], texts);
  for (const auto& [file, text] : sources) write_if_changed(into / file, text);
  return failures;
}

/// Returns the variants whose numbers or names are in a comma-separated list, which can be empty.
std::vector<Variant> listed_in(const std::vector<Variant>& variants, const std::string& words) {
  std::vector<Variant> selected;
  std::istringstream list(words);
  for (std::string word; std::getline(list, word, ',');) {
    const auto found = std::ranges::find_if(variants, [&](const Variant& variant) {
      return word == variant.name || word == std::to_string(variant.number());
    });
    if (found == variants.end()) throw std::runtime_error("there is no variant " + word);
    selected.push_back(*found);
  }
  return selected;
}

int run(std::span<const std::string> arguments) {
  constexpr std::string_view only_option = "--only=";
  std::optional<std::string> only;
  if (!arguments.empty() && arguments[0].starts_with(only_option)) {
    only = arguments[0].substr(only_option.size());
    arguments = arguments.subspan(1);
  }
  if (arguments.size() < 3) {
    throw std::runtime_error("usage: write_schemata [--only=VARIANT,...] STAGE OUT CATALOG...");
  }

  std::vector<Variant> variants;
  for (const std::string& catalog : arguments.subspan(2)) {
    std::ranges::move(read_catalog(catalog), std::back_inserter(variants));
  }
  if (only) variants = listed_in(variants, *only);
  return write_schemata(arguments[0], arguments[1], variants) == 0 ? 0 : 1;
}

}  // namespace
}  // namespace octet::variants

int main(int argc, char** argv) {
  try {
    return octet::variants::run(std::vector<std::string>(argv + 1, argv + argc));
  } catch (const std::exception& problem) {
    fmt::print(stderr, "write_schemata: error: {}\n", problem.what());
    return 2;
  }
}
