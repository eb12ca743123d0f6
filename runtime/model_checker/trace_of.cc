#include "runtime/model_checker/trace_of.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "runtime/check.h"
#include "runtime/model_checker/counterexample.h"
#include "runtime/model_checker/handler.h"
#include "runtime/trace/member_recorder.h"
#include "runtime/trace/text.h"

namespace octet::model_checker {
namespace {

/// Re-executes the events of a run to produce trace entries, which are numbered from 1.
class Replay {
 public:
  explicit Replay(const Model& model) : catalog_(model) {
    for (Id index = 0; index < model.nodes.size(); ++index) {
      hosts_.emplace_back().index = index;
      decoders_.push_back(fresh_node(catalog_, model.nodes[index]));
    }
  }

  void take(const Event& event);

  /// Writes a note for each disk, unless all are empty.
  void show_disks();

  Duration now() const { return now_; }
  const trace::Events& entries() const { return entries_; }
  const std::vector<std::uint64_t>& faults() const { return faults_; }

  /// Returns the entry number of the last event, or of its failure if the handler threw.
  std::uint64_t last() const { return last_; }

 private:
  using Kind = trace::Event::Kind;

  std::uint64_t write(trace::Event entry);
  void write_fault(trace::Event entry) { faults_.push_back(write(std::move(entry))); }

  void begin(const Event& event);
  void run(const Event& event);
  void perform(const AnyEffect& effect, NodeId id, std::uint64_t handler);
  void send(trace::Event entry, Id message);
  void crash(const Event& event, const std::vector<AnyEffect>& effects);
  void keep(std::unique_ptr<AnyNode> node, Host& host, std::uint64_t handler);

  std::deque<std::uint64_t>& in_flight(const Event& event);
  Host& host(NodeId id) { return hosts_[catalog_.index_of(id)]; }
  const AnyNode* decoder(NodeId id) const { return decoders_[catalog_.index_of(id)].get(); }

  Catalog catalog_;
  std::vector<Host> hosts_;                         // by node index
  std::vector<std::unique_ptr<AnyNode>> decoders_;  // by node index; used to display bytes

  /// Trace ids of the in-flight copies of each message. The model checker doesn't distinguish
  /// identical messages, so we assume that the oldest arrives first.
  std::map<Id, std::deque<std::uint64_t>> in_flight_;
  std::uint64_t last_message_ = 0;
  std::map<NodeId, std::uint64_t> open_calls_;  // by client
  std::uint64_t last_call_ = 0;

