#include "tools/instructor/class/gradebook/questions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "runtime/text/count_of.h"

namespace octet::classroom {
namespace {

class Questions {
 public:
  Questions(const plan::Assignment& assignment, const TeamWork& work, const Standings& standings)
      : assignment_(assignment), work_(work), standings_(standings) {}

  /// A date matters if no verified version has scored as much by then.
  void ask_about_dates() {
    for (const Version& version : work_.versions) {
      const RawScore* const score = standings_.score_of(version);
      const std::optional<int> days = days_if_in_time(version);
      if (score == nullptr || score->points == 0 || !days) continue;
      if (standings_.rival_of(version) != &version) continue;
      if (standings_.has_proven(score->points, *days)) continue;

      const std::string key = fmt::format("date of {}, {} days late", version.hash(), *days);
      if (standings_.counts(version)) {
        all_.push_back({Question::Kind::unverified_date, key, about_counting(version)});
      } else if (!standings_.has_reached(score->points, *days)) {
        all_.push_back({Question::Kind::unverified_date, key + ", ignored",
                        about_ignored(version, score->points, *days)});
      }
    }
  }

  /// A change to a lab matters unless she had full marks by then.
  void ask_about_changes() {
    std::set<std::string> changes;
    std::set<std::string> hashes;
    for (const Version& version : work_.versions) {
      const RawScore* const score = standings_.score_or_bound_of(version);
      const std::optional<int> days = days_if_in_time(version);
      if (score == nullptr || score->ungraded.empty() || !days) continue;
      const bool is_lab = assignment_.kind == plan::AssignmentKind::lab;
      if (is_lab && standings_.has_reached(assignment_.max_points(), *days)) continue;

      changes.insert(score->ungraded.begin(), score->ungraded.end());
      hashes.insert(version.hash());
    }
    if (changes.empty()) return;

    constexpr std::size_t max_shown = 4;
    std::vector<std::string> shown(changes.begin(), changes.end());
    if (shown.size() > max_shown) {
      shown.resize(max_shown - 1);
      shown.emplace_back("more");
    }
    all_.push_back({Question::Kind::ungraded_changes,
                    fmt::format("changes in {:.10}", fmt::join(hashes, " ")),
                    fmt::format("not graded: {}", fmt::join(shown, ", "))});
  }

  void ask_about_sharing() {
    if (work_.shares_with.empty()) return;
    const std::string text =
        fmt::format("has the same commit or upload as {}, who is not a declared partner",
                    fmt::join(work_.shares_with, " and "));
    all_.push_back({Question::Kind::shared_work, text, text});
  }

  void ask_about_absence() {
    if (standings_.has_reached(assignment_.max_points(), 0)) return;
    const std::string key = "nothing more by " + assignment_.zone.to_text(work_.cutoffs.back());

    if (!work_.versions.empty() && work_.known_until < work_.cutoffs.back()) {
      all_.push_back({Question::Kind::absence, key,
                      fmt::format("we last collected the work {}, before its time was up",
                                  assignment_.zone.to_text(work_.known_until))});
      return;
    }

    const auto is_work = [&](const Version& version) {
      const RawScore* const score = standings_.score_or_bound_of(version);
      return score != nullptr && (score->has_work || score->points > 0);
    };
    if (all_.empty() && std::ranges::none_of(work_.versions, is_work))
      all_.push_back({Question::Kind::absence, key, work_.absence});
  }

  const std::vector<Question>& all() const { return all_; }

 private:
  std::optional<int> days_if_in_time(const Version& version) const {
    const int days = standings_.late_days_of(version).value_or(0);
    return days <= assignment_.max_late_days ? std::optional(days) : std::nullopt;
  }

  std::string about_counting(const Version& version) const {
    const std::string seen = first_seen(version, work_, assignment_.zone);
    if (version.is_undated()) return "the upload counts as punctual, but was " + seen;

    std::string text = "the commit counts as of its own date, but was " + seen;
    if (version.committed > work_.cutoffs.at(version.late_days)) {
      text += fmt::format("; git says that {:.10} was amended or rebased {}", version.commit,
                          assignment_.zone.to_text(version.committed));
    }
    return text;
  }

  std::string about_ignored(const Version& version, double points, int days) const {
    return fmt::format(
        "{:.10} claims {} points with {}, but was {}; it counts only if you add "
        "accepted: [{}]",
        version.hash(), points, count_of(static_cast<std::size_t>(days), "late day"),
        first_seen(version, work_, assignment_.zone), version.hash());
  }

  const plan::Assignment& assignment_;
  const TeamWork& work_;
  const Standings& standings_;
  std::vector<Question> all_;
};

}  // namespace

std::vector<Question> questions_about(const plan::Assignment& assignment, const TeamWork& work,
                                      const Standings& standings) {
  Questions questions(assignment, work, standings);
  questions.ask_about_dates();
  questions.ask_about_changes();
  questions.ask_about_absence();
  questions.ask_about_sharing();
  return questions.all();
}

}  // namespace octet::classroom
