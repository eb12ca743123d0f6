// Part 7c: collaborative editing. Start with the short scenarios in this file before reading
// text_random_test.cc. After each edit, TextEditors (text_editors.h) checks the position of every
// character.

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage7-crdt-bft/text/text_editors.h"
#include "runtime/random.h"
#include "runtime/text/untrusted_text.h"

namespace octet::crdt::grader {
namespace {

/// Substitutes capital letters based on the seed, to prevent a solution from hardcoding the result.
std::string drawn(std::string text) {
  std::uint64_t next = mix(grading::seed(), text) % 26;
  for (char& character : text) character = static_cast<char>('A' + next++ % 26);
  return text;
}

GRADED_TEST(Text, OneEditor, 1,
            "a replica shows its own edits immediately, at the position where they were made" +
                cite("7c.1")) {
  TextEditors editors(/*ids=*/{42});
  editors.type(ann, "", "world");
  editors.insert(ann, "d", " catnip");
  editors.erase(ann, "orl");
  editors.insert(ann, "w", "ö");
  editors.insert(ann, "w", "");
  editors.insert(ann, "", "¡");
  editors.erase(ann, "n");
  editors.insert(ann, "d", "🙂!");

  editors.erase(ann, editors.text(ann));
  editors.type(ann, "", drawn("12345"));
}

GRADED_TEST(Text, ReplicasConverge, 1,
            "replicas that have received the same changes show the same text" + cite("7c.2")) {
  for_each_id_order([](TextEditors& editors) {
    editors.insert(ann, "", "abcdef");
    editors.exchange();

    editors.insert(ann, "a", "1");
    editors.erase(bob, "cd");
    editors.type(cem, "f", "23");
    editors.exchange();

    editors.erase(ann, "2");
    editors.insert(bob, "1", drawn("45"));
    editors.exchange();

    editors.insert(ann, "a", "");  // both edits are no-ops
    editors.erase(bob, "");
    editors.exchange();

    editors.insert(ann, "a", "6");
    editors.exchange();
  });
}

GRADED_TEST(Text, ConcurrentInsertsCommute, 2,
            "replicas show the same text after concurrent edits at one position, in whatever order "
            "the changes arrive" +
                cite("7c.2", "7c.6")) {
  for_each_id_order([](TextEditors& editors) {
    editors.insert(ann, "", "b");
    editors.insert(ann, "", "a");
    editors.exchange();

    editors.insert(ann, "a", "1");
    editors.send(ann);
    editors.insert(ann, "a", "2");
    editors.insert(bob, "a", "3");
    editors.send(bob);
    editors.insert(bob, "b", "4");
    editors.insert(cem, "a", drawn("5"));
    editors.erase(cem, "a");

    editors.exchange();
    editors.expect_convergence_in_any_order();
  });

  for_each_id_order([](TextEditors& editors) {  // insert between two concurrent characters
    editors.insert(ann, "", ".");
    editors.exchange();

    editors.insert(ann, "", "a");
    editors.insert(bob, "", "b");
    editors.exchange();

    const std::string first = editors.text(ann).substr(0, 1);
    for (const auto editor : {ann, bob, cem}) editors.insert(editor, first, std::to_string(editor));
    editors.exchange();
  });
}

GRADED_TEST(Text, NextToErasedText, 1,
            "an erasure removes every character that its author saw, and none that others insert "
            "concurrently" +
                cite("7c.5")) {
  for_each_id_order([](TextEditors& editors) {
    editors.insert(ann, "", "abcdef");
    editors.exchange();

    editors.erase(ann, "bcde");
    editors.insert(bob, "c", "1");
    editors.insert(bob, "e", "2");
    editors.erase(cem, "def");
    editors.type(cem, "c", drawn("34"));
    editors.exchange();

    editors.insert(bob, "a", "5");
    editors.erase(ann, editors.text(ann));
    editors.exchange();

    editors.insert(cem, "5", "6");
    editors.exchange();
  });
}

GRADED_TEST(
    Text, AnErasureArrivesEarly, 1,
    "an erasure takes full effect even if it arrives before some of the characters that it erases" +
        cite("7c.5", "7c.6")) {
  for_each_id_order([](TextEditors& editors) {
    editors.insert(ann, "", "ab");
    editors.send(ann);
    editors.insert(ann, "b", "cd");
    editors.exchange();

    editors.insert(cem, "d", "e" + drawn("f"));
    editors.exchange();

    editors.erase(bob, "bcde");
    editors.exchange();
    editors.expect_convergence_in_any_order();
  });
}

GRADED_TEST(Text, TheOrderStays, 1,
            "characters keep their order even if those between them are erased" + cite("7c.3")) {
  for_each_id_order([](TextEditors& editors) {
    editors.insert(ann, "", "x");
    editors.exchange();

    editors.insert(ann, "", "a");
    editors.insert(bob, "x", drawn("b"));
    editors.erase(cem, "x");
    editors.exchange();
    editors.expect_convergence_in_any_order();
  });
}

void expect_contiguous(const TextEditors& editors, const std::string& word) {
  if (editors.text(ann).find(word) != std::string::npos) return;
  grading::fail(
      fmt::format(
          "\"{}\" was typed consecutively, so it must stay contiguous; but the text is \"{}\"",
          word, editors.text(ann)) +
      cite("7c.4"));
}

/// Has three users concurrently type one word each at `anchor`, letter by letter.
void expect_whole_words(TextEditors& editors, const std::string& anchor) {
  const std::vector<std::string> words = {"tea", "MILK", "123"};
  for (std::size_t i = 0; i < words.size(); ++i) editors.type(i, anchor, words[i]);
  editors.exchange();
  for (const std::string& word : words) expect_contiguous(editors, word);
}

GRADED_TEST(Text, NoInterleaving, 2,
            "words that people type at the same position are not interleaved" + cite("7c.4")) {
  for (const char* const anchor : {"(", ")", ""}) {
    for_each_id_order([&](TextEditors& editors) {
      editors.insert(bob, "", "()");
      editors.exchange();
      expect_whole_words(editors, anchor);
    });
  }

  for_each_id_order([](TextEditors& editors) { expect_whole_words(editors, ""); });

  for_each_id_order([](TextEditors& editors) {  // type over erased text
    editors.insert(cem, "", "(xy)");
    editors.exchange();
    editors.erase(cem, "xy");
    editors.receive(ann, editors.send(cem));
    expect_whole_words(editors, "(");
  });
}

GRADED_TEST(Text, AChangeArrivesWithinAWord, 1,
            "a word stays contiguous even if a neighboring edit arrives while it is being typed" +
                cite("7c.4")) {
  for (const bool erases : {false, true}) {
    for_each_id_order([=](TextEditors& editors) {
      editors.insert(cem, "", ".");
      editors.exchange();

      editors.insert(ann, "", "t");
      editors.insert(bob, "", drawn("B"));
      if (erases) {
        editors.erase(cem, ".");
      } else {
        editors.insert(cem, "", "1");
      }

      editors.receive(ann, editors.send(cem));
      editors.type(ann, "t", "ea");

      editors.exchange();
      expect_contiguous(editors, "tea");
    });
  }
}

GRADED_TEST(Text, Duplicates, 1,
            "duplicated changes have no effect, even on the replica that made them" +
                cite("7c.6")) {
  for_each_id_order([](TextEditors& editors) {
    editors.insert(ann, "", "abc");
    editors.exchange();

    editors.erase(ann, "b");
    editors.insert(bob, "b", "12");
    editors.exchange();

    editors.erase(cem, "1");
    editors.exchange();

    for (std::size_t changes = editors.sent(); changes-- > 0;) {
      for (const auto editor : {ann, bob, cem}) editors.receive(editor, changes);
    }

    editors.insert(ann, "a", drawn("3"));
    editors.exchange();
  });
}

GRADED_TEST(Text, RestoredFromAnOldBackup, 2,
            "a replica restored from an old backup does not confuse its new characters with the "
            "ones it has lost" +
                cite("7c.7")) {
  for_each_id_order([](TextEditors& editors) {
    editors.type(bob, "", "ab");
    editors.exchange();

    editors.type(ann, "b", "cde");
    editors.erase(ann, "a");
    const TextEditors::Backup backup = editors.save(ann);

    editors.type(ann, "e", "123");
    editors.receive(bob, editors.send(ann));

    editors.restore(ann, backup, /*id=*/20);
    editors.type(ann, "e", drawn("456"));
    editors.receive(cem, editors.send(ann));

    editors.restore(ann, backup, /*id=*/10);
    editors.type(ann, "c", "789");
    editors.exchange();

    editors.type(bob, "b", "xyz");
    editors.exchange();
  });
}

GRADED_TEST(Text, BackupsKeepEarlyChanges, 1,
            "a backup includes the changes that are still waiting for their dependencies" +
                cite("7c.7")) {
  for_each_id_order([](TextEditors& editors) {
    editors.insert(bob, "", "a");
    const std::size_t first = editors.send(bob);
    editors.insert(bob, "a", "b");
    const std::size_t second = editors.send(bob);

    editors.receive(cem, second);
    editors.restore(cem, editors.save(cem), /*id=*/10);
    editors.receive(cem, first);

    if (editors.text(cem) == "ab") return;
    grading::fail("Cem has received both changes, so he must show \"ab\", but shows \"" +
                  editors.text(cem) + "\"" + cite("7c.7"));
  });
}

void expect_text(const AnyText& replica, const std::string& expected, const Violation& which) {
  const std::string shown = replica.text();
  if (shown == expected) return;
  const auto [wrong, right] = std::ranges::mismatch(shown, expected);
  grading::fail(which + fmt::format(R"( must show "{:.40}" at index {}, but shows "{:.40}" there)",
                                    printable_line({right, expected.end()}),
                                    right - expected.begin(),
                                    printable_line({wrong, shown.end()})));
}

/// We can't use TextEditors here, because characters repeat.
GRADED_TEST(Text, ALongLine, 1,
            "a long line of arbitrary characters arrives intact, even if its changes come in "
            "reverse order" +
                cite("7c.6", "7c.7")) {
  using namespace std::string_literals;
  const std::string keys = "aaa  \n\n\t00,;:|\\\"\0\1\x7f"s;
  const auto author = make_text(1);
  author->insert(0, "()");
  std::string line = "()";

  std::vector<Bytes> changes = {author->take_changes()};
  constexpr std::size_t insertions = grading::large_count;
  for (std::size_t i = 0; i < insertions; ++i) {
    const std::size_t length = i + 1 == insertions ? 300 : 1;  // the last insertion is a long paste
    const std::string typed(length, keys[i % keys.size()]);
    author->insert(i + 1, typed);
    line.insert(i + 1, typed);
    changes.push_back(author->take_changes());
  }
  expect_text(*author, line, "after many insertions" + cite("7c.1") + ", the author");

  // We reverse only the oldest changes, since reversing all n could take a solution n³ steps.
  constexpr std::size_t last_reversed = 300;
  auto reader = make_text(2);
  for (std::size_t i = changes.size(); i-- > 0;) {
    // The reader restarts twice while changes are waiting for their dependencies.
    if (i == 100 || i == 10) reader = restore_text(1'000 + i, reader->save());

    const std::size_t next = i > last_reversed ? insertions + last_reversed + 1 - i : i;
    reader->receive(changes[next]);
  }
  expect_text(*reader, line,
              "after many changes that arrived early" + cite("7c.6", "7c.7") + ", a replica");

  reader = restore_text(3, reader->save());
  expect_text(*reader, line, "after a restore" + cite("7c.7") + ", a replica");

  constexpr std::size_t erased_from = 2;
  constexpr std::size_t erased_length = 1'390;
  reader->erase(erased_from, erased_length);
  author->receive(reader->take_changes());
  expect_text(*author, line.erase(erased_from, erased_length),
              "after a long erasure by another replica" + cite("7c.5") + ", the author");
}

}  // namespace
}  // namespace octet::crdt::grader
