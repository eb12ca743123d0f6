#include "tools/instructor/class/reports/similarity.h"

#include <fmt/format.h>

#include <algorithm>

#include "runtime/temporary_folder.h"
#include "tools/instructor/class/reports/kgrams.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/shared/files/files.h"
#include "tools/shared/jail/jail.h"
#include "tools/shared/process/parallel.h"
#include "tools/shared/process/subprocess.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

// We calibrated these thresholds on 17 solutions that models wrote, which shared up to 56% of a
// small part (but under 300 tokens), up to 21% of a large one, and passages of about 100 tokens.
constexpr std::size_t min_tokens = 200;  // shorter code can be identical by chance
constexpr std::size_t small_part = 900;  // in tokens
constexpr std::size_t long_passage = 200;
constexpr double nearly_all = 0.85;

/// Whether an overlap with code of `size` tokens is too large to be a coincidence.
bool is_suspicious(const Kgrams::Overlap& overlap, std::size_t size) {
  return 2 * overlap.tokens >= std::max(size, small_part) || overlap.longest >= long_passage ||
         static_cast<double>(overlap.tokens) >= nearly_all * static_cast<double>(size);
}

/// Preprocesses the sources in `folder`, treating any header outside `files` as empty. Returns ""
/// if the preprocessor fails.
std::string preprocessed(const lab::SolutionFiles& files, const std::string& folder) {
  // We work in a subfolder, because the jail might also open the parent of its working folder.
  const TemporaryFolder parent;
  const fs::path root = parent.path() / "solution";
  std::string unit;
  for (const auto& [name, text] : files) {
    lab::write_with_folders(root / name, text);
    if (name.starts_with(folder + "/") && (name.ends_with(".cc") || name.ends_with(".h")))
      unit += fmt::format("#include \"{}\"\n", name);
  }
  if (unit.empty()) return {};
  lab::write_file(root / "@unit.cc", unit);

  // The first pass lists the headers, so that empty files can stand in for the missing ones.
  const char* const script = R"sh(
      exec 2>@errors
      preprocess() { "$0" -std=c++23 -w -nostdinc -I. ./@unit.cc "$@"; }

      headers=$(preprocess -M -MG)
      mkdir -p $(dirname $headers)
      touch $headers
      preprocess -E -P)sh";
  const lab::Captured ran = lab::capture(
      jail::jailed({"sh", "-c", script, OCTET_COMPILER}, {.writable = {root},
                                                          .folder = root,
                                                          .processes = true,
                                                          .max_output_mb = 4,
                                                          .best_effort = !jail::weakness().empty(),
                                                          .quiet = true}));
  return ran.status == 0 ? ran.output : "";
}

struct Solution {
  std::string author;
  std::map<std::string, Kgrams> folders = {};
  Kgrams everything = {};  // includes the raw files, in case they fool the preprocessor
  std::optional<std::string> error = {};  // why we could not index the files
};

Solution indexed(const std::string& author, const lab::SolutionFiles& files,
                 const lab::StageFolder& stage, const Kgrams& given) {
  Solution solution{author};
  for (const lab::Part& part : stage.parts) {
    solution.folders.try_emplace(part.folder);
    for (const std::string& folder : part.links) solution.folders.try_emplace(folder);
  }

  for (auto& [folder, kgrams] : solution.folders) {
    const std::string code = preprocessed(files, folder);
    kgrams.add(code, given);
    solution.everything.add(code, given);
  }
  for (const auto& [name, text] : files) solution.everything.add(text, given);
  return solution;
}

/// Returns the strongest match between two solutions. We search for each in the other, so that
/// padding a copy with extra code doesn't hide it.
Match best_match(const Solution& one, const Solution& other) {
  Match best{.one = one.author, .other = other.author};
  for (const auto& [needle, haystack] : {std::pair(&one, &other), {&other, &one}}) {
    for (const auto& [folder, code] : needle->folders) {
      if (code.size() < min_tokens) continue;
      const Kgrams::Overlap overlap = code.overlap_with(haystack->everything);
      const double share = static_cast<double>(overlap.tokens) / static_cast<double>(code.size());
      if (!is_suspicious(overlap, code.size()) || share <= best.share) continue;

      best.folder = folder;
      best.share = share;
      best.passage = code.excerpt(overlap.begin, overlap.longest);
      best.other_passage = haystack->everything.excerpt(overlap.other_begin, overlap.longest);
      if (needle != &one) std::swap(best.passage, best.other_passage);
    }
  }
  return best;
}

/// Groups the students who are connected by matches. Each group keeps only the strongest matches
/// needed to connect it, which form a maximum spanning tree (Kruskal's algorithm).
std::vector<SimilarGroup> groups_of(std::vector<Match> matches, const std::vector<Solution>& all) {
  std::ranges::stable_sort(matches, std::greater(), [](const Match& match) {
    return std::pair(match.other.empty(), match.share);
  });

  std::vector<SimilarGroup> groups;
  for (const Solution& solution : all) groups.push_back({{solution.author}});
  const auto group_of = [&](const std::string& name) {
    return std::ranges::find_if(groups, [&](auto& group) { return group.members.contains(name); });
  };

  for (const Match& match : matches) {
    const auto from = group_of(match.one), into = group_of(match.other);
    if (from == into) continue;
    into->members.merge(from->members);
    std::ranges::move(from->matches, std::back_inserter(into->matches));
    into->matches.push_back(match);
    groups.erase(from);
  }

  std::erase_if(groups, [](const SimilarGroup& group) { return group.matches.empty(); });
  return groups;
}

/// Explains which of a student's code earned points without being compared.
std::string gaps_in(const Solution& solution, const GradedStudent& student, const Class& all) {
  if (solution.error) return *solution.error;
  std::string gaps;
  for (const lab::Part& part : all.stage.parts) {
    if (student.score_of(part) == 0 || !part.extends.empty()) continue;
    if (solution.folders.at(part.folder).size() >= min_tokens) continue;
    gaps += part.folder + "/ has too little code to tell, or we could not preprocess it\n";
  }
  return gaps;
}

}  // namespace

SimilarCode find_similar_code(const Class& all) {
  Kgrams given = indexed("", lab::with_starter_files({}, all.stage), all.stage, {}).everything;
  for (const std::string& code : all.released_code) given.add(code, {});

  std::vector<Solution> solutions(all.students.size());
  lab::parallel_for(solutions.size(), [&](std::size_t i) {
    const Student& student = all.students[i].student;
    const auto error = run_contained([&] {
      solutions[i] = indexed(student.name, student.attempts.back().files, all.stage, given);
    });
    if (error) solutions[i] = {.author = student.name, .error = error};
  });

  const Solution& ours = solutions.emplace_back(
      indexed("", lab::read_sources(all.stage.folder / "reference"), all.stage, given));
  SimilarCode found;
  for (const lab::Part& part : all.stage.parts) {
    if (ours.folders.at(part.folder).size() < small_part) found.small_parts.push_back(part.id);
  }

  std::vector<Match> matches;
  for (std::size_t i = 0; i < all.students.size(); ++i) {
    found.not_compared[solutions[i].author] = gaps_in(solutions[i], all.students[i], all);
    for (std::size_t other = i + 1; other < solutions.size(); ++other) {
      if (all.students[i].student.team.contains(solutions[other].author)) continue;
      if (Match match = best_match(solutions[i], solutions[other]); match.share > 0)
        matches.push_back(std::move(match));
    }
  }

  found.groups = groups_of(std::move(matches), solutions);
  return found;
}

}  // namespace octet::classroom
