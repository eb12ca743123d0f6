#include "tools/instructor/class/submissions/handed_in.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <system_error>
#include <tuple>

#include "runtime/contains.h"
#include "runtime/support/open_without_links.h"
#include "runtime/temporary_folder.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/submissions/archive.h"
#include "tools/instructor/class/submissions/contained.h"
#include "tools/instructor/class/submissions/gradescope_export.h"
#include "tools/instructor/class/submissions/layout.h"
#include "tools/instructor/class/submissions/missing_work.h"
#include "tools/instructor/class/submissions/repositories.h"
#include "tools/instructor/class/submissions/upload_name.h"
#include "tools/shared/submission/suspicious_code.h"
#include "tools/shared/system/errors.h"
#include "tools/shared/system/interrupt.h"
#include "tools/shared/system/parallel.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

constexpr int max_nested_archives = 3;
constexpr Quota class_quota{
    .bytes = 200'000'000'000, .files = 20'000'000, .read = 2'000'000'000'000};

/// Location of a submission that we haven't read yet.
struct Source {
  std::string student;
  std::string from;          // a file path or a git URL
  std::string problem = {};  // why it cannot be read
  plan::Team team = {};
  std::optional<plan::Timestamp> time = {};  // upload time
  std::optional<UploadName> upload = {};     // if it is from Canvas or Moodle
};

bool is_code(const fs::path& file) {
  return file.extension() == ".cc" || file.extension() == ".h";
}

/// Returns the relative paths of the archives in `folder`, or none if it contains source files.
std::vector<fs::path> archives_in(const fs::path& folder) {
  std::vector<fs::path> archives;
  for (fs::recursive_directory_iterator at(folder), end; at != end; ++at) {
    lab::check_depth(at.depth());
    const fs::path& path = at->path();
    if (lab::is_tool_artifact(path.filename())) {
      at.disable_recursion_pending();
      continue;
    }

    if (is_code(path)) return {};  // already unpacked
    // Skip symlinks, which could point to another student's archive.
    if (at->is_regular_file() && !at->is_symlink() && is_archive(path)) {
      archives.push_back(path.lexically_relative(folder));
    }
  }

  std::ranges::sort(archives);
  return archives;
}

/// Extracts archives recursively, since some platforms wrap a student's archive in another.
fs::path unpack_nested(const fs::path& source, const fs::path& scratch) {
  Quota quota;
  const bool is_folder = fs::is_directory(source);
  fs::path folder = is_folder ? source : source.parent_path();
  std::vector<fs::path> archives =
      is_folder ? archives_in(source) : std::vector<fs::path>{source.filename()};

  for (int depth = 0; depth < max_nested_archives && !archives.empty(); ++depth) {
    const fs::path inner = scratch / std::to_string(depth);
    fs::create_directories(inner);
    for (const fs::path& archive : archives) {
      unpack_archive(open_without_links(folder, archive, O_RDONLY),
                     inner / archive.parent_path() / name_of_archive(archive), quota);
    }
    folder = inner;
    archives = archives_in(folder);
  }
  return folder;
}

Attempt read_upload(const lab::StageFolder& stage, const Source& source) {
  if (!source.problem.empty()) return {.problem = source.problem, .is_readable = false};
  Attempt attempt;
  const auto read = [&] {
    attempt = read_attempt(stage, std::bind_front(unpack_nested, source.from));
  };
  if (const auto error = run_contained(read)) return {.problem = *error, .is_readable = false};

  // Unlike a repository, an upload is meant for this assignment, so it should have some code.
  if (std::ranges::none_of(attempt.own, is_code))
    doubt_untouched_parts(attempt.problem, stage, attempt);

  attempt.time = source.time;
  attempt.is_marked_late = source.upload && source.upload->is_marked_late;
  return attempt;
}

/// Sanitizes a student's name so that we can also use it as a file name.
std::string student_name(std::string name) {
  std::ranges::replace(name, '/', '-');
  return truncated_name(printable_line(name));
}

/// False for a report or a text entry, for example.
bool may_be_work(const Source& source) {
  return !source.upload->is_text && (source.problem.empty() || is_code(source.from));
}

/// Adds all of one student's uploads that may be work, oldest first. If there is none, we add one
/// of the others, which keeps her from counting as absent.
void add_work(std::vector<Source> uploads, std::vector<Source>& sources) {
  std::ranges::sort(uploads, {},
                    [](const Source& each) { return std::tie(each.upload->file_id, each.from); });
  std::ranges::copy_if(uploads, std::back_inserter(sources), may_be_work);
  if (std::ranges::none_of(uploads, may_be_work)) sources.push_back(uploads.back());
}

/// Adds a source for each member of the Gradescope group that made this submission.
void add_exported(Source source, const ExportedSubmission& exported, std::vector<Source>& sources) {
  source.time = exported.time;
  for (const std::string& student : exported.students) source.team.insert(student_name(student));
  for (const std::string& student : source.team) sources.emplace_back(source).student = student;
}

std::vector<Source> sources_in_folder(const fs::path& folder, bool is_of_course) {
  const auto exported = read_gradescope_export(folder);
  std::vector<Source> sources;
  std::map<std::string, std::vector<Source>> uploads;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
    const fs::path& path = entry.path();
    const std::string name = path.filename();
    if (lab::is_tool_artifact(name) || name == "submission_metadata.yml") continue;
    if (has_results(path)) {
      fmt::print(stderr, "skipping {}, which contains results\n", printable(path.string()));
      continue;
    }

    const bool is_link = entry.is_symlink();  // could point to another student's folder
    const bool is_folder = !is_link && entry.is_directory();
    const bool is_packed = !is_link && entry.is_regular_file() && is_archive(path);
    Source source{student_name(is_packed ? name_of_archive(path) : name), path};
    source.upload = parse_upload_name(source.student, is_folder);
    if (!is_folder && !is_packed) {
      source.problem = printable(name) + " is not a submission: expected a folder or a zip file";
      fmt::print(stderr, "{}\n", source.problem);
      if (!source.upload) continue;
    }

    if (exported.contains(name)) {
      add_exported(source, exported.at(name), sources);
    } else if (source.upload) {
      source.student = is_of_course ? source.upload->lasting_name : source.upload->student;
      uploads[source.upload->student].push_back(source);
    } else {
      sources.push_back(source);
    }
  }

  for (const auto& [student, all] : uploads) add_work(all, sources);
  return sources;
}

