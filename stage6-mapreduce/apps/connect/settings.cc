#include "stage6-mapreduce/apps/connect/settings.h"

#include <fmt/format.h>

#include <fstream>
#include <functional>
#include <map>
#include <stdexcept>

#include "runtime/parse.h"
#include "stage6-mapreduce/apps/connect/csv_file.h"

namespace octet::connect {
namespace {

std::size_t number(const std::string& text) {
  const std::size_t value = to_integer<std::size_t>(text).value_or(0);
  if (value == 0) throw std::invalid_argument("\"" + text + "\" is not a positive integer");
  return value;
}

kafka::Compression compression(const std::string& text) {
  static const std::map<std::string, kafka::Compression> all = {{"none", kafka::Compression::none},
                                                                {"lz4", kafka::Compression::lz4},
                                                                {"zstd", kafka::Compression::zstd}};
  const auto found = all.find(text);
  if (found == all.end())
    throw std::invalid_argument("\"" + text + "\" is unknown; use none, lz4 or zstd");
  return found->second;
}

using Setter = std::function<void(const std::string&)>;
std::map<std::string, Setter> setters_of(Settings& settings) {
  return {
      {"name", [&](const std::string& text) { settings.name = text; }},
      {"file", [&](const std::string& text) { settings.file = text; }},
      {"topic", [&](const std::string& text) { settings.topic = text; }},
      {"bootstrap.servers", [&](const std::string& text) { settings.servers = text; }},
      {"offset.storage.file.filename", [&](const std::string& text) { settings.offsets = text; }},
      {"key.column", [&](const std::string& text) { settings.key_column = number(text); }},
      {"batch.records", [&](const std::string& text) { settings.batch_records = number(text); }},
      {"compression.type",
       [&](const std::string& text) { settings.compression = compression(text); }},
      {"poll.interval.ms",
       [&](const std::string& text) {
         settings.poll_interval = std::chrono::milliseconds(number(text));
       }},
      {"tasks.max", [](const std::string& text) { number(text); }},  // ignored: we run one task
      {"connector.class", [](const std::string&) {}}};               // ignored: only one class
}

std::string trimmed(const std::string& text) {
  constexpr const char* blanks = " \t\r";
  const std::size_t first = text.find_first_not_of(blanks);
  if (first == std::string::npos) return "";
  return text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

void apply_line(const std::map<std::string, Setter>& properties, const std::string& line) {
  if (line.empty() || line.front() == '#' || line.front() == '!') return;
  const std::size_t equals = line.find('=');
  if (equals == std::string::npos) throw std::invalid_argument("expected NAME=VALUE");
  const std::string name = trimmed(line.substr(0, equals));
  const auto property = properties.find(name);
  if (property == properties.end())
    throw std::invalid_argument("unknown property \"" + name + "\"");
  property->second(trimmed(line.substr(equals + 1)));
}

}  // namespace

Settings read_settings(const std::filesystem::path& file) {
  std::ifstream in(file);
  if (!in) throw std::runtime_error("cannot read " + file.string());
  Settings settings;
  const auto properties = setters_of(settings);

  std::size_t number = 0;
  for (std::string line; std::getline(in, line);) {
    if (number++ == 0 && line.starts_with(byte_order_mark)) line.erase(0, byte_order_mark.size());
    try {
      apply_line(properties, trimmed(line));
    } catch (const std::invalid_argument& error) {
      throw std::runtime_error(fmt::format("{}:{}: {}", file.string(), number, error.what()));
    }
  }

  if (settings.name.empty() || settings.file.empty() || settings.topic.empty()) {
    throw std::runtime_error(file.string() + " needs the properties name, file and topic");
  }
  if (settings.offsets.empty()) settings.offsets = settings.name + ".offsets";
  return settings;
}

}  // namespace octet::connect
