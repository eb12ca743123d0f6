#include "viewer/explain/change_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "runtime/trace/json_text.h"

namespace octet::explain {
namespace {

using Changes = std::span<const trace::Change>;

std::string describe_one(const trace::Change& change, const ChangeStyle& style) {
  const auto text = [&](const std::string& json) {
    return trace::text_of(json, style.room / 4, style.focus);
  };
  if (change.after.empty()) return change.field + " removed";
  if (change.before.empty()) return change.field + " = " + text(change.after);
  return fmt::format("{} {} -> {}", change.field, text(change.before), text(change.after));
}

/// Returns the container that gains or loses an item in this change, or "".
std::string_view container_of(const trace::Change& change) {
  const bool is_item =
      change.field.ends_with(']') && (change.before.empty() || change.after.empty());
  return is_item ? std::string_view(change.field).substr(0, change.field.rfind('[')) : "";
}

/// Returns the leading changes that add items to one container, or that all remove items from it.
Changes first_batch(Changes changes) {
  const trace::Change& first = changes.front();
  const auto end = std::ranges::find_if(changes.subspan(1), [&](const trace::Change& change) {
    return container_of(first).empty() || container_of(change) != container_of(first) ||
           change.after.empty() != first.after.empty();
  });
  return {changes.begin(), end};
}

std::string describe_batch(Changes batch) {
  const std::string_view container = container_of(batch.front());
  return fmt::format("{} {} {} items ({} to {})", container,
                     batch.front().after.empty() ? "loses" : "gains", batch.size(),
                     batch.front().field.substr(container.size()),
                     batch.back().field.substr(container.size()));
}

/// Lower numbers come first. Plain values say the most in the least room.
int precedence_of(const trace::Change& change, const ChangeStyle& style) {
  const bool is_on_path =
      trace::is_within(change.field, style.path) || trace::is_within(style.path, change.field);
  if (is_on_path && !style.path.empty()) return 0;

  const bool is_in_focus = std::ranges::any_of(style.focus, [&](const std::string& value) {
    const bool moves =
        trace::has_value(change.before, value) != trace::has_value(change.after, value);
    return change.field.find('[' + value + ']') != std::string::npos ||
           (value.starts_with('"') && moves);
  });
  return is_in_focus || change.field.find('[') == std::string::npos ? 1 : 2;
}

}  // namespace

std::string change_text(std::vector<trace::Change> changes, const ChangeStyle& style) {
  constexpr std::size_t min_batch = 3;

  struct Phrase {
    int precedence;
    std::string text;
  };
  std::vector<Phrase> phrases;
  for (Changes rest = changes; !rest.empty();) {
    Changes batch = first_batch(rest);
    if (batch.size() < min_batch) batch = batch.first(1);
    phrases.push_back(
        {precedence_of(batch.front(), style),
         batch.size() > 1 ? describe_batch(batch) : describe_one(batch.front(), style)});
    rest = rest.subspan(batch.size());
  }
  std::ranges::stable_sort(phrases, {}, &Phrase::precedence);

  std::string text;
  std::size_t left_out = 0;
  for (const Phrase& phrase : phrases) {
    if (text.empty() || text.size() + phrase.text.size() + 12 <= style.room) {
      text += (text.empty() ? "" : ", ") + phrase.text;
    } else {
      ++left_out;
    }
  }
  return left_out == 0 ? text : fmt::format("{}, {} more", text, left_out);
}

}  // namespace octet::explain
