#include "tools/instructor/class/submissions/handed_in.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

#include "runtime/temporary_folder.h"
#include "runtime/text/untrusted_text.h"
#include "tools/instructor/class/grading/results_folder.h"
#include "tools/instructor/class/roster/people.h"
#include "tools/instructor/class/submissions/archive.h"
#include "tools/instructor/class/submissions/gradescope_export.h"
#include "tools/instructor/class/submissions/layout.h"
#include "tools/instructor/class/submissions/upload_name.h"
#include "tools/shared/process/interrupt.h"
#include "tools/shared/process/parallel.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;

constexpr Quota class_quota{
    .bytes = 200'000'000'000, .files = 20'000'000, .read = 2'000'000'000'000};

/// An entry in the folder of a class.
struct Entry {
  fs::path path;
  std::string name;                                 // without the extension
  bool can_be_read = false;                         // false for a report or a link, for example
  std::optional<UploadName> upload = {};            // if it is from Canvas or Moodle
  std::optional<ExportedSubmission> exported = {};  // if it is from Gradescope
  plan::Team students = {};

  std::string account() const { return upload ? upload->account : ""; }
};

/// Returns the entries in the order of their names, except that a student's uploads to Canvas are
/// in chronological order.
std::vector<Entry> entries_in(const fs::path& folder) {
  const auto exported = read_gradescope_export(folder);
  std::vector<Entry> entries;
  for (const fs::directory_entry& file : fs::directory_iterator(folder)) {
    const fs::path& path = file.path();
    const std::string name = path.filename();
    if (lab::is_tool_artifact(name) || name == "submission_metadata.yml") continue;
    if (has_results(path)) {
      fmt::print(stderr, "skipping {}, which contains results\n", printable(path.string()));
      continue;
    }

    const bool is_link = file.is_symlink();  // could point to another student's folder
    const bool is_folder = !is_link && file.is_directory();
    const bool is_packed = !is_link && file.is_regular_file() && is_archive(path);
    Entry entry{path, is_folder ? name : name_of_archive(path)};
    entry.upload = parse_upload_name(is_packed ? entry.name : name, is_folder);
    entry.can_be_read = (is_folder || is_packed) && !(entry.upload && entry.upload->is_text);
    if (exported.contains(name)) entry.exported = exported.at(name);
    entries.push_back(std::move(entry));
  }

  std::ranges::sort(entries, {}, [](const Entry& each) {
    return std::tuple(each.account(), each.upload ? each.upload->file_id : "", each.path);
  });
  return entries;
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
void check_is_class(const std::vector<Entry>& entries, const fs::path& of,
                    const lab::StageFolder& stage) {
  const auto has_name_of_part = [&](const Entry& entry) {
    return std::ranges::contains(stage.parts, entry.name, &lab::Part::folder);
  };
  const bool are_minority =
      2 * std::ranges::count_if(entries, has_name_of_part) < std::ssize(entries);

  for (const Entry& entry : entries) {
    if (!is_inside_submission(entry.name, stage)) continue;
    if (are_minority && has_name_of_part(entry)) continue;
    throw lab::Failure(
        fmt::format("{} is a submission itself; pass the folder that contains it. If \"{}\" is a "
                    "student, rename that entry",
                    of.string(), entry.name));
  }
}

/// A report or a loose file beside an archive is no version of the work, but part of that upload.
void add_other_files(const std::vector<Attempt>& others, const lab::StageFolder& stage,
                     std::vector<Attempt>& attempts) {
  if (attempts.empty()) {
    attempts = others;
    return;
  }
  for (const Attempt& other : others) {
    const std::string& file = other.ungraded.front();
    if (!is_note(file, stage)) attempts.back().ungraded.push_back(file);
  }
}

class ClassReader {
 public:
  ClassReader(const lab::StageFolder& stage, Enrollment& enrollment, bool is_of_course)
      : stage_(stage), enrollment_(enrollment), is_of_course_(is_of_course) {}

  void add_repositories(const fs::path& list) {
    std::map<std::string, std::string> lines;  // by student
    for (const auto& [who, remote, where] : read_students(list)) {
      if (remote.empty() && fs::weakly_canonical(list) == fs::weakly_canonical(enrollment_.file()))
        continue;
      if (remote.empty()) {
        throw lab::Failure(
            fmt::format("{}: \"{:.60}\" has no git URL; expected one line per student: NAME URL",
                        where, who.label()));
      }
      const std::string name = enrollment_.admit_listed(who, where);
      if (name.empty()) continue;

      Student& student = students_[name];
      const bool has_other = !student.remotes.empty() && !student.remotes.contains(remote);
      if (const auto [first, is_first] = lines.emplace(name, where); !is_first || has_other)
        enrollment_.reject(where, namesakes_problem(name, is_first ? student.list : first->second));
      student.remotes = {remote};
      student.list = fs::weakly_canonical(list);
    }
  }

  /// Adds an attempt for each upload in `source`, a folder or an archive of the whole class.
  void add_uploads(const fs::path& source) {
    const TemporaryFolder scratch;
    const bool is_folder = fs::is_directory(source);
    if (!is_folder) {
      Quota quota = class_quota;
      unpack_archive(Descriptor(open(source.c_str(), O_RDONLY | O_CLOEXEC)), scratch.path(), quota);
    }

    std::vector<Entry> entries =
        entries_in(folder_of_students(is_folder ? source : scratch.path(), stage_));
    if (entries.empty()) {
      throw lab::Failure(fmt::format(
          "{} contains no submissions; it needs a folder or a zip file for each student",
          source.string()));
    }
    check_is_class(entries, source, stage_);
    identify(entries, fs::proximate(source));
    enrollment_.check();
    add_attempts(entries, download_time(source));
  }

  std::vector<Student> students() {
    enrollment_.check();
    std::vector<Student> all;
    for (auto& [name, student] : students_) {
      student.name = name;
      student.team.insert(name);
      all.push_back(std::move(student));
    }
    return all;
  }

 private:
  void identify(std::vector<Entry>& entries, const fs::path& source) {
    const auto where = [&](const Entry& entry) {
      return printable_line((source / entry.path.filename()).string());
    };

    std::map<std::string, const Entry*> firsts;  // by student
    for (Entry& entry : entries) {
      if (!entry.can_be_read && !entry.upload) continue;
      entry.students = owners_of(entry, where(entry));

      for (const std::string& name : entry.students) {
        const Entry& first = *firsts.emplace(name, &entry).first->second;
        if (&first != &entry && (!entry.upload || first.account() != entry.account())) {
          enrollment_.reject(where(entry), namesakes_problem(name, where(first)));
        } else if (entry.upload) {
          note_account(name, entry.account(), where(entry));
        }
      }
    }

    // A stray file isn't evidence of a new student.
    for (Entry& entry : entries) {
      if (entry.can_be_read || entry.upload) continue;
      entry.students = {
          enrollment_.find({entry.name}, where(entry) + " (neither a folder nor a zip file)")};
    }
  }

  plan::Team owners_of(const Entry& entry, const std::string& where) {
    plan::Team owners;
    if (entry.exported) {
      for (const Identity& who : entry.exported->students)
        owners.insert(enrollment_.admit_uploader(who, where));
    } else if (!entry.upload) {
      owners.insert(enrollment_.admit_uploader({entry.name}, where));
    } else if (entry.upload->account.empty()) {
      enrollment_.reject(where, "this download is anonymous; turn off anonymous grading in Canvas");
    } else {
      const Identity& who = is_of_course_ ? entry.upload->in_course : entry.upload->in_assignment;
      owners.insert(enrollment_.admit_uploader(who, where));
    }
    owners.erase("");
    return owners;
  }

  void note_account(const std::string& name, const std::string& account, const std::string& where) {
    std::string& known = students_[name].account;
    if (!known.empty() && known != account)
      enrollment_.reject(where, namesakes_problem(name, known));
    known = account;
  }

  void add_attempts(const std::vector<Entry>& entries, plan::Timestamp downloaded) {
    std::vector<Attempt> attempts(entries.size());
    lab::parallel_for(entries.size(), [&](std::size_t i) {
      if (!lab::DelayedInterrupt::is_pending()) attempts[i] = attempt_in(entries[i]);
    });
    if (lab::DelayedInterrupt::is_pending()) return;

    plan::ByStudent<std::vector<Attempt>> readable;
    plan::ByStudent<std::vector<Attempt>> others;
    for (std::size_t i = 0; i < entries.size(); ++i) {
      for (const std::string& name : entries[i].students) {
        Student& student = students_[name];
        student.team.insert(entries[i].students.begin(), entries[i].students.end());
        student.collected = std::max(student.collected, downloaded);
        (entries[i].can_be_read ? readable : others)[name].push_back(attempts[i]);
      }
    }

    for (const auto& [name, files] : others) add_other_files(files, stage_, readable[name]);
    for (auto& [name, all] : readable)
      std::ranges::move(all, std::back_inserter(students_[name].attempts));
  }

  Attempt attempt_in(const Entry& entry) const {
    const std::string name = printable_line(entry.path.filename().string());
    Attempt attempt =
        entry.can_be_read
            ? read_upload(stage_, entry.path)
            : Attempt{.problem = name + " is neither a folder nor a zip file", .ungraded = {name}};
    if (entry.exported) attempt.time = entry.exported->time;
    attempt.is_marked_late = entry.upload && entry.upload->is_marked_late;
    return attempt;
  }

  const lab::StageFolder& stage_;
  Enrollment& enrollment_;
  const bool is_of_course_;
  plan::ByStudent<Student> students_;
};

}  // namespace

std::vector<Student> read_class(const lab::StageFolder& stage, const std::vector<fs::path>& sources,
                                Enrollment& enrollment, bool is_of_course) {
  for (const fs::path& source : sources) {
    if (!fs::exists(source)) throw lab::Failure(fmt::format("there is no {}", source.string()));
    if (has_results(source))
      throw lab::Failure(fmt::format("{} contains results, not submissions", source.string()));
  }
  const auto has_uploads = [](const fs::path& source) {
    return fs::is_directory(source) || is_archive(source);
  };

  // The lists come first, because they can add the students whom an upload names.
  ClassReader reader(stage, enrollment, is_of_course);
  for (const fs::path& source : sources) {
    if (!has_uploads(source)) reader.add_repositories(fs::proximate(source));
  }
  for (const fs::path& source : sources) {
    if (has_uploads(source)) reader.add_uploads(source);
  }
  return reader.students();
}

std::string namesakes_problem(const std::string& student, const std::string& other_submission) {
  return fmt::format(
      "{} already has a submission, from {}; if these are two students, name each by an ID",
      student, other_submission);
}

}  // namespace octet::classroom