  Duration now_{};
  trace::Events entries_;
  trace::MemberRecorder members_;
  std::vector<std::uint64_t> faults_;
  std::uint64_t last_ = 0;
};

void Replay::take(const Event& event) {
  OCTET_CHECK(catalog_.index_of(event.node) != none, "the trace must belong to this model");
  now_ += std::chrono::seconds(1);
  begin(event);
  if (event.kind == Event::Kind::crash) {
    host(event.node).crash();
  } else if (event.kind != Event::Kind::lose) {
    run(event);
  }
}

void Replay::show_disks() {
  if (std::ranges::all_of(hosts_, [](const Host& host) { return host.records.empty(); })) return;

  now_ += std::chrono::seconds(1);
  for (const Host& host : hosts_) {
    const NodeId id = catalog_.model.nodes[host.index];
    std::string text = host.records.empty() ? "its disk is empty" : "its disk has";
    for (const Id record : host.records) {
      text += " " + shown(decoder(id), List::record, catalog_.record(record));
    }
    write({.kind = Kind::note, .node = id, .text = std::move(text)});
  }
}

std::uint64_t Replay::write(trace::Event entry) {
  entry.at = now_;
  entries_.push_back(std::move(entry));
  return entries_.size();
}

/// Writes the event's entry, preceded by an entry for a duplication or restart if applicable.
void Replay::begin(const Event& event) {
  trace::Event entry = entry_of(event, decoder(event.node));
  if (event.kind == Event::Kind::deliver || event.kind == Event::Kind::lose) {
    auto& numbers = in_flight(event);
    entry.id = numbers.front();
    if (!event.is_duplicated) numbers.pop_front();
  }

  if (event.is_duplicated) {
    write_fault({.kind = Kind::duplicate, .node = event.from, .peer = event.node, .id = entry.id});
  }
  if (event.kind == Event::Kind::restart) write({.kind = Kind::restart, .node = event.node});

  if (event.kind == Event::Kind::input && catalog_.model.clients.contains(event.node)) {
    entry.cause = write({.kind = Kind::call,
                         .node = event.node,
                         .peer = event.node,
                         .id = open_calls_[event.node] = ++last_call_,
                         .name = entry.name,
                         .json = entry.json});
  }

  last_ = write(std::move(entry));
  if (event.kind == Event::Kind::crash || event.kind == Event::Kind::lose) faults_.push_back(last_);
}

void Replay::run(const Event& event) {
  const std::uint64_t handler = last_;
  Host& host = this->host(event.node);
  Choices choices(host, event);
  Run run = run_handler(catalog_, host, event, choices);
  entries_[handler - 1].printed = std::move(run.printed);
  if (!run.failure.empty()) {
    last_ = write({.kind = Kind::fail, .node = event.node, .cause = handler, .text = run.failure});
    return;
  }

  if (!run.is_decoded) entries_[handler - 1].kind = Kind::undecodable;
  host = begin_event(host, event, catalog_);
  const std::size_t performed = event.crash_after.value_or(run.effects.size());
  for (std::size_t i = 0; i < performed; ++i) perform(run.effects[i], event.node, handler);

  if (event.crash_after) crash(event, run.effects);
  keep(std::move(run.node), host, handler);
}

void Replay::perform(const AnyEffect& effect, NodeId id, std::uint64_t handler) {
  std::vector<Id> sent;
  const std::size_t timers = host(id).timers.size();
  model_checker::perform(std::span(&effect, 1), host(id), sent, catalog_);

  trace::Event entry = entry_of(effect, id, decoder(id));
  const bool was_not_set = host(id).timers.size() == timers;
  if (entry.kind == Kind::cancel_timer && was_not_set) return;

  entry.cause = handler;
  if (entry.kind == Kind::send) {
    send(entry, sent.empty() ? none : sent.front());
    return;
  }

  const std::uint64_t number = write(entry);
  if (entry.kind == Kind::emit && open_calls_.contains(id)) {
    write({.kind = Kind::result,
           .node = id,
           .id = open_calls_.extract(id).mapped(),
           .cause = number,
           .name = std::string(trace::name_of(catalog_.model.clients.at(id)(effect.bytes))),
           .json = entry.json});
  }

  if (entry.kind != Kind::persist) return;
  entry.kind = Kind::durable;
  entry.cause = 0;  // caused by the disk rather than the handler
  write(std::move(entry));
}

/// Like the model checker, drops messages to unknown nodes and copies above the model's limit.
void Replay::send(trace::Event entry, Id message) {
  entry.id = ++last_message_;
  std::string loss;
  if (message == none) {
    loss = "no such node";
  } else if (in_flight_[message].size() >= catalog_.model.max_copies) {
    loss = "the model has no more copies in flight";
  } else {
    in_flight_[message].push_back(entry.id);
  }

  trace::Event lost{.kind = Kind::lose,
                    .node = entry.node,
                    .peer = entry.peer,
                    .id = entry.id,
                    .cause = entry.cause,
                    .text = std::move(loss)};
  write(std::move(entry));
  if (!lost.text.empty()) write(std::move(lost));
}

/// Crashes the node partway through its effects, noting the first one that wasn't performed.
void Replay::crash(const Event& event, const std::vector<AnyEffect>& effects) {
  std::string text;
  if (*event.crash_after < effects.size()) {
    const AnyEffect& next = effects[*event.crash_after];
    text = "before it " + trace::to_sentence(entry_of(next, event.node, decoder(event.node)));
  }
  host(event.node).crash();
  write_fault({.kind = Kind::crash, .node = event.node, .text = std::move(text)});
}

/// Saves the node for the next event. We can ignore exceptions here because the search has already
/// reported any that mattered.
void Replay::keep(std::unique_ptr<AnyNode> node, Host& host, std::uint64_t handler) {
  try {
    entries_[handler - 1].state = node->view_json();
  } catch (...) {  // NOLINT(bugprone-empty-catch): see above
  }
  members_.add(entries_, handler, *node);

  if (!host.is_up()) return;
  try {
    host.node = catalog_.nodes.id_of(host.index, std::move(node));
  } catch (const Breakdown&) {  // NOLINT(bugprone-empty-catch): see above
  }
}

/// Returns the trace ids of the in-flight copies of the event's message.
std::deque<std::uint64_t>& Replay::in_flight(const Event& event) {
  auto& numbers = in_flight_[catalog_.messages.id_of({.sender = catalog_.index_of(event.from),
                                                      .receiver = catalog_.index_of(event.node),
                                                      .bytes = catalog_.bytes.id_of(event.bytes)})];
  OCTET_CHECK(!numbers.empty(), "a delivered or lost message must have been in flight");
  return numbers;
}

}  // namespace

trace::Trace trace_of(const Model& model, const Result& result) {
  Replay run(model);
  for (const Event& event : result.trace) run.take(event);
  trace::Trace trace{.world = "search", .nodes = model.nodes};
  for (const auto& [client, outcome_of] : model.clients) trace.clients.emplace_back(client.value);
  trace.set_violation(result.violation);
  for (const std::uint64_t fault : run.faults()) {
    trace.plan.push_back(trace::with_actor(run.entries()[fault - 1]));
  }

  if (!result.ok()) {
    std::set<std::uint64_t> witnesses(run.faults().begin(), run.faults().end());
    if (!run.entries().empty()) witnesses.insert(run.last());
    if (!trace.is_timeout) trace.witnesses.assign(witnesses.begin(), witnesses.end());
    run.show_disks();
  }

  trace.end = run.now();
  trace.events = run.entries();
  return trace;
}

}  // namespace octet::model_checker
