#include "tools/student/hints/mistakes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "graders/catalog/catalog.h"
#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/parse_json.h"
#include "tools/student/hints/offer.h"

namespace octet::hints {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Mistake, sentence, must_fail, symptoms, rules)

namespace {

std::vector<Mistake> read_released_mistakes(const std::filesystem::path& file) try {
  return lab::parse_json(read_file(file));
} catch (const nlohmann::json::exception&) {
  throw lab::Failure(fmt::format("{} is damaged; recover it with git restore", file.string()));
}

/// `is_wanted` can't go by the rules, which we find only afterward because that is slow.
std::vector<Mistake> read_wanted_mistakes(const std::filesystem::path& stage,
                                          const std::function<bool(const Mistake&)>& is_wanted) {
  if (exists(stage / released_file)) {
    std::vector<Mistake> mistakes = read_released_mistakes(stage / released_file);
    std::erase_if(mistakes, std::not_fn(is_wanted));
    return mistakes;
  }

  RecordedSymptoms recorded = read_symptoms(stage);
  std::vector<Mistake> mistakes;
  for (const variants::Variant& variant : variants::read_catalogs(lab::grader_of(stage))) {
    if (variant.is_alternative) continue;
    Mistake mistake{.sentence = variant.description,
                    .must_fail = {variant.must_fail.begin(), variant.must_fail.end()},
                    .symptoms = std::move(recorded[variant.number()])};
    if (!is_wanted(mistake)) continue;

    mistake.rules = variant.rules();
    mistakes.push_back(std::move(mistake));
  }
  return mistakes;
}

}  // namespace

bool Mistake::fails(const std::string& test) const {
  const auto recorded = symptoms.find(test);
  return must_fail.contains(test) || (recorded != symptoms.end() && recorded->second);
}

std::vector<Mistake> read_mistakes(const std::filesystem::path& stage) {
  return read_wanted_mistakes(stage, [](const Mistake&) { return true; });
}

std::vector<Mistake> read_mistakes(const std::filesystem::path& stage,
                                   const std::vector<std::string>& tests) {
  return read_wanted_mistakes(stage, [&](const Mistake& mistake) {
    return std::ranges::any_of(tests, [&](const auto& test) { return mistake.fails(test); });
  });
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
