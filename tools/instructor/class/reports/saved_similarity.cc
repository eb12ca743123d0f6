#include "tools/instructor/class/reports/saved_similarity.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "runtime/version.h"
#include "tools/instructor/class/gradebook/records_folder.h"
#include "tools/instructor/class/grading/unassigned_code.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/process/parallel.h"

namespace octet::classroom {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Match, one, other, folder, share, passage, other_passage)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SimilarGroup, members, matches)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SimilarCode, groups, not_compared, small_parts)

namespace {

constexpr const char* similarity_file = "grades/similarity.json";

std::string digest_of_class(const Class& all, const std::string& setup) {
  std::string text = fmt::format("{} {}", octet_version, setup);
  for (const GradedStudent& each : all.students)
    text += fmt::format("\n{} {} {}", each.student.name, each.student.team, each.version.id);
  return hex_digest(text);
}

std::optional<SimilarCode> saved_outcome(const ResultsFolder& results,
                                         const std::string& digest) try {
  return nlohmann::json::parse(results.read(similarity_file)).at(digest).get<SimilarCode>();
} catch (const nlohmann::json::exception&) {
  return std::nullopt;
}

}  // namespace

SimilarCode similar_code_in(Class all, const lab::Project& project,
                            const std::filesystem::path& term, const ResultsFolder& results,
                            const std::string& setup) {
  const std::string digest = digest_of_class(all, setup);
  if (std::optional<SimilarCode> saved = saved_outcome(results, digest)) return std::move(*saved);

  const RecordsFolder records(term);
  const lab::StageFolder whole_stage = project.stage(std::to_string(all.stage.number));
  std::vector<std::optional<std::string>> errors(all.students.size());
  lab::parallel_for(all.students.size(), [&](std::size_t i) {
    GradedStudent& graded = all.students[i];
    if (graded.version.id.empty()) return;
    errors[i] = run_contained([&] {
      const Attempt attempt = records.open(graded.version, whole_stage);
      if (!attempt.is_readable) throw ReadError(attempt.problem);
      graded.student.attempts.back().files = attempt.files;
    });
  });

  all.released_code = released_code(project, all.stage);
  SimilarCode similar = find_similar_code(all);

  bool is_complete = !lab::DelayedInterrupt::is_pending();
  for (std::size_t i = 0; i < errors.size(); ++i) {
    if (!errors[i]) continue;
    similar.not_compared[all.students[i].student.name] = *errors[i];
    is_complete = false;
  }
  if (is_complete) replace_json(results.path() / similarity_file, {{digest, similar}});
  return similar;
}

}  // namespace octet::classroom
