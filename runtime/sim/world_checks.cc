// Evaluates a test's invariants and goals, and notices the test's own mistakes.
#include <algorithm>
#include <exception>
#include <utility>

#include "runtime/setup_error.h"
#include "runtime/sim/world.h"
#include "runtime/support/builtin_properties.h"
#include "runtime/type_erasure/mismatch.h"

namespace octet::sim {
namespace {

std::optional<char> index_in(TypeList list, const std::type_info& type) {
  const auto found = std::ranges::find_if(list, [&](const auto* each) { return *each == type; });
  if (found == list.end()) return std::nullopt;
  return static_cast<char>(found - list.begin());
}

Violation located(Violation violation, const std::source_location& site) {
  violation.location = location_of(site);
  return violation;
}

}  // namespace

World::~World() {
  if (is_supervised_ || options_.allows.skipped_checks || std::uncaught_exceptions() > 0) return;
  if (is_failure_known_ || report_overlooked_failure == nullptr) return;

  finish();
  for (const Goal& goal : goals_) {
    if (goal.is_reached) continue;
    fail(setup_property, located("the run never reaches \"" + goal.name + "\"", goal.site));
  }
  if (!violation_.empty()) report_overlooked_failure(violation_);
}

World& World::always(std::string property, std::function<Violation()> holds,
                     std::source_location site) {
  properties_.push_back({std::move(property), std::move(holds), site});
  has_unchecked_setup_ = true;
  return *this;
}

World& World::sometimes(std::string situation, std::function<bool()> is_met,
                        std::source_location site) {
  goals_.push_back({std::move(situation), std::move(is_met), site});
  has_unchecked_setup_ = true;
  return *this;
}

World& World::fail(std::string property, Violation what) {
  if (has_failed()) return *this;

  violation_ = std::move(what);
  violation_.property = std::move(property);
  violation_.is_timeout = violation_.is_timeout || has_timed_out_;
  failed_after_ = trace().size();

  const bool is_at_event = (violated_ || is_in_listener_) && latest_step_ > 0;
  if (is_at_event && violation_.witnesses.empty()) violation_.witnesses = {latest_step_};
  return *this;
}

void World::finish() {
  for (const auto& [id, violation] : unknown_receivers_) {
    if (!has_host(id)) fail(delivery_property, violation);
  }

  if (options_.allows.skipped_checks || checked_properties_ == properties_.size()) return;
  const Property& unchecked = properties_[checked_properties_];
  fail(setup_property, located("the invariant \"" + unchecked.name +
                                   "\" is never checked, because nothing happens after it is added",
                               unchecked.site));
}

std::vector<World::EventType> World::event_types() const {
  std::vector<EventType> all;
  for (const auto& host : hosts_) {
    for (const List list : {List::message, List::timer}) {
      const TypeList types = host->types(list);
      for (std::size_t i = 0; i < types.size(); ++i) {
        if (*types[i] != typeid(Never)) all.push_back({list, types[i], host->has_handled(list, i)});
      }
    }
  }
  return all;
}

void World::check_properties() {
  if (is_supervised_ && has_failed() && !violated_) end_run({}, {});

  const bool was_checking = std::exchange(is_checking_, true);
  for (const Property& property : properties_) {
    if (violated_) break;
    Violation wrong = property.holds();
    if (wrong.empty()) continue;
    if (!has_failed()) failed_invariant_ = property.site;
    end_run(property.name, std::move(wrong));
  }
  for (Goal& goal : goals_) {
    if (!goal.is_reached && !violated_) goal.is_reached = goal.is_met();
  }
  is_checking_ = was_checking;

  has_unchecked_setup_ = false;
  checked_properties_ = properties_.size();
  if (!violated_) latest_step_ = 0;
}

/// An invariant that acts on the world doesn't start another round of checks.
void World::check_after_action() {
  if (!options_.allows.skipped_checks && !is_checking_) check_properties();
}

/// We can't check the initial state any sooner, since an invariant may come before its nodes.
void World::check_setup() {
  if (has_unchecked_setup_) check_after_action();
}

void World::end_run(std::string property, Violation what) {
  has_timed_out_ = false;
  violated_ = true;
  trace_.turn_off();
  fail(std::move(property), std::move(what));
}

Host& World::find_host(NodeArgument address) const {
  const auto found = by_address_.find(address.id.value);
  if (found == by_address_.end()) {
    throw SetupError("there is no node " + std::to_string(address.id.value) + " in this world",
                     address.site);
  }
  recent_hosts_[slot_of(address)] = found->second;
  return *found->second;
}

void World::require_node(NodeArgument id) const {
  if (!options_.allows.unknown_nodes) host(id);
}

void World::throw_node_is_down(NodeArgument id) const {
  // The test can't anticipate that a failed handler has stopped the node.
  if (has_failed()) throw std::out_of_range(violation_.text);
  throw SetupError(
      "node " + std::to_string(id.id.value) + " is down and has no view, so ask is_up() first",
      id.site);
}

void World::throw_wrong_view(NodeArgument id, const std::type_info& wanted) const {
  throw SetupError(
      node_text(id, node(id)) + " has a view of another type than this " + name_of(wanted),
      id.site);
}

Bytes World::as_input(NodeArgument id, Bytes bytes, const std::type_info& type,
                      TypeList alternatives) const {
  const TypeList accepted = host(id).types(List::input);
  if (accepted.empty()) return bytes;

  const std::type_info* content = &type;
  if (!alternatives.empty()) {
    const std::size_t index = static_cast<std::uint8_t>(bytes.front());
    content = alternatives[index];
    if (index < accepted.size() && *accepted[index] == *content) return bytes;
  }

  if (const auto index = index_in(accepted, type)) return *index + bytes;
  if (const auto index = index_in(accepted, *content)) return *index + bytes.substr(1);
  throw SetupError("node " + std::to_string(id.id.value) + " gets an input of type " +
                       name_of(*content) + ", but it takes " + names_of(accepted),
                   id.site);
}

void World::require_outputs(NodeArgument id, const std::type_info& type,
                            TypeList alternatives) const {
  const TypeList emitted = host(id).types(List::output);
  if (options_.allows.foreign_types || emitted.empty()) return;

  const auto are_equal = [](const auto* one, const auto* other) { return *one == *other; };
  const auto [ours, theirs] = std::ranges::mismatch(alternatives, emitted, are_equal);
  if (!alternatives.empty() && (ours == alternatives.end() || theirs == emitted.end())) return;

  throw SetupError("the outputs of node " + std::to_string(id.id.value) + " are read as " +
                       name_of(type) + ", but they are a variant of " + names_of(emitted),
                   id.site);
}

void World::check_message_type(const Host& sender, const Host& receiver, std::string_view message) {
  if (!sender.is_up() || !receiver.is_up()) return;

  Violation wrong =
      check_message(sender.address(), *sender.node, receiver.address(), *receiver.node, message);
  if (!wrong.empty()) fail_at_handler(delivery_property, std::move(wrong));
}

/// Only corrupt() and redirect() are meant to produce events that a node can't decode.
void World::refuse_undecodable(const Host& host, const NodeEvent& event) {
  if (options_.allows.foreign_types) return;

  if (event.kind == Kind::input) {
    fail_at_handler(delivery_property, undecodable_input(host.address(), *host.node));
  } else if (!alters_messages_) {
    fail_at_handler(delivery_property, node_text(host.address(), *host.node) +
                                           " can't decode a message from node " +
                                           mention(event.from));
  }
}

void World::fail_at_handler(std::string property, Violation what) {
  if (trace_.cause > 0) what.witnesses = {trace_.cause};
  has_timed_out_ = false;
  fail(std::move(property), std::move(what));
}

}  // namespace octet::sim
