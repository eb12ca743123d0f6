#include "tools/shared/files/yaml_value.h"

#include <yaml-cpp/eventhandler.h>

#include <ranges>
#include <sstream>
#include <utility>

#include "tools/shared/files/files.h"
#include "tools/shared/files/text_file.h"

namespace octet::lab {
namespace {

constexpr std::size_t max_depth = 100;

// However short a value is, it costs time and hundreds of bytes of memory.
constexpr std::size_t min_value_bytes = 8;

/// Measures a document as if each alias were replaced by a copy of its anchor, since that is what
/// our readers see. Throws Failure as soon as the document exceeds a limit.
class LimitChecker : public YAML::EventHandler {
 public:
  LimitChecker(std::string file, std::size_t max_bytes)
      : file_(std::move(file)), max_bytes_(max_bytes) {}

  void OnDocumentStart(const YAML::Mark& mark) override {
    // At a stray comma, yaml-cpp reports empty documents forever.
    if (std::exchange(document_position_, mark.pos) == mark.pos) {
      fail(mark, "this is not valid YAML: unexpected character");
    }
    ++documents_;
  }
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    sizes_[anchor] = min_value_bytes;
    add(mark, min_value_bytes);
  }

  void OnScalar(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                const std::string& value) override {
    if (documents_ > 1) fail(mark, "this would be ignored; remove the --- before it");
    sizes_[anchor] = std::max(value.size(), min_value_bytes);
    add(mark, sizes_[anchor]);
  }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    if (!sizes_.contains(anchor)) fail(mark, "this alias refers to a value that contains it");
    add(mark, sizes_.at(anchor));
  }

  void OnSequenceStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(mark, anchor);
  }
  void OnSequenceEnd() override { close(); }

  void OnMapStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(mark, anchor);
  }
  void OnMapEnd() override { close(); }

 private:
  struct Collection {
    YAML::anchor_t anchor = YAML::NullAnchor;
    std::size_t bytes_before = 0;
  };

  [[noreturn]] void fail(const YAML::Mark& mark, const std::string& problem) const {
    throw Failure(fmt::format("{}:{}: {}", file_, mark.line + 1, problem));
  }

  void add(const YAML::Mark& mark, std::size_t bytes) {
    bytes_ += bytes;
    if (bytes_ <= max_bytes_) return;
    fail(mark, fmt::format("the file is too large with its aliases expanded; the limit is {} MB, "
                           "and each value counts as at least {} bytes",
                           max_bytes_ / 1'000'000, min_value_bytes));
  }

  void open(const YAML::Mark& mark, YAML::anchor_t anchor) {
    open_.push_back({anchor, bytes_});
    if (open_.size() > max_depth) {
      fail(mark, fmt::format("this is nested too deeply; the limit is {} levels", max_depth));
    }
    add(mark, min_value_bytes);
  }

  void close() {
    sizes_[open_.back().anchor] = bytes_ - open_.back().bytes_before;
    open_.pop_back();
  }

  std::string file_;
  std::size_t max_bytes_;
  std::size_t documents_ = 0;
  int document_position_ = -1;
  std::size_t bytes_ = 0;
  std::vector<Collection> open_;
  std::map<YAML::anchor_t, std::size_t> sizes_;  // of the anchors whose values are complete
};

/// Text that was pasted from a web page often has no-break spaces.
std::string with_plain_spaces(const std::string& text) {
  using namespace std::string_view_literals;
  return text | std::views::split("\u00a0"sv) | std::views::join_with(' ') |
         std::ranges::to<std::string>();
}

/// A tab in the indentation makes yaml-cpp complain about something else, often in another line.
void check_indentation(const std::filesystem::path& file, const std::string& text) {
  int number = 0;
  for (const std::string& line : lines_of(text)) {
    ++number;
    const std::size_t indentation = line.find_first_not_of(" \t");
    if (indentation == line.npos || line.find('\t') > indentation) continue;
    throw Failure(fmt::format("{}:{}: this line is indented with a tab; YAML needs spaces",
                              file.string(), number));
  }
}

}  // namespace

YamlValue YamlValue::load(const std::filesystem::path& file, std::size_t max_bytes) {
  if (!exists(file) || is_directory(file)) throw Failure("there is no file " + file.string());
  const std::string text = with_plain_spaces(read_text(file, max_bytes));

  try {
    std::istringstream in(text);
    YAML::Parser parser(in);
    LimitChecker checker(file, max_bytes);
    while (parser.HandleNextDocument(checker)) {
    }
    return {YAML::Load(text), file, "the file", 0};
  } catch (const YAML::Exception& error) {
    check_indentation(file, text);
    throw Failure(fmt::format("{}:{}: this is not valid YAML: {}", file.string(),
                              error.mark.line + 1, error.msg));
  }
}

}  // namespace octet::lab
