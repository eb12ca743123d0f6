#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/shared_folder.h"
#include "graders/stage6-mapreduce/mapreduce/tasks.h"
#include "testing/random.h"

namespace octet::mapreduce::grader {
namespace {

using grading::fail;

/// Returns the length of the longest line, including the line feed.
std::size_t longest_line(std::string_view text) {
  std::size_t longest = 0;
  while (!text.empty()) {
    const std::size_t length = std::min(text.find('\n'), text.size() - 1) + 1;
    longest = std::max(longest, length);
    text.remove_prefix(length);
  }
  return longest;
}

void expect_whole_lines(const std::string& text, std::uint64_t split_bytes) {
  const grading::SharedFolder folder;
  const std::string file = folder.path() / "input";
  grading::write_file(file, text);
  const std::vector<Split> splits = make_splits(file, split_bytes);

  const std::string input =
      fmt::format("a file of {} bytes that begins with {}, in splits of {} bytes", text.size(),
                  quoted(text), split_bytes);

  std::uint64_t end = 0;
  for (const Split& split : splits) {
    if (split.file != file) {
      fail(fmt::format("a split must name the file that was split, but it names {}",
                       quoted(split.file)) +
           cite("6a.1"));
    }
    if (split.begin != end) {
      fail(fmt::format("{}: a split must begin at {}, but there is one from {} to {}", input, end,
                       split.begin, split.end) +
           cite("6a.1"));
    }
    if (split.end < split.begin || split.end > text.size()) {
      fail(
          fmt::format("{}: the split from {} to {} ends {}", input, split.begin, split.end,
                      split.end < split.begin ? "before it begins" : "beyond the end of the file") +
          cite("6a.1"));
    }

    end = split.end;
    if (end > 0 && end < text.size() && text[end - 1] != '\n') {
      fail(fmt::format("{}: the split from {} to {} ends in the middle of a line", input,
                       split.begin, end) +
           cite("6a.1"));
    }

    const std::size_t longest = longest_line(text);
    if (split.end - split.begin > split_bytes + longest) {
      fail(fmt::format("{}: the split from {} to {} exceeds the split size by more than one line",
                       input, split.begin, end) +
           cite("6a.1").as(FailureKind::cost));
    }
  }

  if (end != text.size()) {
    fail(fmt::format("{}: the last split must end at {}, not at {}", input, text.size(), end) +
         cite("6a.1"));
  }

  // 6a.1 asks for splits of about `split_bytes`. We accept an average of half that size.
  const std::size_t max_splits = 2 * text.size() / split_bytes + 1;
  if (splits.size() > max_splits) {
    fail(fmt::format("{}: there are {} splits, which is far too many", input, splits.size()) +
         cite("6a.1").as(FailureKind::cost));
  }
}

GRADED_TEST(Splits, HaveWholeLines, 6,
            "each line of a file is in exactly one split" + cite("6a.1")) {
  grading::Random random(grading::seed(), "splits");
  for (int run = 0; run < 50; ++run) {
    std::string text;
    for (std::uint64_t lines = random.below(30); lines > 0; --lines) {
      text += std::string(random.below(12), 'x') + '\n';
    }
    for (const std::uint64_t split_bytes : {1U, 2U, 7U, 50U, 1'000U}) {
      expect_whole_lines(text, split_bytes);
    }
  }
}

GRADED_TEST(Splits, UnusualFiles, 1,
            "a file can be empty, contain lines longer than a split, or end without a line feed" +
                cite("6a.1")) {
  const std::string longer(100'000, 'x');
  for (const std::string& text :
       {std::string(), std::string("\n"), std::string("x"), std::string("\n\n\n"),
        std::string("first\nlast"), std::string("a\rb\0c\xff\r\nd\r\ne\n", 13), longer,
        "x\n" + longer + "\nx\n" + longer + "\n\nx"}) {
    for (const std::uint64_t split_bytes : {1ULL, 3ULL, 1'000ULL, 1ULL << 32}) {
      expect_whole_lines(text, split_bytes);
    }
  }
}

}  // namespace
}  // namespace octet::mapreduce::grader
