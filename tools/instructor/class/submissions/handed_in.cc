#include "tools/instructor/class/submissions/handed_in.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <regex>
#include <system_error>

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
  bool is_marked_late = false;
  plan::Team team = {};
  std::optional<plan::Timestamp> time = {};  // upload time
};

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

    const std::string ending = path.extension();
    if (ending == ".cc" || ending == ".h") return {};  // already unpacked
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
  const auto is_code = [](const fs::path& file) {
    return file.extension() == ".cc" || file.extension() == ".h";
  };
  if (std::ranges::none_of(attempt.own, is_code))
    doubt_untouched_parts(attempt.problem, stage, attempt);

  attempt.time = source.time;
  attempt.is_marked_late = source.is_marked_late;
  return attempt;
}

/// Sanitizes a student's name so that we can also use it as a file name.
std::string student_name(std::string name) {
  std::ranges::replace(name, '/', '-');
  return truncated_name(printable_line(name));
}

/// Orders one student's uploads, so that the one to grade comes last.
struct UploadOrder {
  bool is_archive = false;
  bool is_file = false;  // as opposed to one of Moodle's text entries
  /// Canvas's file ID, which is higher for later uploads. Students can make it arbitrarily long, so
  /// we compare the lengths and then the digits instead of converting it.
  std::size_t id_length = 0;
  std::string id = {};

  auto operator<=>(const UploadOrder&) const = default;
};

/// Fields parsed from a platform's name for an upload.
struct UploadName {
  std::string student;  // name and ID, such as "leeann (12345)"
  /// A name that is the same in every assignment. For Moodle it omits the ID, which changes.
  std::string lasting_name;
  UploadOrder order = {};
  bool is_marked_late = false;
};

/// Canvas uses leeann_LATE_12345_678910_stage2, with the student's name and ID followed by a file
/// ID that changes on each attempt. Moodle uses "Ann Lee_12345_assignsubmission_file_", with
/// onlinetext instead of file for text entries. We take the first ID in the name because students
/// control the rest.
std::optional<UploadName> upload_of(const std::string& name, bool is_folder) {
  static const std::regex pattern(
      R"((.+?)(_LATE|_late)?_(\d+)_(?:(\d+)_.+|assignsubmission_(file)?.*))");
  enum Group { full_name = 1, late_mark, student_id, canvas_file_id, moodle_file };
  std::smatch found;
  if (!std::regex_match(name, found, pattern)) return std::nullopt;

  const bool is_canvas = found[canvas_file_id].matched;
  if (is_folder && is_canvas) return std::nullopt;  // Canvas exports only files

  const std::string student = fmt::format("{} ({})", found.str(full_name), found.str(student_id));
  const std::string file_id = found.str(canvas_file_id);
  return UploadName{.student = student,
                    .lasting_name = is_canvas ? student : found.str(full_name),
                    .order = {.is_file = is_canvas || found[moodle_file].matched,
                              .id_length = file_id.size(),
                              .id = file_id},
                    .is_marked_late = found[late_mark].matched};
}

using Uploads = std::map<UploadOrder, Source>;

Source last_of(const Uploads& uploads) {
  const Source& last = uploads.rbegin()->second;
  for (const auto& [order, source] : uploads) {
    if (source.from == last.from) continue;
    fmt::print(stderr, "ignoring {} in favor of {}\n", printable(source.from),
               printable(last.from));
  }
  return last;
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
  std::map<std::string, Uploads> uploads;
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
    std::optional<UploadName> upload = upload_of(source.student, is_folder);
    if (!is_folder && !is_packed) {
      source.problem =
          printable(path.string()) + " is not a submission: expected a folder or a zip file";
      fmt::print(stderr, "{}\n", source.problem);
      if (!upload) continue;
    }

    if (exported.contains(name)) {
      add_exported(source, exported.at(name), sources);
    } else if (upload) {
      source.student = is_of_course ? upload->lasting_name : upload->student;
      source.is_marked_late = upload->is_marked_late;
      upload->order.is_archive = is_packed;
      uploads[upload->student][upload->order] = source;
    } else {
      sources.push_back(source);
    }
  }

  for (const auto& [student, all] : uploads) sources.push_back(last_of(all));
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

/// Sorts `sources` by student. Throws if there are none, or if two share a name.
void check_names(std::vector<Source>& sources, const fs::path& of) {
  if (sources.empty()) {
    throw lab::Failure(
        fmt::format("{} contains no submissions; it needs a folder or a zip file for each student",
                    of.string()));
  }

  std::ranges::sort(sources, {}, &Source::student);
  plan::ByStudent<std::string> origins;
  for (const Source& source : sources) {
    if (origins.emplace(source.student, source.from).second) continue;
    throw lab::Failure(fmt::format("two submissions are named {}: {} and {}; rename one of them",
                                   source.student, origins.at(source.student), source.from));
  }
}

using Students = std::map<std::string, Student>;

void add_repositories(const fs::path& list, Students& students) {
  std::vector<Source> found = sources_in_list(list);
  check_names(found, list);
  for (const Source& each : found) students[each.student].remotes.insert(each.from);
}

/// Adds an attempt for each student in `source`, which is a folder or an archive of the whole
/// class.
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
