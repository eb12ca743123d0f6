#include "checker/linearizability/formats/text_history.h"

#include <fmt/format.h>

#include <optional>
#include <unordered_map>

#include "checker/jepsen_entries.h"
#include "checker/linearizability/formats/spellings.h"
#include "checker/linearizability/models/sequential.h"
#include "runtime/parse.h"

namespace octet::checker {
namespace {

using Kind = Operation::Kind;

/// Splits a two-element list such as [key value] or [expected new].
std::optional<std::pair<Form, Form>> pair_of(const Form& value) {
  if (value.kind != Form::Kind::list) return std::nullopt;
  FormReader parts(value.text);
  std::pair<Form, Form> pair;
  if (!parts.has_next()) return std::nullopt;
  pair.first = parts.next();
  if (!parts.has_next()) return std::nullopt;
  pair.second = parts.next();
  return parts.has_next() ? std::nullopt : std::optional(pair);
}

std::optional<Kind> kind_of_function(std::string_view function) {
  for (Kind kind = Kind::get; kind <= Kind::release;
       kind = static_cast<Kind>(static_cast<int>(kind) + 1)) {
    if (name_of(kind) == function) return kind;
  }
  return std::nullopt;
}

/// Extracts the key from a :value of the form [key value] or, for a cas, [key [expected new]].
void separate_key(Entry& entry, Kind kind) {
  const auto pair = entry.key ? std::nullopt : pair_of(entry.value.value_or(Form()));
  if (!pair || (kind == Kind::cas && pair->second.kind != Form::Kind::list)) return;
  entry.key = pair->first;
  entry.value = pair->second;
}

class TextReader {
 public:
  explicit TextReader(std::string text) : entries_(history_.texts.emplace_back(std::move(text))) {}

  History read() {
    try {
      while (const std::optional<Entry> entry = entries_.next()) add_entry(*entry);
    } catch (const SyntaxError& problem) {
      const bool is_truncated = dynamic_cast<const TruncatedInput*>(&problem) != nullptr;
      throw ParseError(fmt::format(
          "line {}: expected an entry like {{:process 1, :type :invoke, :f :get, :key \"k\", "
          ":value nil}}{}",
          entries_.line(), is_truncated ? "; was the file cut off?" : ""));
    } catch (const ParseError& problem) {
      throw ParseError(fmt::format("line {}: {}", entries_.line(), problem.what()));
    }

    for (const Call& call : calls_) {
      if (!call.has_failed) history_.add(call.key, call.operation);
    }
    history_.choose_initial_value();
    return std::move(history_);
  }

 private:
  struct Call {
    std::optional<std::string_view> key;
    Operation operation;
    bool has_failed = false;
  };

  void add_entry(Entry entry) {
    ++count_;
    if (entry.is_nemesis()) return;
    if (!entry.process || !entry.type || !entry.function) throw SyntaxError("a field is missing");
    entry.check_type();

    const auto process = to_integer<std::uint64_t>(entry.process->text);
    const std::optional<Kind> kind = kind_of_function(entry.function->text);
    if (!process && !kind && entry.is("info")) return;  // a nemesis under another name
    if (!process) {
      throw ParseError(
          fmt::format("{:?} is not a :process; number the clients from 0", entry.process->text));
    }
    if (!kind) {
      throw ParseError(
          fmt::format("{:?} is not a supported :f; the choices are get, put, append, cas, read, "
                      "write, enqueue, dequeue, acquire and release",
                      entry.function->text));
    }

    chronology_.add(entry);
    separate_key(entry, *kind);
    if (entry.is("invoke")) {
      call(*process, *kind, entry);
      return;
    }

    Call& ended = end_of(*process, *kind, entry);
    ended.has_failed = entry.is("fail");
    if (entry.is("ok")) complete(ended, entry.value);
  }

  void call(std::uint64_t process, Kind kind, const Entry& entry) {
    const auto [open, is_new] = open_.emplace(process, calls_.size());
    if (!is_new) {
      throw ParseError(
          fmt::format("process {} calls while its operation of line {} is still in flight", process,
                      calls_[open->second].operation.line));
    }

    // The unknown field may be the key, without which we would mix up all the objects.
    const bool usually_has_key = kind == Kind::get || kind == Kind::put || kind == Kind::append;
    if (usually_has_key && !entry.key && !entry.unknown_field.empty()) {
      throw ParseError(fmt::format("{} has no :key, but it has the unknown field :{}",
                                   name_of(kind), entry.unknown_field));
    }

    Call invoked{
        .key = key_of(entry),
        .operation = {.client = process, .kind = kind, .called = count_, .line = entries_.line()}};
    read_arguments(entry.value.value_or(Form()), invoked);
    calls_.push_back(invoked);
  }

