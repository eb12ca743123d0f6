#include "tools/chaos/faults.h"

#include <fmt/format.h>

#include "runtime/count_of.h"

namespace octet::chaos {
namespace {

/// "50ms", as parse_duration reads it.
std::string in_words(Clock::duration duration) {
  const double ms = std::chrono::duration<double, std::milli>(duration).count();
  return ms >= 1000 ? fmt::format("{:g}s", ms / 1000) : fmt::format("{:g}ms", ms);
}

std::string when(const Moment& moment) {
  std::string text;
  if (moment.after) text = "after " + in_words(*moment.after);
  if (moment.bytes) {
    text +=
        fmt::format("{}after {}{}{}", text.empty() ? "" : " or ", count_of(*moment.bytes, "byte"),
                    moment.counted ? " " : "", moment.counted ? arrow(*moment.counted) : "");
  }
  return text;
}

void describe_travel(const Faults& faults, std::vector<std::string>& lines) {
  if (faults.delay.count() > 0 || faults.jitter.count() > 0) {
    lines.push_back(fmt::format("bytes are delayed by {}, plus or minus {}", in_words(faults.delay),
                                in_words(faults.jitter)));
  }
  if (faults.chunk > 0) {
    lines.push_back(
        fmt::format("they arrive in pieces of {}, {} apart", faults.chunk, in_words(faults.gap)));
  }
  if (faults.bandwidth > 0) {
    lines.push_back(
        fmt::format("at most {} per second each way", count_of(faults.bandwidth, "byte")));
  }
  if (faults.coalesce) {
    lines.push_back(fmt::format("they are held back until {} have come, or none has come for {}",
                                faults.coalesce->bytes, in_words(faults.coalesce->quiet)));
  }
  if (faults.stall) {
    lines.push_back(fmt::format("nothing is forwarded for {}, {}", in_words(faults.stall->lasts),
                                when(faults.stall->from)));
  }
}

void describe_ends(const Faults& faults, std::vector<std::string>& lines) {
  if (faults.refuse > 0) {
    lines.push_back(fmt::format("{:g}% of connections are refused", faults.refuse * 100));
  }
  if (faults.loss_of_connection > 0) {
    lines.push_back(fmt::format("{:g}% of connections are lost within their first 64 KiB",
                                faults.loss_of_connection * 100));
  }
  if (faults.cut) lines.push_back("connections are cut " + when(*faults.cut));
  if (faults.reset) lines.push_back("connections are reset " + when(*faults.reset));
  if (faults.blackhole) lines.push_back("all bytes vanish " + when(*faults.blackhole));
  if (faults.half_open) {
    lines.push_back(fmt::format("bytes {} vanish {}", arrow(faults.half_open->silent),
                                when(faults.half_open->from)));
  }
}

}  // namespace

std::vector<std::string> describe(const Faults& faults) {
  std::vector<std::string> lines;
  describe_travel(faults, lines);
  describe_ends(faults, lines);
  if (lines.empty()) lines.emplace_back("no faults: all bytes are forwarded at once");
  return lines;
}

std::string_view arrow(Direction direction) {
  return direction == Direction::up ? "client -> server" : "server -> client";
}

}  // namespace octet::chaos
