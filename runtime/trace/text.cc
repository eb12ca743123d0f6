#include "runtime/trace/text.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>

#include "runtime/codec/json.h"
#include "runtime/text/count_of.h"
#include "runtime/text/untrusted_text.h"
#include "runtime/trace/history.h"

namespace octet::trace {
namespace {

/// Format strings indexed by Event::Kind. {name} includes the content, and {outcome} the result.
constexpr std::array<std::string_view, 25> words = {
    "starts",
    "gets {name} from node {peer}",
    "its timer {name} fires",
    "is asked {name} by its application",
    "sends {name} to node {peer}",
    "sets the timer {name}",
    "cancels the timer {name}",
    "writes {name} to its disk",
    "its disk has {name}",
    "tells its application {name}",
    "calls node {peer}: {name}",
    "gets {outcome}",
    "its message to node {peer} is lost",
    "its message to node {peer} is duplicated",
    "gets {name} from node {peer} and drops it",
    "crashes",
    "restarts",
    "is paused",
    "continues after its pause",
    "is cut off from node {peer}: nothing gets there from here",
    "reaches node {peer} again",
    "its clock: {text}",
    "its disk: {text}",
    "fails: {text}",
    "note: {text}"};
static_assert(words.size() == static_cast<std::size_t>(Event::Kind::note) + 1);

/// Replaces control characters with spaces so that untrusted text can't break the line.
std::string on_one_line(std::string text) {
  std::ranges::replace_if(text, [](unsigned char c) { return c < ' ' || c == 0x7f; }, ' ');
  return text;
}

/// Returns text such as "1 client, ", or "" if the trace has no clients.
std::string clients_text(const Trace& trace) {
  return trace.clients.empty() ? "" : count_of(trace.clients.size(), "client") + ", ";
}

/// The cause of an event, and how long a client has waited: "  (by #12, 3.2ms after its call #3)".
std::string origin(const Trace& trace, std::uint64_t number) {
  const Event& event = trace.events[number - 1];
  std::string text;
  if (event.cause > 0) text = fmt::format("by #{}", event.cause);
  if (const std::uint64_t call = call_of(trace, number); call > 0) {
    text += fmt::format("{}{} after its call #{}", text.empty() ? "" : ", ",
                        codec::duration_text(event.at - trace.events[call - 1].at), call);
  }
  return text.empty() ? text : "  (" + text + ')';
}

}  // namespace

std::string to_sentence(const Event& event) {
  const std::string_view sentence = words[static_cast<std::size_t>(event.kind)];
  std::string text =
      fmt::format(fmt::runtime(sentence), fmt::arg("name", event.name + event.json),
                  fmt::arg("outcome", event.name + (event.json.empty() ? "" : ": " + event.json)),
                  fmt::arg("peer", codec::id_text(event.peer)), fmt::arg("text", event.text));

  // Append the event's text unless the format string already included it.
  const bool is_shown = sentence.contains("{text}");
  if (!event.text.empty() && !is_shown) text += ": " + event.text;
  return on_one_line(text);
}

std::vector<std::string> lines_printed_in(const Event& event) {
  if (event.printed.empty()) return {};
  std::vector<std::string> lines;
  std::istringstream text(printable(event.printed));
  for (std::string line; std::getline(text, line);) lines.push_back(line);
  return lines;
}

std::string actor_of(const Event& event) {
  if (event.is_client_event()) return "client " + std::to_string(event.node.value);
  return event.node == NodeId() ? "network" : "node " + codec::id_text(event.node);
}

std::string with_actor(const Event& event) {
  constexpr std::string_view pronoun = "its ";
  const std::string sentence = to_sentence(event);
  if (!sentence.starts_with(pronoun)) return actor_of(event) + " " + sentence;
  return actor_of(event) + "'s " + sentence.substr(pronoun.size());
}

std::string seed_text(const Trace& trace) {
  const bool is_needed = trace.world != "search" && trace.replay.empty();
  return is_needed ? fmt::format("seed {}, ", trace.seed) : "";
}

std::string time_text(Duration at) {
  const auto microseconds = std::chrono::duration_cast<std::chrono::microseconds>(at).count();
  return fmt::format("{}.{:06} s", microseconds / 1'000'000, microseconds % 1'000'000);
}

void write_head(std::ostream& out, const Trace& trace) {
  out << (trace.title.empty() ? "a run" : on_one_line(trace.title)) << '\n';
  out << (trace.violation.empty() ? "no property was violated"
                                  : "VIOLATED: " + on_one_line(trace.violation))
      << '\n';

  if (!trace.witnesses.empty()) {
    out << "witnesses:";
    for (const std::uint64_t number : trace.witnesses) out << " #" << number;
    out << '\n';
  }
  for (const std::string& fault : trace.plan) out << "plan: " << on_one_line(fault) << '\n';

  out << fmt::format("world: {}, {}{}, {}{}, {}\n", on_one_line(trace.world), seed_text(trace),
                     count_of(trace.nodes.size(), "node"), clients_text(trace),
                     count_of(trace.events.size(), "event"), time_text(trace.end));
  if (!trace.replay.empty()) out << "replay: " << on_one_line(trace.replay) << '\n';
  out << fmt::format("\n{:>7} {:>14}  {:<9} {}\n", "number", "time", "node", "what happened");
}

void write_line(std::ostream& out, const Trace& trace, std::uint64_t number) {
  const Event& event = trace.events[number - 1];
  const bool is_witness = std::ranges::contains(trace.witnesses, number);
  out << fmt::format("{:>6}{} {:>14}  {:<9} {}", number, is_witness ? '*' : ' ',
                     time_text(event.at), actor_of(event), to_sentence(event));
  out << origin(trace, number) << '\n';
  for (const std::string& line : lines_printed_in(event)) {
    out << fmt::format("{:34}| {}\n", "", line);
  }
}

void write_text(std::ostream& out, const Trace& trace) {
  write_head(out, trace);
  for (std::uint64_t number = 1; number <= trace.events.size(); ++number) {
    write_line(out, trace, number);
  }
}

}  // namespace octet::trace
