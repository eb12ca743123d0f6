#include "tools/student/hints/mistakes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "graders/catalog/catalog.h"
#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/student/hints/offer.h"

namespace octet::hints {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Mistake, sentence, must_fail, symptoms, rules)

std::vector<Mistake> read_mistakes(const std::filesystem::path& stage) {
  const std::filesystem::path released = stage / released_file;
  try {
    if (exists(released)) return nlohmann::json::parse(read_file(released));
  } catch (const nlohmann::json::exception&) {
    throw lab::Failure(
        fmt::format("{} is damaged; recover it with git restore", released.string()));
  }

  RecordedSymptoms recorded = read_symptoms(stage);
  std::vector<Mistake> mistakes;
  for (const variants::Variant& variant : variants::read_catalogs(lab::grader_of(stage))) {
    if (variant.is_alternative) continue;
    mistakes.push_back({variant.description,
                        {variant.must_fail.begin(), variant.must_fail.end()},
                        recorded[variant.number()],
                        variant.rules()});
  }
  return mistakes;
}

void release_mistakes(std::vector<Mistake> mistakes, const std::set<std::string>& tests,
                      const std::filesystem::path& stage) {
  std::vector<std::string> lines;
  for (Mistake& mistake : mistakes) {
    std::erase_if(mistake.must_fail, [&](const auto& test) { return !tests.contains(test); });
    std::erase_if(mistake.symptoms, [&](const auto& each) { return !tests.contains(each.first); });
    if (!mistake.must_fail.empty()) lines.push_back(nlohmann::json(mistake).dump());
  }
  lab::write_file(stage / released_file, fmt::format("[\n{}\n]\n", fmt::join(lines, ",\n")));
}

}  // namespace octet::hints
