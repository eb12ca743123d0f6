#include "stage6-mapreduce/api/jobs.h"

#include <algorithm>
#include <charconv>
#include <csignal>
#include <functional>
#include <map>
#include <set>
#include <stdexcept>
#include <string_view>

#include "runtime/random.h"

namespace octet::mapreduce {
namespace {

constexpr std::string_view written{"~_^-"};
constexpr std::string_view meant{"\n\t\0 ", 4};

std::string translated(std::string_view text, std::string_view from, std::string_view to) {
  std::string result(text);
  for (char& byte : result) {
    const std::size_t place = from.find(byte);
    if (place != std::string_view::npos) byte = to[place];
  }
  return result;
}

/// Emits the pair described by a line "KEY VALUE TIMES", ignoring empty lines.
void map_line(std::string_view line, const Emit& emit) {
  const std::size_t first = line.find(' ');
  const std::size_t last = line.rfind(' ');
  if (first == std::string_view::npos || first == last) return;

  std::size_t times = 0;
  std::from_chars(line.data() + last + 1, line.data() + line.size(), times);
  const std::string key = translated(line.substr(0, first), written, meant);
  const std::string value = translated(line.substr(first + 1, last - first - 1), written, meant);

  for (; times > 0; --times) {
    std::string lent_key = key;
    std::string lent_value = value;
    emit(lent_key, lent_value);
    std::ranges::fill(lent_key, '?');  // catches solutions that keep the views instead of copying
    std::ranges::fill(lent_value, '?');
  }
}

void map_lines(std::string_view lines, const Emit& emit) {
  while (!lines.empty()) {
    const std::size_t end = std::min(lines.find('\n'), lines.size());
    map_line(lines.substr(0, end), emit);
    lines.remove_prefix(std::min(end + 1, lines.size()));
  }
}

void write_checksum(std::string_view key, const Values& values, const Emit& emit) {
  std::size_t count = 0;
  std::uint64_t sum = 0;  // independent of the order of the values
  for (; const auto value = values(); ++count) sum += hash_of(*value);
  const bool has_ended = !values();
  emit(
      translated(key, meant, written),
      std::to_string(count) + (has_ended ? " values " : " values and more ") + std::to_string(sum));
}

std::multiset<std::string, std::greater<>> three_greatest(const Values& values) {
  std::multiset<std::string, std::greater<>> greatest;
  while (const auto value = values()) {
    greatest.emplace(*value);
    if (greatest.size() > 3) greatest.erase(std::prev(greatest.end()));
  }
  return greatest;
}

void keep_greatest(std::string_view key, const Values& values, const Emit& emit) {
  for (const std::string& value : three_greatest(values)) emit(key, value);
}

void write_greatest(std::string_view key, const Values& values, const Emit& emit) {
  for (const std::string& value : three_greatest(values)) {
    emit(translated(key, meant, written), translated(value, meant, written));
  }
}

void write_key(std::string_view key, const Values& values, const Emit& emit) {
  if (key.size() % 2 == 1) values();
  emit(translated(key, meant, written), "");
}

void copy_values(std::string_view key, const Values& values, const Emit& emit) {
  while (const auto value = values()) emit(key, *value);
}

void throw_or_write_checksum(std::string_view key, const Values& values, const Emit& emit) {
  if (key.ends_with("stop")) throw std::domain_error("the user's function fails");
  write_checksum(key, values, emit);
}

void stop_and_write_checksum(std::string_view key, const Values& values, const Emit& emit) {
  if (key.ends_with("stop")) std::raise(SIGSTOP);
  write_checksum(key, values, emit);
}

}  // namespace

Job job_named(const std::string& name) {
  if (name == "word count") return word_count();
  const std::map<std::string, Job> jobs{
      {"checksums", {.map = map_lines, .reduce = write_checksum}},
      {"greatest", {.map = map_lines, .reduce = write_greatest, .combine = keep_greatest}},
      {"keys", {.map = map_lines, .reduce = write_key}},
      {"copies", {.map = map_lines, .reduce = copy_values, .combine = copy_values}},
      {"throws", {.map = map_lines, .reduce = throw_or_write_checksum}},
      {"stops", {.map = map_lines, .reduce = stop_and_write_checksum}},
  };
  const auto job = jobs.find(name);
  if (job == jobs.end()) throw std::invalid_argument("there is no job \"" + name + "\"");
  return job->second;
}

}  // namespace octet::mapreduce
