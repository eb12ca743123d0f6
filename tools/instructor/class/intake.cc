#include "tools/instructor/class/intake.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "runtime/text/count_of.h"
#include "tools/instructor/class/gradebook/publication.h"
#include "tools/instructor/class/grading/preconditions.h"
#include "tools/shared/process/interrupt.h"

namespace octet::classroom {

Intake::Intake(const lab::Project& project, Job& job) : project_(project), job_(job) {
  folder_.migrate();
  enrollment_.emplace(folder_.read_roster(), job.course, job.enrolls_unknown);
  records_ = folder_.read(enrollment_->roster());
}

Marks Intake::saved_marks() const {
  const auto marks = records_.marks.find(job_.assignment.name);
  return marks == records_.marks.end() ? Marks() : marks->second;
}

void Intake::resolve_course() {
  std::set<std::string> begun = {job_.assignment.name};
  for (const auto& [name, submitted] : records_.assignments) begun.insert(name);
  for (const auto& [name, marks] : records_.marks) begun.insert(name);

  // A snapshot can't be made up for later, so a wrong name in the course file must not prevent it.
  if (job_.snapshot_only) begun.clear();
  job_.course = enrollment_->resolved(job_.course, begun);
  job_.course.results = job_.root;
  job_.assignment = job_.course.assignment(job_.assignment.name);
}

void Intake::accept() {
  enrollment_->check();
  folder_.save_roster(enrollment_->roster());
  if (!enrollment_->is_first_collection() && !enrollment_->newcomers().empty())
    fmt::print("new on the roster: {}\n", fmt::join(enrollment_->newcomers(), ", "));
  if (!job_.closes) return;

  const std::size_t count =
      confirm_shown(job_.assignment.name, records_.publications, job_.clock());
  folder_.save_publications(records_.publications);
  fmt::print("confirmed the last list of {}, which had {}\n", job_.assignment.name,
             count_of(count, "student"));
}

plan::Names Intake::collect(Budgets& budgets, std::vector<Student>& unfetched) {
  const std::vector<Student> listed = read_submissions();
  if (lab::DelayedInterrupt::is_pending()) return {};

  resolve_course();
  check_for_namesakes(listed);
  check_for_renaming(listed);
  accept();

  for (const plan::Assignment& each : job_.course.assignments) {
    const bool is_due = each.kind == plan::AssignmentKind::lab && each.due <= job_.clock();
    if (each.name == job_.assignment.name || (job_.is_of_term && is_due))
      folder_.add(each.name, listed, job_.clock());
  }
  unfetched = folder_.fetch(listed, budgets, budgets.glance(), job_.clock);

  plan::Names names;
  for (const Student& student : listed) names.insert(student.name);
  return names;
}

std::vector<Student> Intake::read_submissions() {
  const lab::StageFolder& stage = job_.assignment.stage;
  const bool is_of_course = !job_.course.file.empty() || !job_.course.roster.empty();
  std::vector<Student> listed = read_class(project_.stage(std::to_string(stage.number)),
                                           job_.sources, *enrollment_, is_of_course);
  if (lab::DelayedInterrupt::is_pending()) return {};

  // A snapshot of repositories doesn't depend on the starter.
  if (std::ranges::any_of(listed, [](const Student& each) { return !each.attempts.empty(); }))
    check_starter(stage);
  check_stage(project_, stage, listed);

  if (job_.course.file.empty() && job_.assignment.has_deadline() &&
      std::ranges::all_of(listed, [](const Student& each) { return each.remotes.empty(); })) {
    throw lab::UsageError("--deadline applies only to a list of git repositories");
  }
  return listed;
}

/// Sections can be collected in separate runs, so their namesakes meet only in the records.
void Intake::check_for_namesakes(const std::vector<Student>& listed) {
  const AssignmentRecord& submitted = records_.assignments[job_.assignment.name];
  for (const Student& student : listed) {
    if (!submitted.contains(student.name)) continue;
    const StudentRecord& known = submitted.at(student.name);

    if (!student.account.empty() && !known.account.empty() && student.account != known.account)
      enrollment_->reject(student.account, namesakes_problem(student.name, known.account));

    const bool has_moved = !student.remotes.empty() && student.remotes != known.remotes;
    if (has_moved && student.list != known.list && std::filesystem::exists(known.list))
      enrollment_->reject(student.list, namesakes_problem(student.name, known.list));
  }
}

/// A new name for an old repository may be a new name for its owner, who must not get two rows. But
/// anyone can hand in a classmate's URL, so we can't conclude that either.
void Intake::check_for_renaming(const std::vector<Student>& listed) {
  if (job_.enrolls_unknown || !job_.course.roster.empty()) return;

  std::map<std::string, std::string> unlisted_owners;  // by remote
  for (const auto& [assignment, submitted] : records_.assignments) {
    for (const auto& [name, record] : submitted) {
      if (std::ranges::binary_search(listed, name, {}, &Student::name)) continue;
      for (const std::string& remote : record.remotes) unlisted_owners[remote] = name;
    }
  }

  for (const Student& student : listed) {
    if (student.remotes.empty() || !enrollment_->newcomers().contains(student.name)) continue;
    const auto owner = unlisted_owners.find(*student.remotes.begin());
    if (owner == unlisted_owners.end()) continue;
    enrollment_->reject(student.list,
                        fmt::format("{} is new, but has the repository of {}; keep the old name, "
                                    "or add --enroll if these are two students",
                                    student.name, owner->second));
  }
}

}  // namespace octet::classroom
