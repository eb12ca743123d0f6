#include "tools/instructor/class/gradebook/migration.h"

#include <algorithm>
#include <ranges>
#include <regex>

#include "tools/instructor/class/gradebook/record_format.h"
#include "tools/instructor/class/gradebook/scores_of_5_2.h"
#include "tools/instructor/class/gradebook/versions.h"
#include "tools/instructor/class/spreadsheets/table.h"

namespace octet::classroom {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

/// A row of the reasons.csv that the earlier release wrote last.
struct OldGrade {
  std::string student;
  std::string assignment;
  PublishedGrade grade;
  std::string status;
  std::string explanation;
};

int free_days_in(const std::string& explanation) {
  static const std::regex lateness(R"(^\d+ days? late \((\d{1,3}) free\))");
  std::smatch free;
  return std::regex_search(explanation, free, lateness) ? std::stoi(free[1]) : 0;
}

std::vector<OldGrade> read_old_grades(const fs::path& reasons) {
  if (!fs::exists(reasons)) return {};
  const auto table = read_table(reasons, [](const Table& each) { return each.has({"rule"}); });
  if (!table) return {};

  std::vector<OldGrade> grades;
  for (const Row& row : table->rows) {
    const auto number = [&](const char* title) {
      return number_in(table->cell(row, {title})).value_or(0);
    };
    const std::string rule = table->cell(row, {"rule"});

    const PublishedGrade grade{.points = number("points"),
                               .rule = rule.substr(0, rule.find(';')),
                               .raw_points = number("points of the tests"),
                               .commit = table->cell(row, {"commit"}),
                               .file = table->cell(row, {"result"}),
                               .full_points = static_cast<int>(number("of")),
                               .free_days = free_days_in(rule)};

    grades.push_back({.student = table->cell(row, {"student"}),
                      .assignment = table->cell(row, {"assignment"}),
                      .grade = grade,
                      .status = table->cell(row, {"status"}),
                      .explanation = rule});
  }
  return grades;
}

template <class Value>
Value parse_whole(const json& data, const fs::path& file) try {
  Value value = data.get<Value>();
  check_known(data, value, file);
  return value;
} catch (const json::exception&) {
  reject_damaged(file);
}

void merge_into(StudentRecord& record, const StudentRecord& other) {
  record.remotes.insert(other.remotes.begin(), other.remotes.end());
  record.first_seen.insert(other.first_seen.begin(), other.first_seen.end());
  record.group.insert(other.group.begin(), other.group.end());
  record.collected = std::max(record.collected, other.collected);
  if (record.problem.empty()) record.problem = other.problem;
  for (const Upload& upload : other.uploads) {
    if (!std::ranges::contains(record.uploads, upload)) record.uploads.push_back(upload);
  }
}

class Migration {
 public:
  explicit Migration(const fs::path& results) : results_(results) {
    roster_ = Roster(read<std::vector<Enrolled>>(folder_ / "roster.json"));
    publications_ = read<Publications>(folder_ / "published.json");
    records_ = read<Records>(folder_ / "records.json");

    for (const fs::path& file : json_files_in("marks")) marks_[file] = read<Marks>(file);
    for (const fs::path& file : json_files_in("scores")) scores_[file] = read_scores(file);
  }

  /// records.json comes last, so that an interruption makes us start over.
  void run() {
    if (oldest_ == record_format) return;
    const std::vector<OldGrade> grades = read_old_grades(results_ / "reasons.csv");
    if (oldest_ == 1) add_roster(grades);
    keep_grades(grades);

    store(folder_ / "roster.json",
          roster_.students() | std::views::values | std::ranges::to<std::vector>());
    store(folder_ / "published.json", publications_);
    for (const auto& [file, notes] : notes_) store(file, notes);
    for (const auto& [file, marks] : marks_) store(file, marks);
    for (const auto& [file, scores] : scores_) store(file, scores);
    store(folder_ / "records.json", records_);
  }

 private:
  void add_roster(const std::vector<OldGrade>& grades) {
    for (const fs::path& upload : fs::directory_iterator(folder_ / "uploads"))
      read_notes(upload / "notes.json");

    enroll_everyone(grades);
    merge_spellings();
    for (auto& [file, marks] : marks_) {
      marks = renamed(std::move(marks), ids_);
      share_marks(file.stem(), grades, marks);
    }
    for (auto& [file, scores] : scores_) {
      scores = renamed(std::move(scores), ids_);
      if (records_.assignments.contains(file.stem()) && scores.setup.empty())
        scores.collected = last_collection(file.stem(), records_);
    }
  }

  std::vector<fs::path> json_files_in(const char* name) const {
    std::vector<fs::path> files;
    for (const fs::path& file : fs::directory_iterator(folder_ / name)) {
      if (file.extension() == ".json") files.push_back(file);
    }
    return files;
  }

  template <class Value>
  Value read(const fs::path& file) {
    const std::optional<RecordFile> record = read_record(file);
    if (!record) return {};
    oldest_ = std::min(oldest_, record->version);
    return parse_whole<Value>(record->data, file);
  }

