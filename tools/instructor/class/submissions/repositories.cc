#include "tools/instructor/class/submissions/repositories.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <map>
#include <sstream>

#include "runtime/parse.h"
#include "runtime/process/child_process.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/submissions/archive.h"
#include "tools/instructor/class/submissions/given_files.h"
#include "tools/shared/files/files.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/process/time_limit.h"
#include "tools/shared/submission/submission.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

/// Builds a git command that never prompts for a password, with limits that protect against
/// repositories crafted to exhaust memory or disk.
lab::Command git(lab::Command arguments) {
  arguments.insert(arguments.begin(), {"prlimit", "--as=4294967296", "--fsize=1073741824", "env",
                                       "GIT_TERMINAL_PROMPT=0", "SSH_ASKPASS=false",
                                       "SSH_ASKPASS_REQUIRE=force", "git"});
  return arguments;
}

/// Returns git's output lines, or throws ReadError on failure.
std::vector<std::string> run_git(const lab::Command& arguments) {
  lab::Captured ran = lab::capture(git(arguments));
  while (ran.output.ends_with('\n')) ran.output.pop_back();
  if (ran.status == 0) return lab::lines_of(ran.output);

  std::string reason = ran.output.substr(0, ran.output.find("\n\n"));  // drop git's advice
  std::ranges::replace(reason, '\n', ' ');
  throw ReadError("not fetched: " + printable(reason));
}

/// Returns patterns for the folders of a student's tree in which we never look for this stage's
/// solution. Skipping them makes a commit hundreds of times smaller.
std::vector<std::string> irrelevant_folders(const lab::StageFolder& stage) {
  std::vector<std::string> patterns = {fmt::format("**/stage[!{}]-*", stage.number)};
  for (const std::string& given : GivenFiles::of(stage.folder.parent_path()).folders()) {
    if (!given.empty() && !given.starts_with("stage"))
      patterns.push_back(fs::path(given).parent_path());
  }
  for (const char* given : {"api", "apps", "lessons", "my-tests", "reference"})
    patterns.push_back(stage.folder.filename() / given);
  return patterns;
}

/// Returns the files that students edit in the other stages, relative to the tree.
std::vector<fs::path> starters_of_other_stages(const lab::StageFolder& stage) {
  const fs::path root = stage.folder.parent_path();
  std::vector<fs::path> files;
  for (const fs::path& other : fs::directory_iterator(root)) {
    const bool is_stage = other.filename().string().starts_with("stage");
    if (other == stage.folder || !is_stage || !fs::is_directory(other / "starter")) continue;
    for (const fs::directory_entry& file : fs::recursive_directory_iterator(other / "starter")) {
      if (file.is_regular_file()) files.push_back(file.path().lexically_relative(root));
    }
  }
  return files;
}

/// Returns the lines of `git rev-list` for all snapshots, with the newest commit first.
std::vector<std::string> list_commits(const fs::path& mirror, const lab::Command& options) {
  constexpr std::size_t max_commits = 100'000;
  lab::Command command = {"-C",       mirror,
                          "rev-list", "--author-date-order",
                          "--all",    fmt::format("--max-count={}", max_commits + 1)};
  lab::add_words(command, options);

  std::vector<std::string> lines = run_git(command);
  if (lines.size() > max_commits)
    throw ReadError(fmt::format("the repository has more than {} commits", max_commits));
  return lines;
}

/// Maps each commit to the first snapshot that contains it.
std::map<std::string, std::size_t> first_snapshots(const fs::path& mirror,
                                                   const std::vector<Snapshot>& snapshots) {
  std::map<std::string, std::vector<std::string>> parents;
  for (const std::string& line : list_commits(mirror, {"--parents"})) {
    const std::vector<std::string> hashes = split_at_spaces(line);
    if (!hashes.empty()) parents[hashes.front()].assign(hashes.begin() + 1, hashes.end());
  }

  std::map<std::string, std::size_t> first;
  for (std::size_t i = 0; i < snapshots.size(); ++i) {
    std::vector<std::string> next;
    for (const Branch& branch : snapshots[i].branches) next.push_back(branch.commit);

    while (!next.empty()) {
      const std::string hash = std::move(next.back());
      next.pop_back();
      if (!parents.contains(hash)) throw ReadError("our copy of the repository lacks " + hash);
      if (first.emplace(hash, i).second) lab::add_words(next, parents.at(hash));
    }
  }
  return first;
}

