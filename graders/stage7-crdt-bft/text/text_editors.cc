#include "graders/stage7-crdt-bft/text/text_editors.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <deque>
#include <numeric>
#include <utility>

#include "graders/harness/graded_test.h"

namespace octet::crdt::grader {

using grading::fail;
using grading::log_step;

TextEditors::TextEditors(const std::vector<ReplicaId>& ids) {
  const std::vector<std::string> names = {"Ann", "Bob", "Cem"};
  for (std::size_t i = 0; i < ids.size(); ++i) {
    sites_.push_back({.name = names.at(i), .replica = make_text(ids[i])});
  }
  log_step(fmt::format("a new text begins, with replicas {}", fmt::join(ids, ", ")));
}

void TextEditors::insert(Editor editor, const std::string& anchor, const std::string& text) {
  Site& site = sites_.at(editor);
  const std::size_t index = site.text.find(anchor) + anchor.size();
  log_step(fmt::format("{} inserts \"{}\" at {} into \"{}\"", site.name, text, index, site.text));

  for (std::string& character : characters_of(text)) inserted_.insert(std::move(character));
  std::string expected = site.text;
  expected.insert(index, text);

  site.replica->insert(index, text);
  finish_edit(editor, expected);
}

void TextEditors::type(Editor editor, const std::string& anchor, const std::string& text) {
  std::string last = anchor;
  for (const std::string& character : characters_of(text)) {
    insert(editor, std::exchange(last, character), character);
  }
}

void TextEditors::erase(Editor editor, const std::string& text) {
  Site& site = sites_.at(editor);
  const std::size_t index = site.text.find(text);
  log_step(fmt::format("{} erases \"{}\" from \"{}\"", site.name, text, site.text));

  for (std::string& character : characters_of(text)) erased_.insert(std::move(character));
  std::string expected = site.text;
  expected.erase(index, text.size());

  site.replica->erase(index, text.size());
  finish_edit(editor, expected);
}

void TextEditors::finish_edit(Editor editor, const std::string& expected) {
  Site& site = sites_[editor];
  site.has_edited = true;
  const std::string shown = site.replica->text();
  if (shown != expected) {
    fail(fmt::format("{} must show \"{}\" after this edit, but shows \"{}\"", site.name, expected,
                     shown) +
         cite("7c.1"));
  }
  observe(editor);
}

std::size_t TextEditors::send(Editor editor) {
  Site& site = sites_.at(editor);
  if (!site.has_edited) return sent_.size() - 1;
  site.has_edited = false;

  log_step(fmt::format("{} sends changes {}", site.name, sent_.size()));
  site.received.insert(sent_.size());
  sent_.push_back(site.replica->take_changes());
  return sent_.size() - 1;
}

void TextEditors::receive(Editor editor, std::size_t changes) {
  Site& site = sites_.at(editor);
  log_step(fmt::format("{} sees \"{}\", and receives changes {}", site.name, site.text, changes));
  site.replica->receive(sent_.at(changes));
  site.received.insert(changes);
  observe(editor);
}

void TextEditors::exchange() {
  for (Editor editor = 0; editor < sites_.size(); ++editor) send(editor);
  for (Editor editor = 0; editor < sites_.size(); ++editor) {
    for (std::size_t changes = 0; changes < sent_.size(); ++changes) {
      if (!sites_[editor].received.contains(changes)) receive(editor, changes);
    }
  }

  for (const Site& site : sites_) {
    expect_all_characters(site);
    if (site.text == sites_[ann].text) continue;
    fail(fmt::format("{} and Ann have received the same changes, so they must show the same text; "
                     "but {} shows \"{}\", and Ann \"{}\"",
                     site.name, site.name, site.text, sites_[ann].text) +
         cite("7c.2"));
  }
}

void TextEditors::expect_convergence_in_any_order() const {
  std::vector<std::size_t> order(sent_.size());
  std::iota(order.begin(), order.end(), 0);
  do {
    expect_convergence_in_order(order);
  } while (std::ranges::next_permutation(order).found);
}

void TextEditors::expect_convergence_in_order(const std::vector<std::size_t>& order,
                                              std::optional<std::size_t> crash_after) const {
  constexpr ReplicaId unused_id = 1'000;
  auto replica = make_text(unused_id);
  for (std::size_t i = 0; i < order.size(); ++i) {
    if (i == crash_after) replica = restore_text(unused_id + 1, replica->save());
    replica->receive(sent_[order[i]]);
  }

  if (replica->text() == sites_[ann].text) return;
  if (crash_after) {
    log_step(fmt::format("a new replica is saved and restored after {} changes", *crash_after) +
             cite("7c.7").text());
  }
  fail(fmt::format("a new replica that receives the changes in the order {} must show \"{}\", as "
                   "Ann does; but it shows \"{}\"",
                   fmt::join(order, ", "), sites_[ann].text, replica->text()) +
       cite("7c.2", "7c.6"));
}

TextEditors::Backup TextEditors::save(Editor editor) {
  send(editor);
  log_step(fmt::format("{} saves a backup", sites_.at(editor).name));
  return {sites_.at(editor).replica->save(), sites_.at(editor).text};
}

void TextEditors::restore(Editor editor, const Backup& backup, ReplicaId id) {
  send(editor);
  const std::string name = sites_.at(editor).name;
  log_step(fmt::format("{} crashes, and restores \"{}\" with replica {}", name, backup.text, id));
  sites_[editor] = {.name = name, .replica = restore_text(id, backup.bytes)};

  observe(editor);
  if (sites_[editor].text == backup.text) return;
  fail(fmt::format("a replica that is restored from \"{}\" must show the same, but shows \"{}\"",
                   backup.text, sites_[editor].text) +
       cite("7c.7"));
}

/// Checks the editor's current text for unknown, duplicated, resurrected or reordered characters.
void TextEditors::observe(Editor editor) {
  Site& site = sites_[editor];
  const std::string text = site.replica->text();

  std::set<std::string> shown;
  for (const std::string& character : characters_of(text)) {
    const Violation problem =
        !inserted_.contains(character)    ? "was never inserted" + cite("7c.1")
        : !shown.insert(character).second ? "was inserted only once" + cite("7c.6")
        : site.erased.contains(character) ? "had already been erased at this replica" + cite("7c.5")
                                          : Violation();
    if (problem.empty()) continue;
    fail(fmt::format("{} shows \"{}\", but \"{}\" ", site.name, text, character) + problem);
  }

  for (std::string& character : characters_of(site.text)) {
    if (!shown.contains(character)) site.erased.insert(std::move(character));
  }

  site.text = text;
  expect_consistent_order(site);
}

/// Checks that a single total order of all characters, including erased ones, is consistent with
/// every state observed so far (Attiya et al. 2016).
void TextEditors::expect_consistent_order(const Site& site) {
  const std::vector<std::string> text = characters_of(site.text);
  for (std::size_t i = 1; i < text.size(); ++i) {
    const std::string& left = text[i - 1];
    const std::string& right = text[i];
    if (!successors_[left].emplace(right, site.name).second) continue;
    const std::string opposite = explain_order(right, left);
    if (opposite.empty()) continue;
    fail(fmt::format("{} shows \"{}\" before \"{}\", but {}", site.name, left, right, opposite) +
         cite("7c.3"));
  }
}

/// Returns a chain of observations that puts `first` before `second`, or "" if there is none.
std::string TextEditors::explain_order(const std::string& first, const std::string& second) const {
  std::map<std::string, std::string> proofs = {{first, ""}};
  for (std::deque<std::string> open = {first}; !open.empty(); open.pop_front()) {
    const auto neighbors = successors_.find(open.front());
    if (neighbors == successors_.end()) continue;

    const std::string so_far = proofs.at(open.front());
    for (const auto& [neighbor, who] : neighbors->second) {
      std::string proof = fmt::format("{}{}{} has shown \"{}\" before \"{}\"", so_far,
                                      so_far.empty() ? "" : ", and ", who, open.front(), neighbor);
      if (neighbor == second) return proof;
      if (proofs.emplace(neighbor, std::move(proof)).second) open.push_back(neighbor);
    }
  }
  return {};
}

void TextEditors::expect_all_characters(const Site& site) const {
  for (const std::string& character : inserted_) {
    const bool is_shown = site.text.find(character) != std::string::npos;
    if (is_shown != erased_.contains(character)) continue;
    fail(fmt::format("{} has received all changes, and {} \"{}\"; but it shows \"{}\"", site.name,
                     is_shown ? "somebody has erased" : "nobody has erased", character, site.text) +
         cite("7c.5"));
  }
}

std::vector<std::string> characters_of(const std::string& text) {
  std::vector<std::string> characters;
  for (const char byte : text) {
    const bool is_continuation = (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
    if (!is_continuation || characters.empty()) characters.emplace_back();
    characters.back() += byte;
  }
  return characters;
}

void for_each_id_order(const std::function<void(TextEditors&)>& scenario) {
  std::vector<ReplicaId> ids = {0, 300, ReplicaId{1} << 63};
  do {
    TextEditors editors(ids);
    scenario(editors);
  } while (std::ranges::next_permutation(ids).found);
}

}  // namespace octet::crdt::grader
