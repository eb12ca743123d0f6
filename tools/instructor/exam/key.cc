#include "tools/instructor/exam/key.h"

#include <fmt/format.h>

#include <limits>
#include <nlohmann/json.hpp>

#include "runtime/storage/replace_file.h"
#include "tools/shared/files/yaml_value.h"

namespace octet::exam {
namespace {

/// Version 1 has no version field, and its digests are optional.
constexpr int current_version = 2;

/// The other top-level keys are students, whose names can't start with a dot.
constexpr auto version_field = ".version";

void check_version(const lab::YamlValue& key) {
  const std::optional<lab::YamlValue> field = key.find(version_field);
  const int version = field ? field->number(std::numeric_limits<int>::max()) : 1;
  if (version <= current_version) return;

  field->fail(fmt::format("this key has format {}, but we can only read up to {}; update Octet",
                          version, current_version));
}

DealtBug read_bug(const std::string& folder, const lab::YamlValue& bug) {
  const auto fields = bug.entries({"part", "mutant", "dealt", "incident"});
  const auto text_or_empty = [&](const char* name) {
    return fields.contains(name) ? fields.at(name).text() : "";
  };
  return {.folder = folder,
          .part = bug.at("part").text(),
          .mutant = text_or_empty("mutant"),
          .dealt = text_or_empty("dealt"),
          .incident = text_or_empty("incident")};
}

}  // namespace

std::vector<Hand> read_key(const std::filesystem::path& file) {
  constexpr std::size_t max_bytes = 20'000'000;  // a student takes about 350
  const lab::YamlValue key = lab::YamlValue::load(file, max_bytes);
  check_version(key);

  std::vector<Hand> hands;
  for (const auto& [student, bugs] : key.entries()) {
    if (student == version_field) continue;
    if (student.empty() || student.starts_with('.') || student.contains('/'))
      bugs.fail("a student's name cannot be empty, start with a dot or have a slash");

    Hand& hand = hands.emplace_back(Hand{.student = student, .where = bugs.where()});
    for (const auto& [folder, bug] : bugs.entries()) hand.bugs.push_back(read_bug(folder, bug));
  }

  if (hands.empty()) key.fail("this key has no students");
  return hands;
}

void write_key(const std::filesystem::path& file, const std::vector<Hand>& hands) {
  std::string text = fmt::format("{}: {}\n", version_field, current_version);
  for (const Hand& hand : hands) {
    text += nlohmann::json(hand.student).dump() + ":\n";
    for (const DealtBug& bug : hand.bugs) {
      text += fmt::format("  {}: {{part: {}, mutant: {}, dealt: {}, incident: {}}}\n", bug.folder,
                          bug.part, bug.mutant, bug.dealt, bug.incident);
    }
  }
  replace_file(file, text, private_file);
}

}  // namespace octet::exam
