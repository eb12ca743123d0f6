#include "tools/instructor/class/grading/results_folder.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <fstream>

#include "runtime/keys/digest.h"
#include "runtime/read_file.h"
#include "tools/shared/system/errors.h"

namespace octet::classroom {

namespace fs = std::filesystem;

constexpr std::size_t digest_bytes = 20;

bool has_results(const fs::path& folder) {
  std::error_code ignored;  // a student's folder can be unreadable or contain a symlink loop
  const auto has = [&](const char* name) { return fs::exists(folder / name, ignored); };
  return (has("grades") && has("students")) || has("reasons.csv");
}

void replace_file(const fs::path& file, const std::string& text) {
  const fs::path partial = fmt::format("{}.partial-{}", file.string(), getpid());
  errno = 0;
  std::ofstream out(partial, std::ios::binary);
  out << text;
  out.close();

  std::error_code problem;
  if (out) {
    fs::rename(partial, file, problem);
  } else {
    problem.assign(errno != 0 ? errno : EIO, std::generic_category());
  }
  if (!problem) return;

  std::error_code ignored;
  fs::remove(partial, ignored);
  throw lab::Failure(fmt::format("cannot write {}: {}", file.string(), problem.message()));
}

void replace_json(const fs::path& file, const nlohmann::json& json) {
  const std::string text = json.dump(/*indent=*/1, ' ', /*ensure_ascii=*/false,
                                     nlohmann::json::error_handler_t::replace);
  replace_file(file, text + '\n');
}

std::string hex_digest(const std::string& text) {
  std::string digits;
  for (const char byte : digest_of_text(text).bytes.substr(0, digest_bytes)) {
    digits += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  }
  return digits;
}

ResultsFolder::ResultsFolder(fs::path folder, int stage, bool is_sealed, std::string version)
    : folder_(std::move(folder)),
      kind_(fmt::format("stage{}{}", stage, is_sealed ? "-sealed" : "")),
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
    if (!name.starts_with("stage") || name.starts_with(fmt::format("stage{}-", stage))) continue;
    throw lab::Failure(fmt::format("{} contains results for another stage; choose a new folder",
                                   folder_.string()));
  }
}

std::optional<AttemptResults> ResultsFolder::find(const Attempt& attempt,
                                                  const GradingOptions& options) const {
  auto grade = lab::read_grade<AttemptResults>(folder_ / name_of(attempt, options));
  const bool has_fresh =
      grade && (!grade->problem.empty() || std::ssize(grade->fresh) >= options.fresh);
  return has_fresh ? grade : std::nullopt;
}

void ResultsFolder::save(const Attempt& attempt, const GradingOptions& options,
                         const AttemptResults& grade) const {
  replace_json(folder_ / name_of(attempt, options), grade);
}

std::string ResultsFolder::read(const fs::path& name) const {
  return try_read_file(folder_ / name).value_or("");
}

std::string ResultsFolder::name_of(const Attempt& attempt, const GradingOptions& options) const {
  const bool is_feedback = !options.tests.empty();
  std::string all = is_feedback ? "feedback" : version_;
  for (const auto& [file, text] : attempt.files) {
    if (is_feedback && !attempt.own.contains(file)) continue;
    all += fmt::format("{} {}\n{}", file, text.size(), text);
  }
  for (const std::string& file : attempt.replaced) all += file;
  return fmt::format("grades/{}-seed{}-{}.json", kind_, options.seed, hex_digest(all));
}

}  // namespace octet::classroom
