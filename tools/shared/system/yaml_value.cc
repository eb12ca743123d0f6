#include "tools/shared/system/yaml_value.h"

#include <yaml-cpp/eventhandler.h>

#include <sstream>

#include "runtime/read_file.h"

namespace octet::lab {
namespace {

constexpr std::size_t max_depth = 100;

/// Measures a document as if each alias were replaced by a copy of its anchor, since that is what
/// our readers see. Throws Failure as soon as the document exceeds a limit.
class LimitChecker : public YAML::EventHandler {
 public:
  LimitChecker(std::string file, std::size_t max_bytes)
      : file_(std::move(file)), max_bytes_(max_bytes) {}

  void OnDocumentStart(const YAML::Mark&) override { ++documents_; }
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    sizes_[anchor] = 1;
    add(mark, 1);
  }

  void OnScalar(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                const std::string& value) override {
    if (documents_ > 1) fail(mark, "this would be ignored; remove the --- before it");
    sizes_[anchor] = value.size() + 1;
    add(mark, value.size() + 1);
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
    fail(mark, fmt::format("the file is too large with its aliases expanded; the limit is {} MB",
                           max_bytes_ / 1'000'000));
  }

  void open(const YAML::Mark& mark, YAML::anchor_t anchor) {
    open_.push_back({anchor, bytes_});
    if (open_.size() > max_depth) {
      fail(mark, fmt::format("this is nested too deeply; the limit is {} levels", max_depth));
    }
    add(mark, 1);
  }

  void close() {
    sizes_[open_.back().anchor] = bytes_ - open_.back().bytes_before;
    open_.pop_back();
  }

  std::string file_;
  std::size_t max_bytes_;
  std::size_t documents_ = 0;
  std::size_t bytes_ = 0;
  std::vector<Collection> open_;
  std::map<YAML::anchor_t, std::size_t> sizes_;  // of the anchors whose values are complete
};

}  // namespace

YamlValue YamlValue::load(const std::filesystem::path& file, std::size_t max_bytes) try {
  if (!exists(file) || is_directory(file)) throw Failure("there is no file " + file.string());
  const std::string text = read_file(file);

  std::istringstream in(text);
  YAML::Parser parser(in);
  LimitChecker checker(file, max_bytes);
  while (parser.HandleNextDocument(checker)) {
  }

  return {YAML::Load(text), file, "the file", 0};
} catch (const YAML::Exception& error) {
  throw Failure(fmt::format("{}:{}: this is not valid YAML: {}", file.string(), error.mark.line + 1,
                            error.msg));
}

}  // namespace octet::lab