  void read_arguments(const Form& value, Call& call) {
    Operation& operation = call.operation;
    if (operation.kind == Kind::cas) {
      const auto pair = pair_of(value);
      if (!pair) {
        throw ParseError("cas needs a value such as [1 2]: the expected one and the new one");
      }
      operation.expected = value_of(pair->first, call);
      operation.argument = value_of(pair->second, call);
    } else if (operation.only_stores()) {
      if (is_nil(value)) throw ParseError(fmt::format("{} needs a value", name_of(operation.kind)));
      operation.argument = operation.kind == Kind::append ? text_of(value) : value_of(value, call);
    }
  }

  /// Closes and returns the pending call that this entry completes.
  Call& end_of(std::uint64_t process, Kind kind, const Entry& entry) {
    const auto open = open_.find(process);
    if (open == open_.end()) {
      throw ParseError(fmt::format("process {} returns without a matching call", process));
    }

    Call& call = calls_[open->second];
    open_.erase(open);

    if (call.operation.kind != kind || (entry.key && call.key != key_of(entry))) {
      throw ParseError(
          fmt::format("process {} returns from an operation other than its call at line {}",
                      process, call.operation.line));
    }
    return call;
  }

  void complete(Call& call, const std::optional<Form>& value) {
    Operation& operation = call.operation;
    operation.returned = count_;
    if (!operation.only_reads() && operation.kind != Kind::dequeue) {
      if (value && !is_nil(*value)) check_repeated_value(call, *value);
      return;
    }

    if (!value) {
      throw ParseError(fmt::format("{} succeeded, so it needs a :value", name_of(operation.kind)));
    }
    operation.succeeded = operation.only_reads() || !is_nil(*value);
    if (operation.succeeded) operation.result = value_of(*value, call);
  }

  /// An operation without a result may only repeat its arguments. Anything else, such as the false
  /// of a cas that didn't swap, says something that we would miss.
  void check_repeated_value(const Call& call, const Form& value) {
    const Operation& called = call.operation;
    bool is_harmless = value.text != "false";  // a lock's value can be a token
    if (model_of(called.kind) != Model::lock) {
      Call repeated = call;
      is_harmless = called.kind != Kind::cas || pair_of(value).has_value();
      if (is_harmless) read_arguments(value, repeated);
      is_harmless = is_harmless && are_equal(called, repeated.operation);
    }

    if (is_harmless) return;
    throw ParseError(fmt::format(
        "the :value of :ok differs from that of the call at line {}; use :fail if the {} had no "
        "effect",
        called.line, name_of(called.kind)));
  }

  std::optional<std::string_view> key_of(const Entry& entry) {
    if (!entry.key || is_nil(*entry.key)) return std::nullopt;
    const std::string_view key = text_of(*entry.key);
    spellings_.add_key(key, notation_of(*entry.key));
    return key;
  }

  std::string_view value_of(const Form& form, const Call& call) {
    if (is_nil(form)) return nil;
    const std::string_view value = text_of(form);
    if (value == nil) throw ParseError("a value is not valid UTF-8");
    spellings_.add_value(call.key.value_or(""), value, notation_of(form));
    return value;
  }

  /// Returns the canonical spelling of a scalar, which rarely needs a copy.
  std::string_view text_of(const Form& form) {
    if (form.kind == Form::Kind::list || form.kind == Form::Kind::map) {
      throw ParseError("a key or value must be a string, a number, a keyword, true, false or nil");
    }
    const bool has_escapes = form.text.contains('\\');
    if (form.kind == Form::Kind::text && !has_escapes) return form.text;

    std::string text = canonical_text(form);
    return text == form.text ? form.text : history_.texts.emplace_back(std::move(text));
  }

  History history_;
  EntryReader entries_;
  Chronology chronology_{Chronology::Scope::all_processes};
  Spellings spellings_;
  std::size_t count_ = 0;  // entries so far, including the current one
  std::vector<Call> calls_;
  // Index in calls_ of each process's pending operation.
  std::unordered_map<std::uint64_t, std::size_t> open_;
};

}  // namespace

History read_text_history(std::string text) {
  return TextReader(std::move(text)).read();
}

}  // namespace octet::checker
