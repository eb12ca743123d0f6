#include "viewer/picture/label.h"

#include <fmt/format.h>

#include <map>

#include "runtime/codec/json.h"
#include "runtime/trace/digests.h"

namespace octet::view {
namespace {

using trace::Event;
using Kind = Event::Kind;

/// We format at most this many bytes of a payload, since a label shows just its beginning.
constexpr std::size_t max_bytes = 600;
constexpr std::size_t max_loss_label_bytes = 46;

/// Returns the leading JSON string including the quotes, or all of `json` if it is unterminated.
std::string_view string_at(std::string_view json) {
  std::size_t end = 1;
  while (end < json.size() && json[end] != '"') end += json[end] == '\\' ? 2 : 1;
  return json.substr(0, end + 1);
}

std::string with_detail(std::string_view word, const std::string& text) {
  return text.empty() ? std::string(word) : fmt::format("{}: {}", word, text);
}

/// Returns the type name and content, such as `Append {entry: "red"}`.
std::string full_name(const Event& event) {
  const std::string content = brief_json(trace::with_short_digests(event.json));
  return content.empty() || content == "{}" ? event.name : event.name + ' ' + content;
}

/// Returns the label of a lost message, with the reason for the loss. We name the receiver, because
/// the arrow stops before reaching the receiver's lane.
std::string loss(const Event& event, const Event* lost) {
  const std::string end =
      with_detail(fmt::format(" to node {} is lost", codec::id_text(event.peer)), event.text);
  if (lost == nullptr) return "a message" + end;
  const std::string full = full_name(*lost) + end;
  return full.size() <= max_loss_label_bytes ? full : lost->name + end;
}

}  // namespace

std::string label_of(const Event& event, const Event* lost) {
  static const std::map<Kind, std::string_view> patterns = {
      {Kind::start, "starts"},
      {Kind::deliver, "{full}"},
      {Kind::fire, "fires {full}"},
      {Kind::input, "asked {full}"},
      {Kind::send, "sends {full}"},
      {Kind::set_timer, "sets {name}"},
      {Kind::cancel_timer, "cancels {name}"},
      {Kind::persist, "writes {full}{why}"},
      {Kind::durable, "on disk: {full}"},
      {Kind::emit, "tells {full}"},
      {Kind::call, "{full}"},
      {Kind::duplicate, "\u2192{peer} duplicated"},
      {Kind::undecodable, "bytes that are no message"},
      {Kind::crash, "CRASH{why}"},
      {Kind::restart, "restarts{why}"},
      {Kind::pause, "paused"},
      {Kind::resume, "goes on"},
      {Kind::cut, "cut off from node {peer}"},
      {Kind::heal, "reaches node {peer} again"},
      {Kind::clock, "clock{why}"},
      {Kind::disk, "disk{why}"},
      {Kind::fail, "FAILS{why}"}};

  if (event.kind == Kind::note) return event.text;
  if (event.kind == Kind::lose) return loss(event, lost);
  if (event.kind == Kind::result) {
    return with_detail(name_of(trace::outcome_of(event.name)), brief_json(event.json));
  }

  return fmt::format(fmt::runtime(patterns.at(event.kind)), fmt::arg("name", event.name),
                     fmt::arg("full", full_name(event)),
                     fmt::arg("why", with_detail("", event.text)),
                     fmt::arg("peer", codec::id_text(event.peer)));
}

std::string brief_json(std::string_view json) {
  std::string out;
  while (!json.empty() && out.size() < max_bytes) {
    std::string_view part = json.substr(0, 1);
    if (part == "\"") part = string_at(json);
    json.remove_prefix(part.size());

    const bool is_name = part.size() > 2 && part.front() == '"' && json.starts_with(':');
    out += is_name ? part.substr(1, part.size() - 2) : part;
    if (part == "," || part == ":") out += ' ';
  }
  return out;
}

}  // namespace octet::view
