#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/shared/lessons/markdown.h"

namespace octet::lab {

/// The failures that a hint is about, as listed in a line like "<!-- for Echo.Large, 1a.3 -->".
struct HintKeys {
  std::vector<std::string> tests = {};
  std::vector<std::string> rules = {};
  bool whole_step = false;  // "step" stands for all tests of the hint's step
  bool unwritten = false;   // the test has reached a YOUR_CODE_HERE
};

/// A folded hint under the heading of a step.
struct StepHint {
  std::string topic;                  // "Which byte comes first?"
  std::string text = {};              // Markdown, without link and bold markup
  std::optional<HintKeys> keys = {};  // without keys, it is about every failure in its step

  /// The first paragraph, which in a hint with keys leads toward the fix without naming it.
  std::string nudge() const;

  /// The remaining paragraphs, if any.
  std::string advice() const;
};

/// A step of a lesson (docs/maintain/lessons.md).
struct Step {
  std::string title;                    // "Count events"
  std::vector<std::string> tests = {};  // expected to pass from this step on; can be empty
  std::vector<StepHint> hints = {};     // the gentlest comes first
  std::string text = {};                // what to do, in the form of a Passage
  std::vector<std::string> links = {};  // the destinations of the links in that text
};

/// A section of a page, for reading in a terminal. Each paragraph is on a single line, and has no
/// markup other than that of code and emphasis.
struct Passage {
  std::string title;
  std::size_t first_line = 0;
  std::string text;
};

/// A Markdown page, and the structure that our tools look for in it.
class Page {
 public:
  struct Line {
    std::string text;
    std::string fence;  // the line that opened the code block around this one, such as "```cpp"
    bool is_fence = false;
  };

  explicit Page(std::string text);

  /// Treats a missing file as an empty page.
  static Page load(const std::filesystem::path& file);

  /// Returns the text with each paragraph and list item on a single line. Code is left as it is.
  std::string unwrapped() const;

  const std::string& text() const { return text_; }
  const std::vector<Line>& lines() const { return lines_; }

  /// The titles of the headings of all levels.
  std::vector<std::string> headings() const;

  /// Returns the content under a second-level heading, or an empty page if there is none.
  Page section(const std::string& heading) const;

  /// Returns the section that a link to `anchor` leads to, or the whole page if `anchor` is empty.
  /// The text is empty if no heading has that anchor.
  Passage passage(const std::string& anchor) const;

  /// The contents of the code blocks in this language.
  std::vector<std::string> code_blocks(const std::string& language) const;

  /// Returns the first capture group of each match of a regular expression.
  std::vector<std::string> find_all(const std::string& pattern) const;

  /// The destinations of all links, as they are written.
  std::vector<std::string> destinations() const;

  /// The targets of the relative links, without their anchors.
  std::vector<std::string> links() const;

  /// Inline code that looks like a path, such as "graders/harness/stage.h".
  std::vector<std::string> paths() const;

  /// A heading that repeats the number of an earlier step continues that step.
  std::vector<Step> steps() const;

  /// Returns the list item defining a rule such as "4a.2", followed by the one with its tolerances,
  /// without markup. Returns "" if the page doesn't define the rule.
  std::string rule(const std::string& number) const;

  /// The bold words that begin list items, such as "4a.2 Terms." for a rule and "4a.2:" for its
  /// tolerances.
  std::vector<std::string> item_titles() const;

  /// The first list item under "Reading", in the same form as a rule.
  std::string first_reading() const;

 private:
  Step step_at(const markdown::Node& heading, const std::string& title) const;
  std::string title_of(const markdown::Node& heading) const;
  std::string plain_text(std::size_t first_line, std::size_t end_line) const;
  std::string readable_text(std::size_t first_line, std::size_t end_line) const;
  std::string plain_item(const markdown::Node& item) const;
  std::string item_titled(const std::string& beginning) const;
  std::optional<StepHint> hint_at(std::size_t first_line) const;

  std::string text_;
  markdown::Node document_;
  std::vector<Line> lines_;
};

}  // namespace octet::lab
