#include "tools/shared/files/text_file.h"

#include <fmt/format.h>
#include <iconv.h>
#include <magic.h>

#include <fstream>
#include <memory>
#include <optional>

#include "tools/shared/console/errors.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

/// Works for pipes too, whose size we can't know in advance.
std::string read_bounded(const fs::path& file, std::size_t max_bytes) {
  std::ifstream in(file, std::ios::binary);
  if (!in || fs::is_directory(file)) throw Failure("there is no readable file " + file.string());

  std::string bytes;
  for (char block[16'384]; in && bytes.size() <= max_bytes;) {
    in.read(block, sizeof block);
    bytes.append(block, static_cast<std::size_t>(in.gcount()));
  }
  if (in.bad()) throw Failure("cannot read " + file.string());
  if (bytes.size() <= max_bytes) return bytes;
  throw Failure(
      fmt::format("{} is larger than the limit of {} MB", file.string(), max_bytes / 1'000'000));
}

/// libmagic goes by byte order marks and validity. Statistical detectors would take a table with a
/// single accented name in UTF-8 for Latin-1.
std::string encoding_of(const std::string& bytes) {
  const std::unique_ptr<magic_set, void (*)(magic_t)> magic(magic_open(MAGIC_MIME_ENCODING),
                                                            magic_close);
  magic_setparam(magic.get(), MAGIC_PARAM_ENCODING_MAX, &max_text_bytes);
  magic_load(magic.get(), "/dev/null");  // no database of file types
  const char* const name = magic_buffer(magic.get(), bytes.data(), bytes.size());

  // It has three names for subsets of Windows-1252, and one for what isn't text.
  const std::string encoding = name == nullptr ? "binary" : name;
  return encoding == "binary" || encoding.starts_with("utf-") ? encoding : "windows-1252";
}

std::optional<std::string> to_utf8(std::string bytes) {
  if (bytes.size() < 2) return bytes;  // too short for libmagic
  iconv_t converter = iconv_open("utf-8", encoding_of(bytes).c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;

  constexpr std::size_t max_growth = 3;  // as for the euro sign
  std::string text(max_growth * bytes.size(), '\0');
  char* in = bytes.data();
  char* out = text.data();
  std::size_t unread = bytes.size();
  std::size_t room = text.size();
  iconv(converter, &in, &unread, &out, &room);
  iconv_close(converter);

  if (unread > 0) return std::nullopt;
  text.resize(text.size() - room);
  return text;
}

std::string with_line_feeds(std::string_view text) {
  std::string lines;
  char previous = 0;
  for (const char character : text) {
    if (character != '\n' || previous != '\r') lines += character == '\r' ? '\n' : character;
    previous = character;
  }
  return lines;
}

}  // namespace

std::optional<std::string> decode_text(std::string bytes) {
  const std::optional<std::string> text = to_utf8(std::move(bytes));
  if (!text) return std::nullopt;

  constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
  const std::size_t start = text->starts_with(byte_order_mark) ? byte_order_mark.size() : 0;
  return with_line_feeds(std::string_view(*text).substr(start));
}

std::string read_text(const fs::path& file, std::size_t max_bytes) {
  if (std::optional<std::string> text = decode_text(read_bounded(file, max_bytes))) return *text;
  throw Failure(file.string() + " is not a text file; save it as text or CSV in UTF-8");
}

}  // namespace octet::lab
