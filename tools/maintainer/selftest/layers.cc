#include "tools/maintainer/selftest/layers.h"

#include <fnmatch.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

namespace octet::selftest {
namespace {

/// The layers of one folder, from the bottom up. A layer can import itself and the earlier rows,
/// but not its neighbors in the same row. Each is a shell pattern in which `*` also matches
/// slashes, and a file belongs to the last one that matches.
struct FolderLayers {
  std::string folder;
  std::vector<std::vector<const char*>> rows;
};

const std::vector<FolderLayers>& layer_table() {
  static const std::vector<FolderLayers> table = {
      {"",
       {{"runtime/*"},
        {"checker/*", "cmake/*"},  // the precompiled headers include the runtime
        {"viewer/*"},
        {"testing/*"},
        {"stage*", "graders/harness/*", "library/*"},  // so nothing that we install needs a grader
        {"graders/catalog/*"},
        {"stage*/apps/*", "graders/stage*"},
        {"stage*/?(my-)tests/*", "template/*"},
        {"bench/*"},
        {"tools/*"}}},
      {"graders/harness/",
       {{"kernel/*", "source/*"},
        {"@(sandbox/*|text.*)", "stubs/*"},
        {"!(*/*|text.*)"},
        {"results/*"},
        {"net/*"},
        {"sealed/*"},
        {"runner/*"},
        {"nemesis/*"},
        {"world/*"},
        {"processes/*"},
        {"*tests/*"}}},
      {"tools/", {{"shared/*"}, {"student/*"}, {"instructor/*"}, {"maintainer/*"}, {"tests/*"}}},
      {"tools/shared/",
       {{"console/*", "jail/*"},
        {"process/*"},
        {"files/*"},
        {"project/*"},
        {"submission/*"},
        {"building/*", "replay/*"},
        {"grading/*"},
        {"lessons/*"}}}};
  return table;
}

struct Layer {
  std::size_t row = 0;
  const char* pattern = nullptr;
};

std::optional<Layer> layer_of(const std::string& file, const FolderLayers& layers) {
  const std::string name = file.substr(layers.folder.size());
  std::optional<Layer> layer;
  for (std::size_t row = 0; row < layers.rows.size(); ++row) {
    for (const char* const pattern : layers.rows[row]) {
      if (fnmatch(pattern, name.c_str(), FNM_EXTMATCH) == 0) layer = Layer{row, pattern};
    }
  }
  return layer;
}

bool violates(const FolderLayers& layers, const std::string& file, const std::string& imported) {
  if (!file.starts_with(layers.folder) || !imported.starts_with(layers.folder)) return false;

  const std::optional<Layer> from = layer_of(file, layers);
  const std::optional<Layer> to = layer_of(imported, layers);
  if (!from || !to) return true;  // a new folder needs a place in the table
  return from->pattern != to->pattern && from->row <= to->row;
}

/// Returns the digit of the stage or grader folder that contains `file`.
std::optional<char> stage_digit(const std::string& file) {
  for (const std::string prefix : {"stage", "graders/stage"}) {
    if (file.starts_with(prefix)) return file[prefix.size()];
  }
  return std::nullopt;
}

}  // namespace

bool violates_layering(const std::string& file, const std::string& imported) {
  const std::optional<char> stage = stage_digit(file);
  if (stage && stage_digit(imported) > stage) return true;

  return std::ranges::any_of(
      layer_table(), [&](const FolderLayers& layers) { return violates(layers, file, imported); });
}

}  // namespace octet::selftest
