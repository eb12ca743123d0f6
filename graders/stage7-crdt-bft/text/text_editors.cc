#include "graders/stage7-crdt-bft/text/text_editors.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <numeric>
#include <utility>

#include "graders/dsl/graded_test.h"

namespace octet::crdt::trial {

using grading::fail;
using grading::tell;

TextEditors::TextEditors(const std::vector<ReplicaId>& ids) {
  const std::vector<std::string> names = {"Ann", "Bob", "Cem"};
  for (std::size_t i = 0; i < ids.size(); ++i) {
    people_.push_back({.name = names.at(i), .replica = make_text(ids[i])});
  }
  tell(fmt::format("a new text begins, with replicas {}", fmt::join(ids, ", ")));
}

void TextEditors::insert(Editor editor, const std::string& anchor, const std::string& text) {
  Person& person = people_.at(editor);
  const std::size_t index = person.text.find(anchor) + anchor.size();
  tell(fmt::format("{} inserts \"{}\" at {} into \"{}\"", person.name, text, index, person.text));
  for (std::string& character : characters_of(text)) inserted_.insert(std::move(character));
  std::string expected = person.text;
  expected.insert(index, text);
  person.replica->insert(index, text);
  finish_edit(editor, expected);
}

void TextEditors::type(Editor editor, const std::string& anchor, const std::string& text) {
  std::string last = anchor;
  for (const std::string& character : characters_of(text)) {
    insert(editor, std::exchange(last, character), character);
  }
}

void TextEditors::erase(Editor editor, const std::string& text) {
  Person& person = people_.at(editor);
  const std::size_t index = person.text.find(text);
  tell(fmt::format("{} erases \"{}\" from \"{}\"", person.name, text, person.text));
  for (std::string& character : characters_of(text)) erased_.insert(std::move(character));
  std::string expected = person.text;
  expected.erase(index, text.size());
  person.replica->erase(index, text.size());
  finish_edit(editor, expected);
}

void TextEditors::finish_edit(Editor editor, const std::string& expected) {
  Person& person = people_[editor];
  person.has_edited = true;
  const std::string shown = person.replica->text();
  if (shown != expected) {
    fail(fmt::format("{} must show \"{}\" after this edit, but shows \"{}\" (7c.1)", person.name,
                     expected, shown));
  }
  observe(editor);
}

std::size_t TextEditors::send(Editor editor) {
  Person& person = people_.at(editor);
  if (!std::exchange(person.has_edited, false)) return sent_.size() - 1;
  tell(fmt::format("{} sends changes {}", person.name, sent_.size()));
  person.received.insert(sent_.size());
  sent_.push_back(person.replica->take_changes());
  return sent_.size() - 1;
}

void TextEditors::receive(Editor editor, std::size_t changes) {
  Person& person = people_.at(editor);
  tell(fmt::format("{} sees \"{}\", and receives changes {}", person.name, person.text, changes));
  person.replica->receive(sent_.at(changes));
  person.received.insert(changes);
  observe(editor);
}

void TextEditors::exchange() {
  for (Editor editor = 0; editor < people_.size(); ++editor) send(editor);
  for (Editor editor = 0; editor < people_.size(); ++editor) {
    for (std::size_t changes = 0; changes < sent_.size(); ++changes) {
      if (!people_[editor].received.contains(changes)) receive(editor, changes);
    }
  }
  for (const Person& person : people_) {
    expect_all_characters(person);
    if (person.text == people_[ann].text) continue;
    fail(
        fmt::format("{} and Ann have received the same changes, so they must show the same text; "
                    "but {} shows \"{}\", and Ann \"{}\" (7c.2)",
                    person.name, person.name, person.text, people_[ann].text));
  }
}

void TextEditors::expect_any_order() const {
  std::vector<std::size_t> order(sent_.size());
  std::iota(order.begin(), order.end(), 0);
  do {
    expect_order(order);
  } while (std::ranges::next_permutation(order).found);
}

void TextEditors::expect_order(const std::vector<std::size_t>& order,
                               std::optional<std::size_t> crash_after) const {
  auto replica = make_text(1'000);
  for (std::size_t i = 0; i < order.size(); ++i) {
    if (i == crash_after) replica = restore_text(1'001, replica->save());
    replica->receive(sent_[order[i]]);
  }
  if (replica->text() == people_[ann].text) return;
  if (crash_after) {
    tell(fmt::format("a new replica is saved and restored after {} changes (7c.7)", *crash_after));
  }
  fail(
      fmt::format("a new replica that receives the changes in the order {} must show \"{}\", as "
                  "Ann does; but it shows \"{}\" (7c.2, 7c.6)",
                  fmt::join(order, ", "), people_[ann].text, replica->text()));
}

TextEditors::Backup TextEditors::save(Editor editor) {
  send(editor);
  tell(fmt::format("{} saves a backup", people_.at(editor).name));
  return {people_.at(editor).replica->save(), people_.at(editor).text};
}

void TextEditors::restore(Editor editor, const Backup& backup, ReplicaId id) {
  send(editor);
  const std::string name = people_.at(editor).name;
  tell(fmt::format("{} crashes, and restores \"{}\" with replica {}", name, backup.text, id));
  people_[editor] = {.name = name, .replica = restore_text(id, backup.bytes)};
  observe(editor);
  if (people_[editor].text == backup.text) return;
  fail(fmt::format(
      "a replica that is restored from \"{}\" must show the same, but shows \"{}\" (7c.7)",
      backup.text, people_[editor].text));
}

/// Checks what the editor sees now.
void TextEditors::observe(Editor editor) {
  Person& person = people_[editor];
  const std::string text = person.replica->text();
  std::set<std::string> shown;
  for (const std::string& character : characters_of(text)) {
    const char* const problem = !inserted_.contains(character)      ? "was never inserted"
                                : !shown.insert(character).second   ? "was inserted once (7c.6)"
                                : person.erased.contains(character) ? "was erased there (7c.5)"
                                                                    : nullptr;
    if (problem == nullptr) continue;
    fail(fmt::format("{} shows \"{}\", but \"{}\" {}", person.name, text, character, problem));
  }
  for (std::string& character : characters_of(person.text)) {
    if (!shown.contains(character)) person.erased.insert(std::move(character));
  }
  person.text = text;
  expect_one_order(person);
}

/// One order of all characters, even of those that are erased by now, must agree with all texts
/// that anybody has shown (Attiya et al. 2016).
void TextEditors::expect_one_order(const Person& person) {
  const std::vector<std::string> text = characters_of(person.text);
  for (std::size_t i = 1; i < text.size(); ++i) {
    const std::string& left = text[i - 1];
    const std::string& right = text[i];
    if (!next_[left].emplace(right, person.name).second) continue;
    const std::string opposite = proof(right, left);
    if (opposite.empty()) continue;
    fail(fmt::format("{} shows \"{}\" before \"{}\", but {} (7c.3)", person.name, left, right,
                     opposite));
  }
}

/// Why one character stands before another one, or nothing if no text says so.
std::string TextEditors::proof(const std::string& first, const std::string& second) const {
  std::map<std::string, std::string> proofs = {{first, ""}};
  for (std::deque<std::string> open = {first}; !open.empty(); open.pop_front()) {
    const auto neighbours = next_.find(open.front());
    if (neighbours == next_.end()) continue;
    const std::string so_far = proofs.at(open.front());
    for (const auto& [neighbour, who] : neighbours->second) {
      std::string proof = fmt::format("{}{}{} has shown \"{}\" before \"{}\"", so_far,
                                      so_far.empty() ? "" : ", and ", who, open.front(), neighbour);
      if (neighbour == second) return proof;
      if (proofs.emplace(neighbour, std::move(proof)).second) open.push_back(neighbour);
    }
  }
  return {};
}

void TextEditors::expect_all_characters(const Person& person) const {
  for (const std::string& character : inserted_) {
    const bool is_shown = person.text.find(character) != std::string::npos;
    if (is_shown != erased_.contains(character)) continue;
    fail(fmt::format("{} has received all changes, and {} \"{}\"; but it shows \"{}\" (7c.5)",
                     person.name, is_shown ? "somebody has erased" : "nobody has erased", character,
                     person.text));
  }
}

std::vector<std::string> characters_of(const std::string& text) {
  std::vector<std::string> characters;
  for (const char byte : text) {
    const bool goes_on = (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
    if (!goes_on || characters.empty()) characters.emplace_back();
    characters.back() += byte;
  }
  return characters;
}

void with_all_ids(const std::function<void(TextEditors&)>& scenario) {
  std::vector<ReplicaId> ids = {0, 300, ReplicaId{1} << 63};
  do {
    TextEditors editors(ids);
    scenario(editors);
  } while (std::ranges::next_permutation(ids).found);
}

}  // namespace octet::crdt::trial
