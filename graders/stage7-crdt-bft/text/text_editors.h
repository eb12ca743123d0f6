#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "stage7-crdt-bft/api/solution.h"

namespace octet::crdt::grader {

/// People who edit one text, each in their own replica. All characters that they insert differ. So
/// after each step this class checks where each character is, and ends the test if one is wrong.
class TextEditors {
 public:
  using Editor = std::size_t;
  struct Backup {
    Bytes bytes;
    std::string text;
  };

  /// One editor for each of these ids.
  explicit TextEditors(const std::vector<ReplicaId>& ids);

  /// Inserts a text behind `anchor`, which the editor sees. "" is the beginning of the text.
  void insert(Editor editor, const std::string& anchor, const std::string& text);
  /// The same, but one character after the other.
  void type(Editor editor, const std::string& anchor, const std::string& text);
  void erase(Editor editor, const std::string& text);

  /// Takes the editor's changes, if there are new ones. Returns the number of the latest changes,
  /// for receive().
  std::size_t send(Editor editor);
  void receive(Editor editor, std::size_t changes);

  /// All send their changes and receive those that they do not have. Expects that they end with the
  /// same text, in which no character is missing.
  void exchange();

  /// Expects that new replicas end with the same text, in whatever order they receive all changes.
  void expect_convergence_in_any_order() const;
  /// The same for this order. The replica crashes after `crash_after` changes, and is restored.
  void expect_convergence_in_order(const std::vector<std::size_t>& order,
                                   std::optional<std::size_t> crash_after = {}) const;

  Backup save(Editor editor);
  /// The editor's replica crashes. A new one, with this id, goes on from the backup.
  void restore(Editor editor, const Backup& backup, ReplicaId id);

  const std::string& text(Editor editor) const { return sites_.at(editor).text; }
  std::size_t sent() const { return sent_.size(); }

 private:
  struct Site {
    std::string name;
    std::unique_ptr<AnyText> replica;
    std::string text = {};                // what it shows
    bool has_edited = false;              // since it last sent its changes
    std::set<std::string> erased = {};    // characters that it has shown, and shows no more
    std::set<std::size_t> received = {};  // numbers of changes
  };

  void finish_edit(Editor editor, const std::string& expected);
  void observe(Editor editor);
  void expect_consistent_order(const Site& site);
  std::string explain_order(const std::string& first, const std::string& second) const;
  void expect_all_characters(const Site& site) const;

  std::vector<Site> sites_;
  std::vector<Bytes> sent_;
  std::set<std::string> inserted_;  // characters
  std::set<std::string> erased_;    // characters
  /// For each character, those that stood next to it on the right, and who has shown that.
  std::map<std::string, std::map<std::string, std::string>> successors_;
};

inline constexpr TextEditors::Editor ann = 0;
inline constexpr TextEditors::Editor bob = 1;
inline constexpr TextEditors::Editor cem = 2;

/// Splits UTF-8 into characters.
std::vector<std::string> characters_of(const std::string& text);

/// Plays a scenario with three editors and every order of their ids, because ids may decide which
/// of two concurrent edits comes first.
void for_each_id_order(const std::function<void(TextEditors&)>& scenario);

}  // namespace octet::crdt::grader
