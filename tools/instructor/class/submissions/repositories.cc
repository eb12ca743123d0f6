#include "tools/instructor/class/submissions/repositories.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <iterator>
#include <optional>
#include <set>
#include <sstream>

#include "runtime/parse.h"
#include "runtime/process/child_process.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/submissions/archive.h"
#include "tools/instructor/class/submissions/text_files.h"
#include "tools/shared/submission/submission.h"
#include "tools/shared/system/files.h"
#include "tools/shared/system/subprocess.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// Builds a git command that never prompts for a password, with limits that protect against stalled
/// servers and repositories crafted to exhaust memory or disk.
lab::Command git(lab::Command arguments) {
  arguments.insert(arguments.begin(),
                   {"timeout", "--foreground", "3600", "prlimit", "--cpu=120", "--as=4294967296",
                    "--fsize=1073741824", "env", "GIT_TERMINAL_PROMPT=0", "SSH_ASKPASS=false",
                    "SSH_ASKPASS_REQUIRE=force", "git", "-c", "http.lowSpeedLimit=1", "-c",
                    "http.lowSpeedTime=60"});
  return arguments;
}

/// Returns git's output lines, or throws ReadError on failure.
std::vector<std::string> run_git(const lab::Command& arguments) {
  constexpr int timeout_status = 124;  // exit status of timeout(1)
  lab::Captured ran = lab::capture(git(arguments));
  while (ran.output.ends_with('\n')) ran.output.pop_back();
  if (ran.status == 0) return lab::lines_of(ran.output);

  if (ran.status == timeout_status) throw ReadError("not fetched: timed out after an hour");
  std::string reason = ran.output.substr(0, ran.output.find("\n\n"));  // drop git's advice
  std::ranges::replace(reason, '\n', ' ');
  throw ReadError("not fetched: " + printable(reason));
}

constexpr std::size_t max_states = 50;

struct Commit {
  std::string hash;
  long authored = 0;  // in seconds since 1970
  long committed = 0;
  std::vector<std::string> parents;
};

struct GradedCommit {
  std::string hash;
  std::string remarks;  // lines identifying the commit and any later work
};

/// Returns the history of `branch`, starting with the tip.
std::vector<Commit> read_log(const fs::path& clone, const std::string& branch) {
  std::vector<Commit> log;
  for (const std::string& line : run_git({"-C", clone, "rev-list", "--no-commit-header",
                                          "--format=%H %at %ct %P", branch, "--"})) {
    std::istringstream words(line);
    Commit commit;
    if (!(words >> commit.hash >> commit.authored >> commit.committed)) continue;
    commit.parents.assign(std::istream_iterator<std::string>(words), {});
    log.push_back(commit);
  }

  if (log.empty()) throw ReadError("git cannot read the dates of the commits");
  return log;
}

/// Walks back through late commits, first parents first, and returns the on-time commits that they
/// build on.
std::vector<Commit> states_at(long deadline, const std::set<std::string>& seen,
                              const std::vector<Commit>& log) {
  std::map<std::string, Commit> unvisited;
  for (const Commit& commit : log) unvisited[commit.hash] = commit;

  std::vector<Commit> states;
  std::vector<std::string> next = {log.front().hash};
  while (!next.empty() && states.size() < max_states) {
    const auto found = unvisited.extract(next.back());
    next.pop_back();
    if (!found) continue;
    const Commit& commit = found.mapped();
    if (commit.authored <= deadline || seen.contains(commit.hash)) {
      states.push_back(commit);
    } else {
      next.insert(next.end(), commit.parents.rbegin(), commit.parents.rend());
    }
  }
  return states;
}

/// Returns the number of solution lines that `commit` has changed since diverging from `other`.
long lines_changed_since_fork(const Commit& commit, const Commit& other, const fs::path& clone,
                              const lab::StageFolder& stage) {
  lab::Command diff = git({"-C", clone, "diff", "--shortstat", other.hash + "..." + commit.hash,
                           "--", "*" + stage.folder.filename().string() + "/starter/*", "starter",
                           ":(glob)*.cc", ":(glob)*.h"});
  for (const lab::Part& part : stage.parts) diff.push_back(part.folder);
  // Add up the insertions and deletions in output such as "2 files changed, 5 insertions(+), 1
  // deletion(-)". If the histories are unrelated, git prints no counts and the sum is 0.
  const std::string counts = lab::capture(diff).output;
  long lines = 0;
  for (auto at = counts.find(','); at != std::string::npos; at = counts.find(',', at + 1)) {
    lines += std::strtol(&counts[at + 1], nullptr, 10);
  }
  return lines;
}

