#include "tools/instructor/class/grading/results_folder.h"

#include <fmt/format.h>

#include "runtime/keys/digest.h"
#include "runtime/read_file.h"
#include "runtime/storage/replace_file.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/shared/console/errors.h"

namespace octet::classroom {

namespace fs = std::filesystem;

constexpr std::size_t digest_bytes = 20;

/// Upper bounds have files of their own, so that one student's can't replace another's results.
constexpr const char* bound_extension = ".bound.json";

bool has_results(const fs::path& folder) {
  std::error_code ignored;  // a student's folder can be unreadable or contain a symlink loop
  const auto has = [&](const char* name) { return fs::exists(folder / name, ignored); };
  return (has("grades") && has("students")) || has("reasons.csv");
}

void write_private(const fs::path& file, const std::string& text) {
  if (try_read_file(file) != text) replace_file(file, text, private_file);
}

void replace_json(const fs::path& file, const nlohmann::json& json) {
  const std::string text = json.dump(/*indent=*/1, ' ', /*ensure_ascii=*/false,
                                     nlohmann::json::error_handler_t::replace);
  write_private(file, text + '\n');
}

std::string hex_digest(const std::string& text) {
  std::string digits;
  for (const char byte : digest_of_text(text).bytes.substr(0, digest_bytes)) {
    digits += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  }
  return digits;
}

std::optional<AttemptResults> load_results(const fs::path& file, int safety_cap) {
  std::optional<AttemptResults> grade = lab::read_grade<AttemptResults>(file);
  if (grade) grade->safety_cap = safety_cap;
  return grade;
}

ResultsFolder::ResultsFolder(fs::path folder, lab::StageFolder stage, bool is_sealed,
                             std::string version)
    : folder_(std::move(folder)),
      stage_(std::move(stage)),
      kind_(fmt::format("stage{}{}", stage_.number, is_sealed ? "-sealed" : "")),
      version_(std::move(version)) {
  std::error_code problem;
  const bool is_foreign = fs::exists(folder_, problem) &&
                          !fs::exists(folder_ / "grades", problem) &&
                          !fs::is_empty(folder_, problem);
  if (is_foreign) {
    throw lab::Failure(
        fmt::format("{} contains unrelated files; choose a new folder", folder_.string()));
  }

  fs::create_directories(folder_ / "grades", problem);
  if (!problem) fs::create_directories(folder_ / "students", problem);
  if (problem) {
    throw lab::Failure(fmt::format("cannot write to {}: {}", folder_.string(), problem.message()));
  }

  for (const fs::directory_entry& grade : fs::directory_iterator(folder_ / "grades")) {
    const std::string name = grade.path().filename();
    if (!name.starts_with("stage") || name.starts_with(fmt::format("stage{}-", stage_.number)))
      continue;
    throw lab::Failure(fmt::format("{} contains results for another stage; choose a new folder",
                                   folder_.string()));
  }
}

std::optional<AttemptResults> ResultsFolder::find(const Attempt& attempt,
                                                  const GradingOptions& options) const {
  const auto load = [&](const fs::path& name) {
    return load_results(folder_ / name, options.safety_cap);
  };
  fs::path name = name_of(attempt, options);

  if (std::optional<AttemptResults> grade = load(name)) {
    const bool has_fresh = !grade->problem.empty() || std::ssize(grade->fresh) >= options.fresh;
    if (has_fresh) return grade;
  }

  if (!options.rival) return std::nullopt;
  std::optional<AttemptResults> bound = load(name.replace_extension(bound_extension));
  return bound && bound->total() <= options.rival->total ? bound : std::nullopt;
}

void ResultsFolder::save(const Attempt& attempt, const GradingOptions& options,
                         const AttemptResults& grade) const {
  fs::path name = name_of(attempt, options);
  if (grade.is_upper_bound) name.replace_extension(bound_extension);
  replace_json(folder_ / name, grade);
}

std::string ResultsFolder::read(const fs::path& name) const {
  return try_read_file(folder_ / name).value_or("");
}

std::string ResultsFolder::name_of(const Attempt& attempt, const GradingOptions& options) const {
  const bool is_feedback = !options.tests.empty();
  std::string all = is_feedback ? "feedback" : version_;

  // Feedback has to keep its name across updates, so only a grade's name omits irrelevant files.
  const lab::SolutionFiles files =
      is_feedback ? attempt.files : relevant_files(attempt.files, stage_);
  for (const auto& [file, text] : files) {
    if (is_feedback && !attempt.own.contains(file)) continue;
    all += fmt::format("{} {}\n{}", file, text.size(), text);
  }
  for (const std::string& file : attempt.replaced) {
    if (files.contains(file)) all += file;
  }
  return fmt::format("grades/{}-seed{}-{}.json", kind_, options.seed, hex_digest(all));
}

}  // namespace octet::classroom
