#include "tools/instructor/class/submissions/gradescope_export.h"

#include "tools/shared/files/yaml_value.h"

namespace octet::classroom {

std::map<std::string, ExportedSubmission> read_gradescope_export(
    const std::filesystem::path& folder) {
  const std::filesystem::path file = folder / "submission_metadata.yml";
  if (!std::filesystem::exists(file)) return {};

  std::map<std::string, ExportedSubmission> submissions;
  constexpr std::size_t max_bytes = 200'000'000;  // it has the results of every upload
  for (const auto& [name, entry] : lab::YamlValue::load(file, max_bytes).entries()) {
    for (const lab::YamlValue& student : entry.or_empty(":submitters").list()) {
      submissions[name].students.push_back(
          {.name = student.at(":name").text(), .email = student.at(":email").text()});
      if (const auto time = entry.find(":created_at")) {
        submissions[name].time = plan::TimeZone::named("UTC")->read(time->text());
        if (!submissions[name].time) time->must_be("a date and a time");
      }
    }
  }
  return submissions;
}

}  // namespace octet::classroom