  RawScores read_scores(const fs::path& file) try {
    RecordFile record = read_record(file).value();
    oldest_ = std::min(oldest_, record.version);
    if (record.version > 1) return parse_whole<RawScores>(record.data, file);

    json versions = json::object();
    for (auto& [id, score] : record.data.at("versions").items()) {
      if (!score.value("has_result", true)) continue;
      const std::string doubt = score.value("needs_review", "");
      score["ungraded"] = json::array({doubt.empty() ? unlisted_files : doubt});
      score.erase("has_result");
      score.erase("needs_review");
      versions[id] = score;
    }
    record.data["versions"] = versions;

    const auto scores = parse_whole<RawScores>(record.data, file);
    return record.data.contains("histories") ? scores : with_histories(scores, records_);
  } catch (const json::exception&) {
    reject_damaged(file);
  }

  void read_notes(const fs::path& file) {
    std::optional<RecordFile> record = read_record(file);
    if (!record || record->version > 1) return;

    std::set<std::string> ungraded = {unlisted_files};
    for (const json& doubt : record->data.value("doubts", json::object())) ungraded.insert(doubt);
    record->data.erase("doubts");
    record->data["ungraded"] = ungraded;
    notes_[file] = parse_whole<Attempt>(record->data, file);
  }

  /// Format 1 had no roster. It named a student as each source did, in any case or with any name
  /// before her ID.
  void enroll_everyone(const std::vector<OldGrade>& grades) {
    std::vector<std::string> names;
    for (const OldGrade& each : grades) names.push_back(each.student);
    for (const auto& [assignment, submitted] : records_.assignments) {
      for (const auto& [name, record] : submitted) names.push_back(name);
    }
    for (const auto& [file, marks] : marks_) {
      for (const auto& [name, mark] : marks) names.push_back(name);
    }

    const auto key_of = [](const std::string& name) {
      return folded(identity_in(name).has_id() ? parenthesized_end(name) : name);
    };
    std::map<std::string, std::string> by_key;
    for (const auto& [label, student] : roster_.students()) by_key[key_of(student.id)] = student.id;
    for (const std::string& name : names) {
      std::string& id = by_key[key_of(name)];
      if (id.empty()) id = roster_.add({name});
      ids_[name] = id;
    }
  }

  void merge_spellings() {
    for (auto& [assignment, submitted] : records_.assignments) {
      AssignmentRecord merged;
      for (const auto& [name, record] : submitted) merge_into(merged[ids_.at(name)], record);
      submitted = std::move(merged);
    }
    records_ = renamed(std::move(records_), ids_);
  }

  /// Version 5.2 gave a score to the term's whole team, even if the assignment had no teams. Such a
  /// student has a grade without a mark, and an explanation that names her team.
  void share_marks(const std::string& assignment, const std::vector<OldGrade>& grades,
                   Marks& marks) const {
    std::map<std::string, std::string> owners;  // by team
    for (const OldGrade& each : grades) {
      if (each.assignment == assignment && marks.contains(ids_.at(each.student)))
        owners.emplace(team_in(each.explanation), ids_.at(each.student));
    }
    owners.erase("");

    for (const OldGrade& each : grades) {
      const auto owner = owners.find(team_in(each.explanation));
      if (each.assignment == assignment && owner != owners.end())
        marks.emplace(ids_.at(each.student), Mark{.partner = owner->second});
    }
  }

  /// Returns the "team of ann and bob" in an old explanation, or "".
  static std::string team_in(const std::string& explanation) {
    const std::size_t begin = explanation.find("; team of ");
    if (begin == std::string::npos) return {};
    return explanation.substr(begin, explanation.find(';', begin + 1) - begin);
  }

  /// Before format 3, only reasons.csv said which grades were final.
  void keep_grades(std::vector<OldGrade> grades) {
    for (auto& [assignment, students] : publications_) {
      for (auto& [student, publication] : students) publication.final_since = {};
    }

    // In format 1, a student who had changed her name had a second row, with a 0.
    std::ranges::stable_sort(grades, std::greater(), [](auto& each) { return each.grade.points; });
    std::set<const Publication*> done;
    const plan::Timestamp time = last_observation();
    for (OldGrade& each : grades) {
      if (each.status == "pending") continue;
      Publication& publication = publications_[each.assignment][id_of(each.student)];
      if (!done.insert(&publication).second) continue;

      each.grade.time = time;
      publication.add(each.grade);
      if (each.status == "final") publication.final_since = time;
    }
  }

  /// Our tables put an apostrophe before a name that looks like a formula.
  std::string id_of(const std::string& name) const {
    if (ids_.contains(name)) return ids_.at(name);
    plan::Names found = roster_.matches({name});
    if (found.empty()) found = roster_.matches({name.substr(name.starts_with('\'') ? 1 : 0)});
    return found.size() == 1 ? roster_.students().at(*found.begin()).id : name;
  }

  plan::Timestamp last_observation() const {
    std::set<plan::Timestamp> times = records_.fetches;
    for (const auto& [name, runs] : records_.runs) times.insert(runs.begin(), runs.end());
    for (const auto& [file, marks] : marks_) {
      for (const auto& [name, mark] : marks) times.insert(mark.time);
    }
    return times.empty() ? plan::Timestamp() : *times.rbegin();
  }

  const fs::path results_;
  const fs::path folder_ = results_ / "_records";
  int oldest_ = record_format;

  Roster roster_;
  Publications publications_;
  Records records_;
  std::map<fs::path, Marks> marks_;
  std::map<fs::path, RawScores> scores_;
  std::map<fs::path, Attempt> notes_;
  Renaming ids_;  // by old name
};

}  // namespace

void migrate_records(const fs::path& results) {
  Migration(results).run();
}

}  // namespace octet::classroom
