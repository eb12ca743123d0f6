#include "viewer/explain/phrases.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <ranges>
#include <span>

#include "runtime/text/utf8.h"
#include "runtime/trace/json_text.h"

namespace octet::explain {
namespace {

using Changes = std::span<const trace::Change>;

constexpr std::string_view omitted = " ...";

/// Returns the item of which a phrase describes a field, such as "followers_[4]", or "".
std::string_view item_of(const Phrase& phrase) {
  const std::string_view path = std::string_view(phrase.text).substr(0, phrase.text.find(' '));
  const std::size_t end = path.rfind("].");
  return phrase.is_action || end == path.npos ? "" : path.substr(0, end + 1);
}

/// Names an item only once, as in "followers_[4].next 2 -> 3, .match 0 -> 2".
std::string join(const std::vector<Phrase>& phrases, const std::set<std::size_t>& chosen) {
  std::string text;
  std::string_view last_item;
  for (const std::size_t index : chosen) {
    const Phrase& phrase = phrases[index];
    const std::string_view item = item_of(phrase);
    if (!text.empty()) text += phrase.is_action ? "; " : ", ";
    text += phrase.text.substr(item == last_item ? item.size() : 0);
    last_item = item;
  }
  return chosen.size() < phrases.size() ? text.append(omitted) : text;
}

bool is_asked_for(const std::string& field, const Interest& interest) {
  return std::ranges::any_of(interest.paths, [&](const std::string& path) {
    return !path.empty() && (trace::is_within(field, path) || trace::is_within(path, field));
  });
}

Priority priority_of(const trace::Change& change, const Interest& interest) {
  if (trace::is_time(change.after)) return Priority::time;
  if (is_asked_for(change.field, interest)) return Priority::asked_for;

  const auto moves = [&](const std::string& value) {
    return value.starts_with('"') &&
           trace::has_value(change.before, value) != trace::has_value(change.after, value);
  };
  const auto is_same = [&](const trace::Change& seen) {
    return seen.before == change.before && seen.after == change.after;
  };
  if (std::ranges::any_of(interest.focus, moves)) return Priority::asked_for;
  if (std::ranges::any_of(interest.view_changes, is_same)) return Priority::seen_by_check;

  if (interest.routine.contains(shape_of(change.field))) return Priority::routine;
  return change.field.ends_with(']') ? Priority::container : Priority::variable;
}

/// Abbreviates the random ids among the keys of a path, so that they look as they do in messages.
std::string text_of_path(std::string_view path) {
  constexpr std::size_t unlimited = 100;

  std::string text;
  while (!path.empty()) {
    const std::size_t digits = std::min(path.find_first_not_of("0123456789"), path.size());
    const bool is_key =
        digits > 0 && !text.empty() && std::string_view("[,:").contains(text.back());
    const std::string_view token = path.substr(0, std::max<std::size_t>(digits, 1));
    const std::string shown = is_key ? trace::text_of(token, unlimited) : "";

    text += shown.starts_with('#') ? std::string_view(shown) : token;
    path.remove_prefix(token.size());
  }
  return text;
}

std::string describe_one(const trace::Change& change, const Interest& interest) {
  const auto text = [&](const std::string& json) {
    return trace::text_of(json, interest.limit, interest.focus);
  };
  const std::string path = text_of_path(change.field);
  if (change.after.empty()) return path + " removed";
  if (change.before.empty()) return path + " = " + text(change.after);
  return fmt::format("{} {} -> {}", path, text(change.before), text(change.after));
}

/// Returns the container that gains or loses an item in this change, or "".
std::string_view container_of(const trace::Change& change) {
  const bool is_item =
      change.field.ends_with(']') && (change.before.empty() || change.after.empty());
  return is_item ? std::string_view(change.field).substr(0, change.field.rfind('[')) : "";
}

/// Returns the leading changes that all add items to one container, or all remove items from it.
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
  return fmt::format("{} {} {} items ({} to {})", text_of_path(container),
                     batch.front().after.empty() ? "loses" : "gains", batch.size(),
                     text_of_path(batch.front().field.substr(container.size())),
                     text_of_path(batch.back().field.substr(container.size())));
}

/// Of the objects in JSON, only maps have keys that don't begin like a name.
bool is_class(std::string_view json) {
  return json.starts_with("{\"") && json.size() > 2 &&
         (std::isalpha(static_cast<unsigned char>(json[2])) != 0 || json[2] == '#');
}

}  // namespace

