#include "bench/stage7/typing.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "bench/process.h"
#include "runtime/random.h"

namespace octet::bench {
namespace {

bool begins_character(char byte) {
  return (static_cast<unsigned char>(byte) & 0xc0) != 0x80;
}

/// Returns how many units this UTF-8 byte contributes, attributing each character to its first
/// byte.
std::size_t units_of(char byte, Unit unit) {
  if (unit == Unit::bytes) return 1;
  if (!begins_character(byte)) return 0;
  // A character of four bytes takes a surrogate pair in UTF-16.
  const bool is_pair = unit == Unit::utf16 && static_cast<unsigned char>(byte) >= 0xf0;
  return is_pair ? 2 : 1;
}

/// Position in a document, which remains valid as long as the preceding text is unchanged.
class Cursor {
 public:
  explicit Cursor(Unit unit) : unit_(unit) {}

  /// Scans from the current position, since consecutive edits are usually close together.
  void move_to(std::size_t character, const std::string& text) {
    for (; character_ < character; ++character_) {
      if (byte_ == text.size()) throw std::runtime_error("an edit is past the end of the document");
      do {
        units_ += units_of(text[byte_++], unit_);
      } while (byte_ < text.size() && !begins_character(text[byte_]));
    }
    for (; character_ > character; --character_) {
      do {
        units_ -= units_of(text[--byte_], unit_);
      } while (!begins_character(text[byte_]));
    }
  }

  std::size_t byte() const { return byte_; }
  std::size_t units() const { return units_; }

 private:
  Unit unit_;
  std::size_t character_ = 0;
  std::size_t byte_ = 0;
  std::size_t units_ = 0;
};

}  // namespace

EditingTrace read_trace(const std::filesystem::path& file) {
  const auto json = nlohmann::json::parse(output_of({"zcat", "-f", file}));
  EditingTrace typing{file.stem().stem(), {}, json.at("endContent")};
  for (const auto& transaction : json.at("txns")) {
    for (const auto& patch : transaction.at("patches")) {
      typing.edits.push_back({patch.at(0), patch.at(1), patch.at(2)});
    }
  }
  return typing;
}

EditingTrace synthetic_trace() {
  constexpr std::size_t inserted = 182'315;
  constexpr std::size_t deleted = 77'463;
  constexpr std::size_t longest_run = 40;

  Random random(1, "typing");
  EditingTrace typing{"made up", {}, {}};
  std::string& text = typing.end;
  std::size_t cursor = 0;
  for (std::size_t left = deleted; text.size() < inserted - deleted || left > 0;) {
    // Occasionally move the cursor to a random position, as a mouse click would.
    if (random.below(10) == 0) cursor = random.below(text.size() + 1);

    const std::size_t typed = random.below(longest_run);
    for (std::size_t i = 0; i < typed && text.size() + 1 <= inserted - deleted + left; ++i) {
      const std::string letter(1, static_cast<char>('a' + random.below(26)));
      typing.edits.push_back({.index = cursor, .erased = 0, .inserted = letter});
      text.insert(cursor++, letter);
    }

    const std::size_t mistakes = std::min({random.below(longest_run / 2), cursor, left});
    for (std::size_t i = 0; i < mistakes; ++i) {
      typing.edits.push_back({.index = --cursor, .erased = 1, .inserted = ""});
      text.erase(cursor, 1);
    }
    left -= mistakes;
  }
  return typing;
}

EditingTrace convert_indices(Unit unit, const EditingTrace& typing) {
  EditingTrace counted{typing.name, {}, typing.end};
  std::string text;
  Cursor begin(unit);
  for (const auto& [index, erased, inserted] : typing.edits) {
    begin.move_to(index, text);
    Cursor end = begin;
    end.move_to(index + erased, text);
    counted.edits.push_back({begin.units(), end.units() - begin.units(), inserted});
    text.replace(begin.byte(), end.byte() - begin.byte(), inserted);
  }
  return counted;
}

std::size_t count_characters(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(text, begins_character));
}

void write(const EditingTrace& typing, const std::filesystem::path& file) {
  auto patches = nlohmann::json::array();
  for (const auto& [index, erased, inserted] : typing.edits) {
    patches.push_back({index, erased, inserted});
  }
  const nlohmann::json json = {{"endContent", typing.end}, {"txns", {{{"patches", patches}}}}};
  write_file(file, json.dump());
}

}  // namespace octet::bench
