#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <optional>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/stage7-crdt-bft/text/text_editors.h"
#include "testing/random.h"

namespace octet::crdt::grader {
namespace {

/// Three users editing at random positions, with crashes and with reordered, duplicated and delayed
/// changes.
class RandomEditors {
 public:
  explicit RandomEditors(std::uint64_t run)
      : random_(grading::seed() + run, "editors"),
        editors_({random_.next(), random_.next(), random_.next()}) {}

  void act() {
    const TextEditors::Editor editor = random_.below(3);
    const std::uint64_t what = random_.below(100);

    // Of 100 actions, 40 are insertions (half of them taken back, in some runs), 15 are erasures,
    // 15 send changes, 25 receive some, and 5 take Ann back to her last backup.
    if (what < 20 && takes_back_) {
      take_back(editor);
    } else if (what < 40) {
      insert(editor);
    } else if (what < 55) {
      erase(editor);
    } else if (what < 70) {
      editors_.send(editor);
    } else if (what < 95 && editors_.sent() > 0) {
      editors_.receive(editor, random_.below(editors_.sent()));
    } else if (editor == ann) {
      if (backup_) editors_.restore(editor, *backup_, random_.next());
      backup_ = editors_.save(editor);
    }
  }

  void finish() {
    editors_.exchange();

    std::vector<std::size_t> order(editors_.sent());
    std::iota(order.begin(), order.end(), 0);
    grading::shuffle(order, random_);
    editors_.expect_convergence_in_order(order, order.size() / 2);
  }

 private:
  /// Inserts up to three new characters at a random position and returns them.
  std::string insert(TextEditors::Editor editor) {
    std::string text;
    for (std::uint64_t count = 1 + random_.below(3); count > 0; --count) text += new_character();

    const std::vector<std::string> anchors = characters_of(editors_.text(editor));
    const std::uint64_t anchor = random_.below(anchors.size() + 1);
    editors_.insert(editor, anchor == 0 ? "" : anchors[anchor - 1], text);
    return text;
  }

  /// Inserts and immediately erases, so that the newest characters are tombstones, and often
  /// restarts the replica.
  void take_back(TextEditors::Editor editor) {
    editors_.erase(editor, insert(editor));
    if (grading::one_in(random_, 2)) {
      editors_.restore(editor, editors_.save(editor), random_.next());
    }
  }

  void erase(TextEditors::Editor editor) {
    const std::vector<std::string> characters = characters_of(editors_.text(editor));
    if (characters.empty()) return;

    const std::uint64_t first = random_.below(characters.size());
    const std::uint64_t end = std::min(characters.size(), first + 1 + random_.below(4));
    std::string text;
    for (std::uint64_t i = first; i < end; ++i) text += characters[i];
    editors_.erase(editor, text);
  }

  /// Returns a unique character: a to z, followed by two-byte letters from U+0100.
  std::string new_character() {
    const unsigned number = used_++;
    constexpr unsigned ascii_letters = 26;
    if (number < ascii_letters) return {static_cast<char>('a' + number)};

    // In UTF-8, the code point's upper five bits go in the first byte, and six in the second.
    const unsigned code = 0x100 + number - ascii_letters;
    return {static_cast<char>(0xC0 | (code >> 6)), static_cast<char>(0x80 | (code & 0x3F))};
  }

  grading::Random random_;
  TextEditors editors_;
  std::optional<TextEditors::Backup> backup_;
  unsigned used_ = 0;
  bool takes_back_ = grading::one_in(random_, 2);  // people often erase what they have just typed
};

GRADED_TEST(Text, RandomEdits, 2,
            "replicas converge after random edits, however their changes are delayed, reordered or "
            "duplicated" +
                cite("7c.1", "7c.2", "7c.3", "7c.4", "7c.5", "7c.6", "7c.7")) {
  // Short runs come first, because they are easier to understand.
  for (std::uint64_t run = 0; run < 300; ++run) {
    RandomEditors editors(run);
    for (std::uint64_t step = 0; step < 5 + run / 4; ++step) editors.act();
    editors.finish();
  }
}

}  // namespace
}  // namespace octet::crdt::grader