/// Returns the last on-time commit of `branch`, or nullopt if all are late. `seen` contains the
/// commits that we observed before the deadline. Throws ReadError if git fails.
///
/// We use author dates because they survive a rebase. If a late merge joins several on-time
/// commits, one of which might be the instructor's, we choose the one with the most work on this
/// stage.
std::optional<GradedCommit> commit_at_deadline(const fs::path& clone, const std::string& branch,
                                               plan::Timestamp deadline,
                                               const std::set<std::string>& seen,
                                               const lab::StageFolder& stage) {
  const long limit = deadline.time_since_epoch().count();
  const std::vector<Commit> log = read_log(clone, branch);
  const std::vector<Commit> states = states_at(limit, seen, log);
  if (states.empty()) return std::nullopt;

  const auto work = [&](const Commit& commit, const Commit& other) {
    return commit.hash == other.hash ? 0 : lines_changed_since_fork(commit, other, clone, stage);
  };
  Commit best = states.front();
  for (const Commit& state : states) {
    if (work(state, best) > work(best, state)) best = state;
  }

  std::string remarks = fmt::format("commit {:.10} was graded\n", best.hash);
  if (best.committed > limit && !seen.contains(best.hash))
    remarks += "it was rebased or amended after the deadline\n";
  if (work(log.front(), best) > 0) {
    remarks += fmt::format("commit {:.10} has later work on this stage\n", log.front().hash);
  }
  return GradedCommit{best.hash, remarks};
}

// The size limit is generous, because some students commit their build output.
constexpr Quota repository_quota{.bytes = 1'000'000'000};

/// Returns up to ten branches: the default, then "main", then the rest by recency. We favor "main"
/// because a new repository can default to "master" although the student pushes to "main".
std::vector<Branch> branches_of(const fs::path& clone, const std::string& prefix,
                                const std::string& head) {
  constexpr std::size_t max_branches = 10;
  std::vector<Branch> branches;
  for (const std::string& line : run_git({"-C", clone, "for-each-ref", "--sort=-committerdate",
                                          "--format=%(refname:lstrip=3) %(objectname)", prefix})) {
    const std::size_t space = line.find(' ');
    branches.push_back({printable_line(line.substr(0, space)), line.substr(space + 1)});
  }

  for (const std::string& first : {std::string("main"), head}) {
    std::ranges::stable_partition(branches, [&](const Branch& each) { return each.name == first; });
  }
  branches.resize(std::min(branches.size(), max_branches));
  return branches;
}

/// Returns "" if the remote has no default branch.
std::string default_branch(const std::string& remote) {
  constexpr std::string_view mark = "ref: refs/heads/";
  for (const std::string& line : run_git({"ls-remote", "--symref", "--", remote, "HEAD"})) {
    if (line.starts_with(mark)) return line.substr(mark.size(), line.find('\t') - mark.size());
  }
  return {};
}

std::string repository_name(const std::string& remote) {
  const std::string name = remote.substr(remote.find_last_of("/:") + 1);
  return name.ends_with(".git") ? name.substr(0, name.size() - 4) : name;
}

fs::path unpack_commit(const fs::path& clone, const std::string& hash, const fs::path& folder) {
  // We avoid `git checkout`, which has no size limit, because a few small trees can expand to
  // billions of files. Archiving the bare tree streams the files and bypasses any committed
  // attributes that would omit some.
  ChildProcess git_archive({.command = git({"-C", clone, "archive", "--worktree-attributes",
                                            "--format=tar", hash + "^{tree}"}),
                            .output = Launch::Output::pipe,
                            .errors = Launch::Output::discard});

  Quota left = repository_quota;
  std::string problem;
  try {
    unpack_archive(git_archive.take_output(), folder, left);
  } catch (const lab::Failure& failure) {
    problem = failure.what();
  }

  const ExitStatus status = git_archive.wait();
  if (status != ExitStatus{} && status.signal != SIGPIPE) {
    throw ReadError("git cannot read the last commit");
  }
  if (!problem.empty()) throw lab::Failure(problem);
  return folder;
}

/// Returns a remark about the commit's first submodule or symlink, since we follow neither.
std::string unfollowed_link(const fs::path& clone, const std::string& hash) {
  for (const std::string& line : run_git({"-C", clone, "ls-tree", "-r", hash})) {
    if (line.starts_with("100")) continue;  // the mode of a regular file
    return line.substr(line.find('\t') + 1) + " is a submodule or a link, which we don't follow\n";
  }
  return {};
}

/// Returns a remark for each branch with work on this stage that isn't in `graded`.
std::string other_work(const fs::path& clone, const std::vector<Branch>& branches,
                       const std::string& graded, const lab::StageFolder& stage) {
  const std::string starter = "*" + stage.folder.filename().string() + "/starter/*";
  std::string remarks;
  for (const Branch& branch : branches) {
    const std::string range = graded + ".." + branch.commit;
    if (run_git({"-C", clone, "rev-list", "-1", range, "--", starter}).empty()) continue;
    remarks += fmt::format("the branch {} has other work on this stage\n", branch.name);
  }
  return remarks;
}

/// How far a commit departs from the starter. We grade the first branch that ranks highest.
enum class Edits { none, comments, code };

Edits edits_in(const Attempt& attempt, const lab::StageFolder& stage) {
  if (!attempt.problem.empty()) return Edits::none;
  return lab::folders_with_own_code(attempt.files, stage).empty() ? Edits::comments : Edits::code;
}

}  // namespace

