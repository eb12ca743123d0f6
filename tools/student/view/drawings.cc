#include "tools/student/view/drawings.h"

#include <nlohmann/json.hpp>

#include "tools/shared/files/yaml_value.h"
#include "tools/shared/replay/origin.h"

namespace octet::lab {
namespace {

/// We validate the JSON as YAML, because that parser reports line numbers.
void check_declaration(const YamlValue& file) {
  static const std::map<std::string, std::vector<std::string>> keys = {
      {"log", {"as", "title", "term", "text", "index", "first", "committed", "base"}},
      {"members", {"as", "title", "status", "majority", "encoded_in", "in_puzzles"}},
      {"ring", {"as", "title", "size"}},
      {"queue", {"as", "title"}},
      {"vector", {"as", "title"}}};

  file.entries({"names", "fields"});
  for (const auto& [name, field] : file.or_empty("fields").entries()) {
    const auto kind = keys.find(field.at("as").text());
    if (kind == keys.end()) field.fail("\"as\" must be log, members, ring, queue or vector");
    field.entries(kind->second);
  }
}

}  // namespace

Drawings read_drawings(const std::filesystem::path& folder) {
  const std::filesystem::path file = folder / "drawings.json";
  if (!exists(file)) return {};
  try {
    auto json = nlohmann::ordered_json::parse(read_file(file));
    check_declaration(YamlValue::load(file));

    Drawings drawings;
    for (const auto& [name, field] : json["fields"].items()) {
      if (drawings.log || field.at("as") != "log") continue;
      drawings.log = {name, field.value("term", ""), field.value("first", ""),
                      field.value("committed", "")};
    }
    return drawings;
  } catch (const nlohmann::json::exception& error) {
    const std::string what = error.what();  // "[exception id] message"
    throw Failure(file.string() + ":" + what.substr(what.find(']') + 1));
  }
}

std::filesystem::path lesson_of(const Project& project, const trace::Trace& run) {
  const std::optional<RunOrigin> origin = origin_of(project, run);
  if (!origin) return {};
  return origin->stage.folder / (origin->part ? origin->part->lesson() : my_tests_folder);
}

}  // namespace octet::lab