std::vector<Source> sources_in_list(const fs::path& list) {
  std::vector<Source> sources;
  for (const auto& [student, remote] : read_repositories(list))
    sources.push_back({student_name(student), remote});
  return sources;
}

/// Returns an upper bound on when `source` was downloaded, based on the modification time of the
/// archive or of Gradescope's metadata file. Other folders have no reliable date.
plan::Timestamp download_time(const fs::path& source) {
  const fs::path dated = fs::is_directory(source) ? source / "submission_metadata.yml" : source;
  if (!fs::exists(dated)) return plan::Timestamp::max();
  return std::chrono::ceil<std::chrono::seconds>(
      std::chrono::file_clock::to_sys(fs::last_write_time(dated)));
}

/// Throws if the entries of the folder `of` are pieces of one submission rather than students. A
/// login such as "kv" can also be the name of a part, so we accept such names in a minority.
void check_is_class(const std::vector<Source>& sources, const fs::path& of,
                    const lab::StageFolder& stage) {
  const auto has_name_of_part = [&](const Source& source) {
    return contains(stage.parts, source.student, &lab::Part::folder);
  };
  const bool are_minority =
      2 * std::ranges::count_if(sources, has_name_of_part) < std::ssize(sources);

  for (const Source& source : sources) {
    if (!is_inside_submission(source.student, stage)) continue;
    if (are_minority && has_name_of_part(source)) continue;
    throw lab::Failure(
        fmt::format("{} is a submission itself; pass the folder that contains it. If \"{}\" is a "
                    "student, rename that entry",
                    of.string(), source.student));
  }
}

/// Sorts `sources` by student. Throws if there are none, or if two students share a name.
void check_names(std::vector<Source>& sources, const fs::path& of) {
  if (sources.empty()) {
    throw lab::Failure(
        fmt::format("{} contains no submissions; it needs a folder or a zip file for each student",
                    of.string()));
  }

  std::ranges::stable_sort(sources, {}, &Source::student);
  plan::ByStudent<Source> origins;
  for (const Source& source : sources) {
    const auto [origin, is_new] = origins.emplace(source.student, source);
    const Source& first = origin->second;
    const bool is_same_account =
        first.upload && source.upload && first.upload->student == source.upload->student;
    if (is_new || is_same_account) continue;

    throw lab::Failure(fmt::format("two submissions are named {}: {} and {}; rename one of them",
                                   source.student, first.from, source.from));
  }
}

