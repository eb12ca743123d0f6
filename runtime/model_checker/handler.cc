#include "runtime/model_checker/handler.h"

#include "runtime/support/print_buffer.h"
#include "runtime/text/count_of.h"
#include "runtime/type_erasure/invalid_record.h"

namespace octet::model_checker {
namespace {

using Kind = Event::Kind;

constexpr std::size_t max_choices_of_one_run = 1'000;

bool is_start(const Event& event) {
  return event.kind == Kind::start || event.kind == Kind::restart;
}

/// Although we ignore other undecodable events, a node that can't decode its records has failed.
void start(const Catalog& catalog, const Host& host, Environment& environment, Run& run) {
  run.node = catalog.model.make(catalog.model.nodes[host.index]);
  std::vector<Bytes> records;
  for (const Id record : host.records) records.push_back(catalog.record(record));

  const sim::InHandler here(catalog.model.progress, catalog.model.nodes[host.index].value, -1, 0);
  if (!run.node->start(records, environment, run.effects)) {
    throw std::runtime_error(invalid_record(*run.node, records));
  }
}

void handle(const Catalog& catalog, const Host& host, const Event& event, Environment& environment,
            Run& run) {
  if (is_start(event)) {
    start(catalog, host, environment, run);
    return;
  }

  run.node = catalog.nodes[host.node].clone();
  const sim::InHandler here(catalog.model.progress, event.node.value, -1, 0);
  if (event.kind == Kind::deliver) {
    run.is_decoded = run.node->deliver(event.bytes, event.from, environment, run.effects);
  } else if (event.kind == Kind::fire) {
    run.is_decoded = run.node->fire(event.bytes, environment, run.effects);
  } else {
    run.is_decoded = run.node->input(event.bytes, environment, run.effects);
  }
}

std::string argument_of(const AnyNode& node, const Event& event) {
  switch (event.kind) {
    case Kind::deliver:
      return shown(&node, List::message, event.bytes);
    case Kind::fire:
      return shown(&node, List::timer, event.bytes);
    case Kind::input:
      return shown(&node, List::input, event.bytes);
    default:
      return "start()";
  }
}

std::string failure(const Event& event, const AnyNode* node, std::string_view what) {
  const std::string id = std::to_string(event.node.value);
  if (node == nullptr) {
    return (is_start(event) ? "making node " : "copying node ") + id +
           " threw: " + std::string(what);
  }
  return std::string(node->class_name()) + " of node " + id + " threw in " +
         argument_of(*node, event) + ": " + std::string(what);
}

std::string no_return(const Event& event, const AnyNode& node) {
  return std::string(node.class_name()) + " of node " + std::to_string(event.node.value) +
         " does not return from " + argument_of(node, event);
}

void persist(Id owner, const Bytes& record, Host& host, Catalog& catalog) {
  host.records.push_back(catalog.records.id_of(Record{owner, catalog.bytes.id_of(record)}));
}

void compact(const AnyEffect& effect, Host& host, Catalog& catalog) {
  const Id owner = catalog.bytes.id_of(effect.owner);
  std::erase_if(host.records, [&](Id old) { return catalog.records[old].owner == owner; });
  for (const Bytes& record : effect.records) persist(owner, record, host, catalog);
}

void send(const AnyEffect& effect, const Host& host, std::vector<Id>& sent, Catalog& catalog) {
  const Id receiver = catalog.index_of(effect.to);
  if (receiver == none) return;
  sent.push_back(catalog.messages.id_of(
      {.sender = host.index, .receiver = receiver, .bytes = catalog.bytes.id_of(effect.bytes)}));
}

void emit(const AnyEffect& effect, Host& host, Catalog& catalog) {
  host.outputs.push_back(catalog.bytes.id_of(effect.bytes));
  host.has_open_call = false;

  const Model& model = catalog.model;
  const auto application = model.applications.find(model.nodes[host.index]);
  if (application == model.applications.end()) return;
  for (const Bytes& input : application->second(effect.bytes)) {
    host.add_answer(catalog.bytes.id_of(input));
  }
}

void perform_one(const AnyEffect& effect, Host& host, std::vector<Id>& sent, Catalog& catalog) {
  switch (effect.kind) {
    case AnyEffect::Kind::send:
      send(effect, host, sent, catalog);
      return;
    case AnyEffect::Kind::set_timer:
      host.set_timer(catalog.bytes.id_of(effect.bytes));
      return;
    case AnyEffect::Kind::cancel_timer:
      host.cancel_timer(catalog.bytes.id_of(effect.bytes));
      return;
    case AnyEffect::Kind::persist:
      persist(catalog.bytes.id_of(effect.owner), effect.bytes, host, catalog);
      return;
    case AnyEffect::Kind::compact:
      compact(effect, host, catalog);
      return;
    case AnyEffect::Kind::emit:
      emit(effect, host, catalog);
      return;
  }
}

}  // namespace

Choices::Choices(const Host& host, const Event& event)
    : id_(event.node), now_(std::chrono::milliseconds(host.clock + event.late_by)) {
  for (const std::uint64_t taken : event.choices) choices_.push_back({taken, taken + 1});
}

std::uint64_t Choices::choose(std::uint64_t options) {
  if (options == 0) throw std::invalid_argument("choose(0) leaves nothing to choose from");
  if (position_ == max_choices_of_one_run)
    throw std::length_error("choose() was called more than 1000 times in one handler");
  if (position_ == choices_.size()) choices_.push_back({0, options});
  return choices_[position_++].taken;
}

std::vector<std::uint64_t> Choices::taken() const {
  std::vector<std::uint64_t> all;
  for (const Choice& choice : choices_) all.push_back(choice.taken);
  return all;
}

/// Advances like an odometer, with the last choice changing fastest. We discard the choices after
/// the incremented one, since the handler might now take a different path.
bool Choices::next() {
  position_ = 0;
  while (!choices_.empty() && choices_.back().taken + 1 >= choices_.back().options) {
    choices_.pop_back();
  }
  if (choices_.empty()) return false;
  ++choices_.back().taken;
  return true;
}

Run run_handler(const Catalog& catalog, const Host& host, const Event& event,
                Environment& environment) {
  Run run;
  try {
    const HandlerPrints prints(&run.printed);
    handle(catalog, host, event, environment, run);
  } catch (const NotWritten&) {
    throw;  // unimplemented code is not a violation
  } catch (const sim::DoesNotReturn&) {
    run.failure = no_return(event, *run.node);
  } catch (const std::exception& error) {
    run.failure = failure(event, run.node.get(), error.what());
  } catch (...) {
    run.failure = failure(event, run.node.get(), "an exception not derived from std::exception");
  }
  return run;
}

Host begin_event(Host host, const Event& event, Catalog& catalog) {
  host.clock += event.late_by;
  if (event.kind == Kind::fire) host.cancel_timer(catalog.bytes.id_of(event.bytes));
  if (event.is_answer) {
    host.take_answer(catalog.bytes.id_of(event.bytes));
  } else if (event.kind == Kind::input) {
    ++host.inputs_given;
    host.has_open_call = catalog.model.clients.contains(event.node);
  }
  if (is_start(event)) host.status = Host::Status::up;
  return host;
}

void perform(std::span<const AnyEffect> effects, Host& host, std::vector<Id>& sent,
             Catalog& catalog) {
  for (const AnyEffect& effect : effects) perform_one(effect, host, sent, catalog);
}

std::unique_ptr<AnyNode> fresh_node(const Catalog& catalog, NodeId id) {
  try {
    return catalog.model.make(id);
  } catch (...) {
    return nullptr;  // starting the node will throw the same error, and we report it then
  }
}

Shown show(const AnyNode* node, List list, std::string_view bytes) {
  const std::string size = count_of(bytes.size(), "byte");
  if (node == nullptr) return {.name = size, .json = {}};
  try {
    return node->show(list, bytes);
  } catch (const DecodeError&) {
    return {.name = size + " that do not decode", .json = {}};
  }
}

std::string shown(const AnyNode* node, List list, std::string_view bytes) {
  const Shown what = show(node, list, bytes);
  return what.name + what.json;
}

}  // namespace octet::model_checker