std::vector<Repository> read_repositories(const fs::path& list) {
  std::vector<Repository> repositories;
  for (const std::string& line : lab::lines_of(read_as_utf8(list))) {
    if (line.starts_with('#')) continue;
    const std::vector<std::string> all = split_at_spaces(line);
    if (all.empty()) continue;
    const std::string& remote = all.back();
    if (remote.find_first_of("/:") == std::string::npos) {
      throw lab::Failure(fmt::format(
          "{}: \"{}\" does not end with a git URL; expected one line per student: NAME URL",
          list.string(), printable(line.substr(0, 60))));
    }

    const std::string name = fmt::format("{}", fmt::join(all.begin(), all.end() - 1, " "));
    repositories.push_back({name.empty() ? repository_name(remote) : name, remote});
  }
  return repositories;
}

Snapshot take_snapshot(const std::string& remote, const fs::path& mirror,
                       const std::vector<Snapshot>& earlier, plan::Timestamp now) {
  const std::string head = default_branch(remote);
  const std::string prefix = fmt::format("refs/snapshots/{}", earlier.size());

  fs::remove_all(earlier.empty() ? mirror : mirror / prefix);  // clear stale locks
  if (!fs::exists(mirror)) run_git({"init", "--quiet", "--bare", "--template=", mirror});
  run_git({"--git-dir", mirror, "-c", "fetch.unpackLimit=1", "fetch", "--quiet", "--no-tags",
           "--no-auto-gc", "--update-shallow", "--", remote, "+refs/heads/*:" + prefix + "/*"});

  Snapshot snapshot{now, branches_of(mirror, prefix, head)};
  if (earlier.empty()) return snapshot;
  snapshot.time = std::max(now, earlier.back().time);  // tolerate clock skew between machines
  snapshot.is_rewritten = std::ranges::any_of(earlier.back().branches, [&](const Branch& old) {
    const auto same = std::ranges::find(snapshot.branches, old.name, &Branch::name);
    const std::string kept = same == snapshot.branches.end() ? "--glob=" + prefix : same->commit;
    return kept != old.commit &&
           !run_git({"-C", mirror, "rev-list", "-1", old.commit, "--not", kept}).empty();
  });
  return snapshot;
}

Attempt CommitReader::last_before(plan::Timestamp cutoff, const fs::path& mirror,
                                  std::span<const Snapshot> snapshots) try {
  std::set<std::string> seen;
  for (const Snapshot& snapshot : snapshots) {
    if (snapshot.time >= cutoff) break;
    for (const Branch& branch : snapshot.branches) seen.insert(branch.commit);
  }

  const std::vector<Branch>& branches = snapshots.back().branches;
  Attempt graded{.problem =
                     branches.empty() ? "has no commit" : "has no commit before the deadline"};
  for (const Branch& branch : branches) {
    const auto commit = commit_at_deadline(mirror, branch.commit, cutoff, seen, stage_);
    if (!commit) continue;

    if (!commits_.contains(commit->hash)) {
      commits_[commit->hash] =
          read_attempt(stage_, std::bind_front(unpack_commit, mirror, commit->hash));
    }
    const Attempt& attempt = commits_.at(commit->hash);
    if (attempt.files.empty()) return attempt;  // it could not be unpacked

    // Keep the first branch whose edits rank highest.
    const Edits edits = edits_in(attempt, stage_);
    if (!graded.commit.empty() && edits <= edits_in(graded, stage_)) continue;
    graded = attempt;
    graded.commit = commit->hash;
    graded.remarks = commit->remarks + other_work(mirror, branches, branch.commit, stage_);
    if (branch != branches.front()) {
      graded.remarks +=
          fmt::format("the branch {} was graded, because {} has no work on this stage\n",
                      branch.name, branches.front().name);
    }
    graded.remarks += attempt.remarks;
    if (edits == Edits::code) break;
    graded.remarks += printable(unfollowed_link(mirror, graded.commit));
  }
  return graded;
} catch (const ReadError& error) {
  return {.problem = error.what(), .is_readable = false};
}

}  // namespace octet::classroom
