#include "viewer/page.h"

#include <fmt/format.h>
#include <sodium.h>
#include <zlib.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "runtime/check.h"
#include "runtime/trace/json_lines.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/files/files.h"

namespace octet::view {
namespace {

/// Identifies generated pages, which write_page() is allowed to overwrite.
constexpr std::string_view first_line = "<!doctype html><!-- Octet space-time view -->";

/// Compresses (RFC 1950) and base64-encodes text for embedding in a <script>.
std::string packed(const std::string& text) {
  uLongf size = compressBound(text.size());
  std::vector<Bytef> bytes(size);
  const int status =
      compress(bytes.data(), &size, reinterpret_cast<const Bytef*>(text.data()), text.size());
  OCTET_CHECK(status == Z_OK, "the buffer was sized with compressBound()");

  constexpr int variant = sodium_base64_VARIANT_ORIGINAL;
  std::string out(sodium_base64_encoded_len(size, variant), '\0');
  sodium_bin2base64(out.data(), out.size(), bytes.data(), size, variant);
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
  throw lab::Failure("the recording is corrupt; restore it with git");
}

std::string script_that_assigns(std::string_view field, const std::vector<std::string>& texts) {
  std::string list;
  for (const std::string& text : texts) list += (list.empty() ? "\"" : ", \"") + packed(text) + '"';
  return fmt::format("window.recording = {{{}: [{}]}};\n", field, list);
}

}  // namespace

std::string page(const trace::Trace& trace, const trace::Trace* other, const Marks& marks,
                 const Drawings& drawings) {
  return page_with(script_of(trace, other, marks), drawings);
}

std::string script_of(const trace::Trace& trace, const trace::Trace* other, const Marks& marks) {
  check_drawable(trace);
  if (other != nullptr) check_drawable(*other);

  std::vector<std::string> runs = {run_data(trace, marks)};
  if (other != nullptr) runs.push_back(run_data(*other));
  return script_that_assigns("runs", runs);
}

std::string script_of_game(const std::vector<std::string>& tables) {
  return script_that_assigns("tables", tables);
}

trace::Trace trace_in(const std::string& script) {
  const std::size_t begin = script.find('"', script.rfind("runs: [")) + 1;
  const auto data =
      nlohmann::json::parse(unpacked(script.substr(begin, script.find('"', begin) - begin)));
  std::istringstream lines(data.at("exports").at("jsonl").at("text").get<std::string>());
  return trace::read_json_lines(lines);
}

void check_drawable(const trace::Trace& trace) {
  // Every event gets a vector clock with an entry for each lane.
  constexpr std::size_t max_lanes = 2'000;
  constexpr std::size_t max_clock_entries = 20'000'000;

  const std::size_t lanes = trace.nodes.size() + trace.clients.size();
  if (lanes <= max_lanes && lanes * trace.events.size() <= max_clock_entries) return;
  throw lab::Failure(fmt::format(
      "cannot draw {} events of {} nodes and clients; the limits are {} nodes and clients, and {} "
      "million for the product of both numbers. Try ./lab view --text",
      trace.events.size(), lanes, max_lanes, max_clock_entries / 1'000'000));
}

std::string page_with(const std::string& script, const Drawings& drawings) {
  return fmt::format("{}\n{}<script>\nwindow.part = {{drawings: {}}};\n{}</script>\n", first_line,
                     page_text, drawings.json, script);
}

std::string page_of_picture(const std::string& picture) {
  return fmt::format(
      "{}\n<html lang='en'><meta charset='utf-8'><title>Octet</title>\n"
      "<style>svg {{ display: block; margin: auto; max-width: 100%; height: auto }}</style>\n{}",
      first_line, picture);
}

void write_page(const std::filesystem::path& file, const std::string& page) {
  std::string beginning(first_line.size(), '\0');
  if (std::filesystem::is_regular_file(file)) {
    std::ifstream(file, std::ios::binary).read(beginning.data(), std::ssize(beginning));
  }
  if (std::filesystem::exists(file) && beginning != first_line) {
    throw lab::Failure(file.string() +
                       " exists and is not a trace viewer page; choose another file with --out");
  }
  lab::write_file(file, page);
}

}  // namespace octet::view
