#include "viewer/recording.h"

#include <fmt/format.h>
#include <sodium.h>
#include <zlib.h>

#include <memory>
#include <nlohmann/json.hpp>
#include <sstream>
#include <stdexcept>

#include "runtime/check.h"
#include "runtime/trace/json_lines.h"

namespace octet::view {
namespace {

/// Compresses (RFC 1950) and base64-encodes text for embedding in a <script>.
std::string packed(const std::string& text) {
  uLongf size = compressBound(text.size());
  const auto bytes = std::make_unique_for_overwrite<Bytef[]>(size);  // most of it stays untouched

  constexpr std::size_t long_text = 50'000'000;  // takes seconds at the default level
  const int level = text.size() > long_text ? Z_BEST_SPEED : Z_DEFAULT_COMPRESSION;
  const int status = compress2(bytes.get(), &size, reinterpret_cast<const Bytef*>(text.data()),
                               text.size(), level);
  OCTET_CHECK(status == Z_OK, "the buffer was sized with compressBound()");

  constexpr int variant = sodium_base64_VARIANT_ORIGINAL;
  std::string out(sodium_base64_encoded_len(size, variant), '\0');
  sodium_bin2base64(out.data(), out.size(), bytes.get(), size, variant);
  out.pop_back();  // NUL terminator
  return out;
}

/// The inverse of packed().
std::string unpacked(const std::string& base64) {
  constexpr uLongf max_size = 1 << 28;
  std::vector<Bytef> bytes(base64.size());
  std::size_t count = 0;
  const bool is_base64 =
      sodium_base642bin(bytes.data(), bytes.size(), base64.data(), base64.size(), nullptr, &count,
                        nullptr, sodium_base64_VARIANT_ORIGINAL) == 0;

  // The format doesn't record the original size, so we try increasingly large buffers.
  for (uLongf capacity = 1 << 16; is_base64 && capacity <= max_size; capacity *= 4) {
    std::string text(capacity, '\0');
    uLongf size = capacity;
    const int status =
        uncompress(reinterpret_cast<Bytef*>(text.data()), &size, bytes.data(), count);
    if (status == Z_OK) return text.substr(0, size);
    if (status != Z_BUF_ERROR) break;
  }
  throw std::runtime_error("the recording is corrupt; restore it with git");
}

std::string script_that_assigns(std::string_view field, const std::vector<std::string>& texts) {
  std::string list;
  for (const std::string& text : texts) list += (list.empty() ? "\"" : ", \"") + packed(text) + '"';
  return fmt::format("window.recording = {{{}: [{}]}};\n", field, list);
}

}  // namespace

std::string script_of(const trace::Trace& trace, const trace::Trace* other, const Marks& marks) {
  std::vector<std::string> runs;
  runs.push_back(run_data(trace, marks));  // a list in braces would copy it
  if (other != nullptr) runs.push_back(run_data(*other));
  return script_that_assigns("runs", runs);
}

std::string script_of_game(const std::vector<std::string>& tables) {
  return script_that_assigns("tables", tables);
}

std::string page_of(const std::string& viewer, const std::string& recording) {
  return fmt::format("{}\n{}<script>\n{}</script>\n", page_marker, viewer, recording);
}

trace::Trace trace_in(const std::string& script) {
  const std::size_t begin = script.find('"', script.rfind("runs: [")) + 1;
  const auto data =
      nlohmann::json::parse(unpacked(script.substr(begin, script.find('"', begin) - begin)));
  std::istringstream lines(data.at("exports").at("jsonl").at("text").get<std::string>());
  return trace::read_json_lines(lines);
}

}  // namespace octet::view
