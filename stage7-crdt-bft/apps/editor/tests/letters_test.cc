#include "stage7-crdt-bft/apps/editor/letters.h"

#include <gtest/gtest.h>

#include <stdexcept>
#include <string_view>

namespace octet::editor {
namespace {

/// Each letter has a stamp of its own, so equal letters are the same letter in all these texts.
Letters text(std::u32string_view codes) {
  Letters letters;
  for (const char32_t code : codes) letters.push_back({code, stamp_of(0, code % max_letters)});
  return letters;
}

Letters edited(Letters letters, const std::vector<Edit>& edits) {
  for (const Edit& edit : edits) {
    const auto begin = letters.begin() + static_cast<std::ptrdiff_t>(edit.at);
    const auto end = begin + static_cast<std::ptrdiff_t>(edit.erased);
    letters.insert(letters.erase(begin, end), edit.inserted.begin(), edit.inserted.end());
  }
  return letters;
}

TEST(Letters, DifferencesTurnOneTextIntoTheOther) {
  const std::vector<std::u32string_view> texts = {U"",    U"abc", U"axbyc", U"ac",
                                                  U"cab", U"xyz", U"ä🙂",   U"1a🙂2c3"};
  for (const auto before : texts) {
    for (const auto after : texts) {
      EXPECT_EQ(edited(text(before), difference(text(before), text(after))), text(after));
    }
  }
  EXPECT_EQ(difference(text(U"abcde"), text(U"a1bd2e")).size(), 3u);
}

TEST(Letters, APlaceStaysBehindTheLetterToItsLeft) {
  EXPECT_EQ(moved(2, text(U"abc"), text(U"xabyc")), 3u);
  EXPECT_EQ(moved(2, text(U"abc"), text(U"xayc")), 2u);
  EXPECT_EQ(moved(0, text(U"abc"), text(U"xabc")), 0u);
  EXPECT_EQ(moved(3, text(U"abc"), text(U"")), 0u);
}

TEST(Letters, StampsStandBehindTheirLetters) {
  const Letters letters = text(U"aö€🙂\n");
  EXPECT_EQ(read_letters(with_stamps(letters)), letters);
  const std::string both = with_stamps(letters);
  EXPECT_THROW(read_letters(both.substr(1)), std::runtime_error);
  EXPECT_THROW(read_letters(both.substr(0, 1)), std::runtime_error);
  EXPECT_THROW(read_letters("\xff"), std::runtime_error);
}

}  // namespace
}  // namespace octet::editor
