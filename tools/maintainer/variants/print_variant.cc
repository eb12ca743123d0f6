// print_variant CATALOG NAME FOLDER applies the diff of one entry to the files in FOLDER, and
// prints the changed files as a JSON object. Unlike a mutant, the result keeps its assertions.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "graders/catalog/catalog.h"
#include "runtime/read_file.h"

namespace octet::variants {
namespace {

namespace fs = std::filesystem;

Sources changed_files(const fs::path& catalog, const std::string& name, const fs::path& folder) {
  const CatalogPage page = parse_page(read_file(catalog));
  const auto entry = std::ranges::find(page.entries, name, &Entry::heading);
  if (entry == page.entries.end()) throw std::runtime_error("there is no entry " + name);

  Sources sources;
  for (const fs::path& file : fs::directory_iterator(folder)) {
    sources[file.filename()] = read_file(file);
  }
  return apply_variant(variant_of(*entry), sources, {.keeps_assertions = true});
}

}  // namespace
}  // namespace octet::variants

int main(int argc, char** argv) try {
  if (argc != 4) throw std::runtime_error("usage: print_variant CATALOG NAME FOLDER");
  const nlohmann::json files = octet::variants::changed_files(argv[1], argv[2], argv[3]);
  fmt::print("{}\n", files.dump());
  return 0;
} catch (const std::exception& problem) {
  fmt::print(stderr, "print_variant: error: {}\n", problem.what());
  return 2;
}
