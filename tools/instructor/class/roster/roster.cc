#include "tools/instructor/class/roster/roster.h"

#include <fmt/format.h>

#include <algorithm>

#include "tools/instructor/class/spreadsheets/table.h"
#include "tools/shared/console/errors.h"

namespace octet::classroom {
namespace {

constexpr std::string Identity::* id_fields[] = {&Identity::login, &Identity::email,
                                                 &Identity::sis_id, &Identity::canvas_id};

plan::Names look_up(const std::map<std::string, plan::Names>& index, const std::string& text) {
  const auto found = index.find(folded(text));
  return text.empty() || found == index.end() ? plan::Names() : found->second;
}

bool contradict(const Identity& one, const Identity& other) {
  return std::ranges::any_of(id_fields, [&](const auto field) {
    return !(one.*field).empty() && !(other.*field).empty() &&
           folded(one.*field) != folded(other.*field);
  });
}

}  // namespace

Roster::Roster(const std::vector<Enrolled>& students) {
  for (const Enrolled& student : students) insert(student);
}

plan::Names Roster::matches(const Identity& who) const {
  if (!who.has_id()) return matches_of_text(who.name);

  plan::Names found;
  for (const auto field : id_fields) {
    for (const std::string& label : look_up(by_id_, who.*field)) {
      if (folded(students_.at(label).identity.*field) == folded(who.*field)) found.insert(label);
    }
  }
  if (!found.empty()) return found;

  // We may know her only by a name from a list, which is often her login or address.
  const auto is_someone_else = [&](const std::string& label) {
    return contradict(students_.at(label).identity, who);
  };
  for (const std::string& id : {who.login, who.email, who.sis_id}) found.merge(matches_of_text(id));
  std::erase_if(found, is_someone_else);
  if (!found.empty()) return found;

  found = matches_of_text(who.name);
  std::erase_if(found, is_someone_else);
  return found;
}

plan::Names Roster::matches_of_text(const std::string& text) const {
  if (plan::Names found = look_up(by_label_, text); !found.empty()) return found;
  if (plan::Names found = look_up(by_id_, parenthesized_end(text)); !found.empty()) return found;

  plan::Names found = look_up(by_id_, text);
  found.merge(look_up(by_name_, first_name_first(text)));
  return found;
}

bool Roster::can_tell_apart(const Identity& who) const {
  return std::ranges::any_of(id_fields, [&](const auto field) {
    const auto has_it = [&](const auto& each) { return !(each.second.identity.*field).empty(); };
    return !(who.*field).empty() && std::ranges::all_of(students_, has_it);
  });
}

std::string Roster::add(const Identity& who) {
  const Identity identity = who.has_id() ? who : identity_in(who.name);
  std::string id = identity.label();

  // A student who has since been renamed may have had this label.
  const auto has_id = [&](const auto& each) { return each.second.id == id; };
  while (std::ranges::any_of(students_, has_id)) id += '+';
  return insert({id, identity});
}

std::string Roster::update(const std::string& label, const Identity& current) {
  Enrolled student = students_.at(label);
  if (!current.name.empty() && current.name != student.identity.name) {
    student.former_names.insert(student.identity.name);
    student.identity.name = current.name;
  }
  for (const auto field : id_fields) {
    if (!(current.*field).empty()) student.identity.*field = current.*field;
  }
  if (student.identity == students_.at(label).identity) return label;

  for (Index* const index : {&by_label_, &by_id_, &by_name_}) {
    for (auto& [text, labels] : *index) labels.erase(label);
  }
  students_.erase(label);
  return insert(student);
}

std::string Roster::insert(const Enrolled& student) {
  std::string label = student.identity.label();
  if (!look_up(by_label_, label).empty())
    throw lab::Failure(fmt::format("two students are called {}; give each an ID", label));

  students_[label] = student;
  by_label_[folded(label)].insert(label);
  for (const auto field : id_fields) by_id_[folded(student.identity.*field)].insert(label);
  by_name_[folded(first_name_first(student.identity.name))].insert(label);
  for (const std::string& name : student.former_names)
    by_name_[folded(first_name_first(name))].insert(label);
  return label;
}

Renaming Roster::labels_by_id() const {
  Renaming labels;
  for (const auto& [label, student] : students_) labels[student.id] = label;
  return labels;
}

Renaming Roster::ids_by_label() const {
  Renaming ids;
  for (const auto& [label, student] : students_) ids[label] = student.id;
  return ids;
}

}  // namespace octet::classroom