using Students = std::map<std::string, Student>;

void add_repositories(const fs::path& list, Students& students) {
  std::vector<Source> found = sources_in_list(list);
  check_names(found, list);
  for (const Source& each : found) students[each.student].remotes.insert(each.from);
}

/// Adds an attempt for each upload in `source`, which is a folder or an archive of the whole class.
void add_uploads(const fs::path& source, const lab::StageFolder& stage, bool is_of_course,
                 Students& students) {
  const TemporaryFolder scratch;
  const bool is_folder = fs::is_directory(source);
  if (!is_folder) {
    Quota quota = class_quota;
    unpack_archive(Descriptor(open(source.c_str(), O_RDONLY | O_CLOEXEC)), scratch.path(), quota);
  }

  const fs::path folder = folder_of_students(is_folder ? source : scratch.path(), stage);
  std::vector<Source> found = sources_in_folder(folder, is_of_course);
  check_is_class(found, source, stage);
  check_names(found, source);

  std::vector<Attempt> attempts(found.size());
  lab::parallel_for(found.size(), [&](std::size_t i) {
    if (!lab::DelayedInterrupt::is_pending()) attempts[i] = read_upload(stage, found[i]);
  });

  for (std::size_t i = 0; i < found.size(); ++i) {
    Student& student = students[found[i].student];
    student.team.merge(found[i].team);
    student.attempts.push_back(std::move(attempts[i]));
    student.collected = std::max(student.collected, download_time(source));
  }
}

}  // namespace

Attempt read_attempt(const lab::StageFolder& stage,
                     const std::function<fs::path(const fs::path&)>& unpack) {
  const TemporaryFolder scratch;
  Attempt attempt;
  try {
    const fs::path folder = unpack(scratch.path());
    const lab::Submission submission = lab::read_submission(folder, stage);
    if (!submission.ambiguity.empty()) {
      attempt.is_ambiguous = true;
      throw ReadError(submission.ambiguity +
                      "; keep one, or give each student a folder in the class's folder");
    }

    attempt.remarks = lab::remarks(submission);
    attempt.signs = lab::find_suspicious_code(submission, stage.files);
    attempt.problem = lab::why_no_work(submission, stage);

    attempt.files = lab::with_starter_files(submission, stage);
    for (const auto& file : submission.taken) {
      if (attempt.files.contains(file.to)) attempt.own.insert(file.to);
    }
    attempt.replaced = lab::perhaps_replaced(submission);
    look_for_misplaced_work(folder, stage, attempt);
  } catch (const ReadError& problem) {
    attempt.problem = problem.what();
    attempt.is_readable = false;
  } catch (const std::system_error& problem) {
    if (problem.code() == std::errc::no_space_on_device) throw;
    attempt.problem = printable_line(problem.what());
    attempt.is_readable = is_path_error(problem.code());
  } catch (const std::exception& problem) {
    attempt.problem = printable_line(problem.what());
  }

  if (attempt.files.empty()) doubt_untouched_parts(attempt.problem, stage, attempt);
  return attempt;
}

std::vector<Student> read_class(const lab::StageFolder& stage, const std::vector<fs::path>& sources,
                                bool is_of_course) {
  Students students;
  for (const fs::path& source : sources) {
    if (!fs::exists(source)) throw lab::Failure(fmt::format("there is no {}", source.string()));
    if (has_results(source)) {
      throw lab::Failure(fmt::format("{} contains results, not submissions", source.string()));
    }

    if (fs::is_directory(source) || is_archive(source)) {
      add_uploads(source, stage, is_of_course, students);
    } else {
      add_repositories(source, students);
    }
  }

  std::vector<Student> all;
  for (auto& [name, student] : students) {
    student.name = name;
    student.team.insert(name);
    all.push_back(std::move(student));
  }
  return all;
}

}  // namespace octet::classroom
