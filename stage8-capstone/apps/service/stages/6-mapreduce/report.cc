#include "stage8-capstone/apps/service/stages/6-mapreduce/report.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "runtime/text/untrusted_text.h"
#include "stage8-capstone/apps/service/fleet/helper_process.h"

namespace octet::service::app::books {
namespace {

/// Quotes the beginning of a key or value, which may contain anything.
std::string excerpt(const std::string& text) {
  constexpr std::size_t max_size = 100;
  return printable_line(text.substr(0, max_size)) + (text.size() > max_size ? "..." : "");
}

std::string describe_values(const Output& output, const std::string& key) {
  const std::size_t count = output.count(key);
  if (count == 0) return "nothing";
  return count == 1 ? excerpt(output.find(key)->second) : fmt::format("{} values", count);
}

}  // namespace

Output run_sequentially(const std::string& input) {
  const mapreduce::Job functions = job();

  std::map<std::string, std::vector<std::string>> groups;
  functions.map(input, [&](std::string_view key, std::string_view value) {
    groups[std::string(key)].emplace_back(value);
  });

  Output output;
  for (const auto& [key, group] : groups) {
    const mapreduce::Values values = [next = group.begin(), end = group.end()]() mutable {
      return next == end ? std::nullopt : std::optional<std::string_view>(*next++);
    };
    functions.reduce(key, values, [&](std::string_view output_key, std::string_view value) {
      output.emplace(output_key, value);
    });
  }
  return output;
}

void check_output(const Output& output, const std::string& input) {
  const Output expected = run_sequentially(input);
  if (output == expected) return;

  // The first difference is at the smaller key, which the other output might lack.
  const auto [theirs, ours] = std::ranges::mismatch(output, expected);
  const bool is_theirs_first =
      ours == expected.end() || (theirs != output.end() && theirs->first < ours->first);
  const std::string& key = is_theirs_first ? theirs->first : ours->first;

  throw SolutionError(fmt::format(
      "the job (6a, 6b) has produced {} for the key \"{}\", but a sequential run produces {}",
      describe_values(output, key), excerpt(key), describe_values(expected, key)));
}

Report summarize(const Output& output) {
  Report report;
  for (const auto& [key, text] : output) {
    if (key == "lines") continue;  // only there to be checked

    const nlohmann::json value = nlohmann::json::parse(text);
    const Counts counts = value.at("counts");
    for (const auto& [name, count] : counts) report.totals[name] += count;
    if (!key.starts_with("section ")) continue;

    report.sections[key] = counts;
    const std::vector<WrongSeat> wrong_seats = value.at("wrongSeats");
    std::ranges::copy(wrong_seats, std::back_inserter(report.wrong_seats));
  }
  return report;
}

}  // namespace octet::service::app::books
