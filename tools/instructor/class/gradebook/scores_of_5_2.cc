#include "tools/instructor/class/gradebook/scores_of_5_2.h"

#include <algorithm>

namespace octet::classroom {
namespace {

/// Adds the score if `id` refers to this repository, and returns whether it does.
bool add_old_commit(const std::string& id, const RawScore& score, const std::string& remote,
                    const std::vector<Snapshot>& snapshots, RawScores& scores) {
  const std::size_t after_cutoff = id.find(' ');
  if (id.compare(after_cutoff, remote.size() + 2, " " + remote + " ") != 0) return false;
  const std::size_t parts = id.rfind(' ', id.find('=', after_cutoff + remote.size() + 1));

  const auto snapshot = std::ranges::find_if(snapshots, [&](const Snapshot& each) {
    std::string tips = " " + remote;
    for (const Branch& branch : each.branches) tips += " " + branch.commit;
    return id.compare(after_cutoff, parts - after_cutoff, tips) == 0;
  });
  if (snapshot == snapshots.end()) return true;

  const auto index = static_cast<std::size_t>(snapshot - snapshots.begin());
  History& history = scores.histories[remote];
  history.snapshots = std::max(history.snapshots, index + 1);
  if (score.commit.empty()) return true;

  const plan::Timestamp cutoff(std::chrono::seconds(std::stoll(id)));
  history.commits.push_back({score.commit, cutoff, index});
  scores.versions[score.commit + id.substr(parts)] = score;
  return true;
}

}  // namespace

RawScores with_histories(const RawScores& old, const Records& records) {
  RawScores scores{.grader = old.grader, .safety_cap = old.safety_cap};
  for (const auto& version : old.versions) {
    const auto adds_it = [&](const auto& repository) {
      return add_old_commit(version.first, version.second, repository.first,
                            repository.second.snapshots, scores);
    };
    if (std::ranges::none_of(records.repositories, adds_it)) scores.versions.insert(version);
  }
  return scores;
}

}  // namespace octet::classroom
