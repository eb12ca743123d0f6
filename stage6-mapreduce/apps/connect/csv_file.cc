#include "stage6-mapreduce/apps/connect/csv_file.h"

#include <csv.h>
#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <stdexcept>
#include <string_view>
#include <utility>

namespace octet::connect {
namespace {

/// Assembles lines into records, using libcsv to handle quoting.
class Parser {
 public:
  enum class State { between, inside, complete, invalid };

  Parser() { csv_init(&parser_, CSV_STRICT); }
  ~Parser() { csv_free(&parser_); }
  Parser(const Parser&) = delete;
  Parser& operator=(const Parser&) = delete;

  /// Parses one line, which must include the line break.
  State add(std::string_view line) {
    const bool was_inside = !record_.text.empty();
    record_.text += line;
    is_complete_ = false;

    const std::size_t parsed = csv_parse(
        &parser_, line.data(), line.size(),
        [](void* text, std::size_t size, void* self) {
          static_cast<Parser*>(self)->record_.columns.emplace_back(static_cast<char*>(text), size);
        },
        [](int, void* self) { static_cast<Parser*>(self)->is_complete_ = true; }, this);

    if (parsed < line.size()) return State::invalid;
    if (is_complete_) return State::complete;

    const bool is_blank = !was_inside && line.find_first_not_of(" \t\r\n") == line.npos;
    if (!is_blank) return State::inside;
    record_ = {};
    return State::between;
  }

  CsvRecord take() {
    std::string& text = record_.text;
    if (text.ends_with('\n')) text.pop_back();
    if (text.ends_with('\r')) text.pop_back();
    return std::exchange(record_, {});
  }

 private:
  csv_parser parser_;
  CsvRecord record_;
  bool is_complete_ = false;
};

std::runtime_error parse_error(const std::filesystem::path& file, std::uint64_t line,
                               std::string_view what) {
  return std::runtime_error(fmt::format("{}:{}: {}", file.string(), line, what));
}

/// Reads up to `max_bytes` starting at `from`. We treat a missing or shortened file as Incomplete
/// because an editor could be in the middle of saving it.
std::string read_bytes(const std::filesystem::path& file, const Position& from,
                       std::size_t max_bytes) {
  std::ifstream in(file, std::ios::binary | std::ios::ate);
  if (!in) throw Incomplete("cannot read " + file.string());
  const auto size = static_cast<std::uint64_t>(in.tellg());
  if (size < from.byte) throw Incomplete(file.string() + " is shorter than before");

  const std::size_t context_bytes = from.before.size();
  std::string bytes(context_bytes + std::min<std::uint64_t>(size - from.byte, max_bytes), '\0');
  in.seekg(static_cast<std::streamoff>(from.byte - context_bytes));
  in.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  if (!in) throw Incomplete("cannot read " + file.string());

  if (!bytes.starts_with(from.before)) {
    throw parse_error(file, from.line,
                      "the lines before this one have changed; a source may only grow");
  }
  return bytes.substr(context_bytes);
}

/// Returns the position of the first record.
Position skip_byte_order_mark(const std::filesystem::path& file, const Position& from,
                              std::string& bytes) {
  if (from.byte > 0) return from;

  // In UTF-16, the first two bytes are a byte order mark, or include a zero if the text is ASCII.
  constexpr std::string_view only_in_utf16("\xff\xfe\0", 3);
  if (bytes.find_first_of(only_in_utf16) < 2) {
    throw parse_error(file, 1, "this is UTF-16; save the file as UTF-8");
  }
  if (!bytes.starts_with(byte_order_mark)) return from;
  bytes.erase(0, byte_order_mark.size());
  return {byte_order_mark.size(), 1, std::string(byte_order_mark)};
}

Position position_after(const Position& position, std::string_view line) {
  constexpr std::size_t max_context_bytes = 100;
  std::string before = position.before + std::string(line);
  if (before.size() > max_context_bytes) before.erase(0, before.size() - max_context_bytes);
  return {position.byte + line.size(), position.line + 1, std::move(before)};
}

/// Parses the complete lines into records. Positions are capped at the file offset `end`, because
/// the caller might have appended a line break that isn't in the file.
Chunk parse(const std::filesystem::path& file, std::string_view lines, const Position& from,
            std::size_t max_records, std::uint64_t end) {
  Parser parser;
  Chunk chunk{.records = {}, .end = from, .is_open = false};
  Position next = from;
  while (chunk.records.size() < max_records) {
    const std::size_t size = lines.find('\n') + 1;
    if (size == 0) break;
    next = position_after(next, lines.substr(0, std::min<std::uint64_t>(size, end - next.byte)));

    const auto state = parser.add(lines.substr(0, size));
    if (state == Parser::State::invalid) {
      if (!chunk.records.empty()) return chunk;  // deliver the valid records before failing
      throw parse_error(file, chunk.end.line,
                        "a quote is in the wrong place; write \"\" for a quote inside quotes");
    }

    if (state == Parser::State::complete) chunk.records.push_back(parser.take());
    if (state != Parser::State::inside) chunk.end = next;
    lines.remove_prefix(size);
  }

  chunk.is_open = next != chunk.end;
  return chunk;
}

void complete_last_line(std::string& bytes) {
  if (!bytes.empty() && bytes.back() != '\n') bytes += '\n';
}

}  // namespace

Chunk read_csv(const std::filesystem::path& file, const Position& from, const ChunkLimits& limits,
               bool is_final) {
  std::string bytes = read_bytes(file, from, limits.bytes);
  const std::uint64_t end = from.byte + bytes.size();
  const bool is_truncated = bytes.size() == limits.bytes;  // the last line might continue

  const Position first = skip_byte_order_mark(file, from, bytes);
  if (is_final && !is_truncated) complete_last_line(bytes);
  Chunk chunk = parse(file, bytes, first, limits.records, end);

  if (is_truncated && chunk.end == first) {
    throw parse_error(
        file, from.line,
        fmt::format("a record has more than {} bytes; maybe a quote is not closed", limits.bytes));
  }
  if (chunk.records.empty() && chunk.is_open) {
    throw Incomplete(parse_error(file, chunk.end.line, "a quote is not closed").what());
  }
  return chunk;
}

Chunk read_csv_between(const std::filesystem::path& file, const Position& from,
                       const Position& to) {
  std::string bytes = read_bytes(file, from, to.byte - from.byte);
  const Position first = skip_byte_order_mark(file, from, bytes);
  complete_last_line(bytes);
  Chunk chunk = parse(file, bytes, first, bytes.size(), to.byte);
  if (chunk.end != to) throw parse_error(file, from.line, "this line or a later one has changed");
  return chunk;
}

}  // namespace octet::connect