std::string fit(const std::vector<Phrase>& phrases, std::size_t room) {
  constexpr std::size_t max_tried = 100;

  std::vector<std::size_t> order;
  for (std::size_t index = 0; index < phrases.size(); ++index) order.push_back(index);
  std::ranges::stable_sort(order, {}, [&](std::size_t index) { return phrases[index].priority; });

  std::set<std::size_t> chosen(order.begin(), order.end());
  if (phrases.size() <= max_tried && join(phrases, chosen).size() <= room)
    return join(phrases, chosen);

  // Only the most important phrase is worth cutting short, and only if no other is as important.
  chosen.clear();
  const auto try_to_add = [&](std::size_t index) {
    chosen.insert(index);
    if (join(phrases, chosen).size() > room) chosen.erase(index);
  };
  for (const std::size_t index : order | std::views::take(max_tried)) {
    if (chosen.empty() && phrases[index].priority > phrases[order.front()].priority) break;
    try_to_add(index);
  }
  if (!chosen.empty()) return join(phrases, chosen);

  const std::string& first = phrases[order.front()].text;
  const std::size_t end = room - std::min(room, omitted.size());
  return first.substr(0, std::min(first.rfind(' ', end), character_boundary(first, end)))
      .append(omitted);
}

std::string shape_of(std::string_view path) {
  std::string shape;
  std::size_t depth = 0;
  for (const char letter : path) {
    if (letter == ']' && depth > 0) --depth;
    if (depth == 0) shape += letter;
    if (letter == '[') ++depth;
  }
  return shape;
}

std::vector<Phrase> change_phrases(const std::vector<trace::Change>& changes,
                                   const Interest& interest) {
  constexpr std::size_t min_batch = 3;

  std::vector<Phrase> phrases;
  for (Changes rest = changes; !rest.empty();) {
    Changes batch = first_batch(rest);
    if (batch.size() < min_batch) batch = batch.first(1);
    rest = rest.subspan(batch.size());

    phrases.push_back(
        {priority_of(batch.front(), interest),
         batch.size() > 1 ? describe_batch(batch) : describe_one(batch.front(), interest)});
  }
  return phrases;
}

std::vector<trace::Change> variables_in(std::string_view state, trace::Layer layer) {
  std::vector<trace::Change> variables;
  for (trace::Change& member : trace::changes("", state, layer)) {
    const bool is_helper_class =
        is_class(member.after) && member.after.find("_\":") != member.after.npos;
    if (!is_helper_class) {
      variables.push_back(std::move(member));
      continue;
    }

    for (trace::Change& inner : variables_in(member.after, layer)) {
      inner.field.insert(0, member.field + '.');
      variables.push_back(std::move(inner));
    }
  }
  return variables;
}

std::vector<Phrase> state_phrases(std::string_view state, trace::Layer layer,
                                  const Interest& interest) {
  std::vector<Phrase> phrases;
  const auto add = [&](Priority priority, const std::string& path, std::string_view json) {
    const std::string value = trace::text_of(json, interest.limit, interest.focus);
    phrases.push_back({priority, text_of_path(path) + " " + value});
  };

  for (const trace::Change& variable : variables_in(state, layer)) {
    // An entry that has been asked for stands in for its whole map.
    const std::size_t before = phrases.size();
    for (const std::string& path : interest.paths) {
      const std::string_view entry =
          trace::is_within(path, variable.field) ? value_at(state, path, layer) : "";
      if (!entry.empty()) add(Priority::asked_for, path, entry);
    }
    if (phrases.size() > before) continue;

    // We can show part of a small map if each of its entries is a phrase.
    constexpr std::size_t max_entries = 6;
    const std::size_t items = trace::items_of(variable.after).size();
    if (variable.after.starts_with("{\"[") && items <= max_entries) {
      for (const trace::Change& entry : trace::changes("", variable.after, layer)) {
        add(Priority::container, variable.field + entry.field, entry.after);
      }
      continue;
    }

    Priority priority = priority_of(variable, {});
    const bool is_container = variable.after.starts_with('[') || variable.after.starts_with('{');
    if (priority == Priority::variable && is_container)
      priority = items == 0 ? Priority::routine : Priority::container;
    add(priority, variable.field, variable.after);
  }
  return phrases;
}

}  // namespace octet::explain