// The size limit is generous, because some students commit their build output.
constexpr Quota repository_quota{.bytes = 1'000'000'000};

/// Returns the branches under `prefix`, starting with the most recently changed.
std::vector<Branch> branches_of(const fs::path& clone, const std::string& prefix) {
  constexpr int max_branches = 100;  // stated in docs/teach/submissions.md
  std::vector<Branch> branches;
  for (const std::string& line : run_git({"-C", clone, "for-each-ref", "--sort=-committerdate",
                                          fmt::format("--count={}", max_branches),
                                          "--format=%(refname:lstrip=3) %(objectname)", prefix})) {
    const std::size_t space = line.find(' ');
    branches.push_back({printable_line(line.substr(0, space)), line.substr(space + 1)});
  }
  return branches;
}

fs::path unpack_commit(const fs::path& clone, const std::string& hash,
                       const lab::StageFolder& stage, const fs::path& scratch) {
  const fs::path attributes = scratch / "attributes";
  const fs::path folder = scratch / "files";
  std::string ignored;
  for (const std::string& pattern : irrelevant_folders(stage))
    ignored += fmt::format("/{} export-ignore\n", pattern);
  lab::write_file(attributes, ignored);
  fs::create_directory(folder);

  // We avoid `git checkout`, which has no size limit, because a few small trees can expand to
  // billions of files. Archiving the bare tree streams the files and bypasses any committed
  // attributes that would omit some.
  ChildProcess git_archive(
      {.command = git({"-C", clone, "-c", "core.attributesFile=" + attributes.string(), "archive",
                       "--worktree-attributes", "--format=tar", hash + "^{tree}"}),
       .output = Launch::Output::pipe,
       .errors = Launch::Output::discard});
  const std::jthread watchdog = lab::TimeLimit::watch(git_archive.pid());

  Quota left = repository_quota;
  std::string problem;
  try {
    unpack_archive(git_archive.take_output(), folder, left);
  } catch (const lab::Failure& failure) {
    problem = failure.what();
  }

  const ExitStatus status = git_archive.wait();
  lab::TimeLimit::check();
  if (status != ExitStatus{} && status.signal != SIGPIPE) {
    throw ReadError("git cannot read commit " + hash);
  }
  if (!problem.empty()) throw lab::Failure(problem);
  return folder;
}

/// Lists all files of a commit, including links and submodules.
std::vector<SubmittedFile> files_in_commit(const fs::path& clone, const std::string& hash) {
  constexpr std::size_t max_files = 100'000;
  lab::Command command = {"sh", "-c", fmt::format(R"("$@" | head -n {})", max_files + 1), "sh"};
  lab::add_words(command, git({"-C", clone, "-c", "core.quotePath=false", "ls-tree", "-r", hash}));

  // Each line is "MODE TYPE HASH\tPATH".
  std::vector<SubmittedFile> files;
  lab::run_lines(command, [&](std::string_view line) {
    const std::size_t tab = line.find('\t');
    if (tab == line.npos) throw ReadError("git cannot list commit " + hash);
    const std::size_t blob = line.rfind(' ', tab) + 1;
    files.push_back({line.substr(tab + 1), std::string(line.substr(blob, tab - blob))});
  });
  if (files.size() > max_files) return {{"too many files to list"}};
  return files;
}

}  // namespace

Snapshot take_snapshot(const std::string& remote, const fs::path& mirror,
                       const std::vector<Snapshot>& earlier, plan::Timestamp now) {
  const std::string prefix = fmt::format("refs/snapshots/{}", earlier.size());

  fs::remove_all(earlier.empty() ? mirror : mirror / prefix);  // clear stale locks
  if (!fs::exists(mirror)) run_git({"init", "--quiet", "--bare", "--template=", mirror});
  run_git({"--git-dir", mirror, "-c", "fetch.unpackLimit=1", "fetch", "--quiet", "--no-tags",
           "--no-auto-gc", "--prune", "--update-shallow", "--", remote,
           "+refs/heads/*:" + prefix + "/*"});

  Snapshot snapshot{now, branches_of(mirror, prefix)};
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

History read_history(const fs::path& mirror, const std::vector<Snapshot>& snapshots,
                     const lab::StageFolder& stage) {
  History history{.snapshots = snapshots.size()};
  if (snapshots.empty()) return history;
  const std::map<std::string, std::size_t> first = first_snapshots(mirror, snapshots);

  lab::Command options = {"--full-history", "--no-commit-header", "--format=%H %at %ct", "--"};
  for (const fs::path& file : starters_of_other_stages(stage))
    options.push_back(":(exclude)" + file.string());

  // We use author dates because they survive a rebase. If one is unreadable, only the snapshots
  // date the commit.
  for (const std::string& line : list_commits(mirror, options)) {
    std::istringstream words(line);
    std::string hash;
    std::int64_t authored = 0;
    std::int64_t committed = 0;
    words >> hash >> authored >> committed;
    if (!first.contains(hash)) continue;  // it is from an interrupted fetch
    history.commits.push_back({hash, plan::Timestamp(std::chrono::seconds(authored)),
                               first.at(hash), plan::Timestamp(std::chrono::seconds(committed))});
  }

  std::ranges::reverse(history.commits);
  return history;
}

Attempt read_commit(const fs::path& mirror, const std::string& hash,
                    const lab::StageFolder& stage) {
  Attempt attempt = read_attempt(stage, [&](const fs::path& scratch) {
    const fs::path folder = unpack_commit(mirror, hash, stage, scratch);
    return Unpacked{folder, files_in_commit(mirror, hash)};
  });
  attempt.commit = hash;
  attempt.remarks.insert(0, fmt::format("commit {:.10} was graded\n", hash));
  return attempt;
}

}  // namespace octet::classroom
