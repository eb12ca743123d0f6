#include "checker/linearizability/formats/text_history.h"

#include <fmt/format.h>

#include <charconv>
#include <nlohmann/json.hpp>
#include <optional>
#include <unordered_map>

#include "checker/edn.h"
#include "checker/linearizability/formats/vocabulary.h"
#include "checker/linearizability/models/sequential.h"

namespace octet::checker {
namespace {

using Kind = Operation::Kind;

/// Whether the text needs no normalizing, because it has no escapes and can't be a decimal number.
bool is_plain(const Form& form) {
  if (form.kind == Form::Kind::text) return form.text.find('\\') == std::string_view::npos;
  return form.text.find_first_of(".eE") == std::string_view::npos;
}

/// Normalizes a value so that 1.0 becomes "1" and nil becomes "", allocating in `texts` if needed.
std::string_view plain_text(const Form& form, std::deque<std::string>& texts) {
  if (is_plain(form)) return form.text;
  const bool is_text = form.kind == Form::Kind::text;
  const auto value =
      nlohmann::json::parse(is_text ? fmt::format("\"{}\"", form.text) : std::string(form.text),
                            nullptr, /*allow_exceptions=*/false);
  return value.is_discarded() ? form.text : texts.emplace_back(to_value(value));
}

/// A call or a return.
struct Entry {
  Form process = {};
  Form type = {};
  Form function = {};
  std::optional<Form> key = {};
  Form value = {};

  bool is_complete() const {
    return process.kind == Form::Kind::word && type.kind == Form::Kind::word &&
           function.kind == Form::Kind::word;
  }
};

Entry entry_of_map(FormReader& fields) {
  Entry entry;
  fields.skip('{');
  while (!fields.skip('}')) {
    std::string_view name = fields.next().text;
    name.remove_prefix(name.rfind('/') + 1);  // :jepsen.op/type is :type
    const Form value = fields.next();
    if (name == "process") entry.process = value;
    if (name == "type") entry.type = value;
    if (name == "f") entry.function = value;
    if (name == "key") entry.key = value;
    if (name == "value") entry.value = value;
  }
  return entry;
}

/// Parses "1 :invoke :read nil", skipping a log prefix such as "INFO jepsen.util - ".
Entry entry_of_line(std::string_view line) {
  constexpr std::string_view prefix_end = " - ";
  const std::size_t dash = line.find(prefix_end);
  FormReader forms(dash == std::string_view::npos ? line : line.substr(dash + prefix_end.size()));
  Entry entry{.process = forms.next(), .type = forms.next(), .function = forms.next()};
  entry.value = forms.next();
  return entry;
}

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

class TextReader {
 public:
  explicit TextReader(std::string text) : text_(history_.texts.emplace_back(std::move(text))) {}

  History read() {
    FormReader entries(text_);
    const bool is_in_brackets = entries.enter_list();
    while (entries.has_next()) {
      begin(entries.offset());
      const bool is_end = is_in_brackets && entries.leave_list();
      if (!is_end) {
        add_entry(next(entries));
      } else if (entries.has_next()) {
        fail("unexpected input after the closing bracket");
      }
    }

    for (const auto& [object, operation] : operations_) {
      if (operation.called != failed) history_.add(object, operation);
    }
    return std::move(history_);
  }

 private:
  // Value of Operation::called that marks a failed operation.
  static constexpr std::size_t failed = 0;

  [[noreturn]] void fail(const std::string& problem) const {
    throw ParseError(fmt::format("line {}: {}", line_, problem));
  }

  /// Starts the entry at `position`, counting the lines that we have passed on the way.
  void begin(std::size_t position) {
    ++count_;
    while ((begin_ = text_.find('\n', begin_)) < position) {
      ++begin_;
      ++line_;
    }
    begin_ = position;
  }

  Entry next(FormReader& entries) const {
    try {
      const bool is_map = text_[begin_] == '{';
      const Entry entry = is_map ? entry_of_map(entries) : entry_of_line(entries.line());
      if (entry.is_complete()) return entry;
    } catch (const ParseError&) {  // NOLINT(bugprone-empty-catch): the message below says more
    }
    fail(
        "expected an entry like {:process 1, :type :invoke, :f :get, :key \"k\", :value nil}; was "
        "the file cut off?");
  }

  void add_entry(Entry entry) {
    std::uint64_t process = 0;
    const std::string_view name = entry.process.text;
    const char* const end = name.data() + name.size();
    // Skip non-clients (:nemesis).
    if (std::from_chars(name.data(), end, process).ptr != end) return;

    const Kind kind = kind_of(entry.function.text);
    separate_key(entry, kind);

    const std::string_view type = entry.type.text;
    if (type == "invoke") {
      call(process, kind, entry);
      return;
    }
    if (type != "ok" && type != "fail" && type != "info") {
      fail(fmt::format("\"{}\" is not a :type; use invoke, ok, fail or info", type));
    }

    Operation& operation = end_of(process, kind, entry);
    if (type == "fail") operation.called = failed;
    if (type == "ok") complete(operation, entry.value);
  }

  Kind kind_of(std::string_view function) const {
    for (Kind kind = Kind::get; kind <= Kind::release;
         kind = static_cast<Kind>(static_cast<int>(kind) + 1)) {
      if (name_of(kind) == function) return kind;
    }
    fail(
        fmt::format("\"{}\" is not a supported :f; the choices are get, put, append, cas, read, "
                    "write, enqueue, dequeue, acquire and release",
                    function));
  }

  /// Extracts the key from a :value of the form [key value] or, for a cas, [key [expected new]].
  static void separate_key(Entry& entry, Kind kind) {
    const auto pair = entry.key ? std::nullopt : pair_of(entry.value);
    if (!pair || (kind == Kind::cas && pair->second.kind != Form::Kind::list)) return;
    entry.key = pair->first;
    entry.value = pair->second;
  }

  std::string_view to_value(const Form& form) {
    if (form.kind == Form::Kind::list || form.kind == Form::Kind::map) {
      fail("a key or value must be a string, a number, a keyword, true, false or nil");
    }
    return plain_text(form, history_.texts);
  }

  void call(std::uint64_t process, Kind kind, const Entry& entry) {
    const auto [open, is_new] = open_.emplace(process, operations_.size());
    if (!is_new) {
      fail(fmt::format("process {} calls while its operation of line {} is still in flight",
                       process, operations_[open->second].second.line));
    }

    Operation invoked{.client = process, .kind = kind, .called = count_, .line = line_};
    if (kind == Kind::cas) {
      const auto pair = pair_of(entry.value);
      if (!pair) fail("cas needs a value such as [1 2]: the expected one and the new one");
      invoked.expected = to_value(pair->first);
      invoked.argument = to_value(pair->second);
    } else if (invoked.only_stores()) {
      if (entry.value.kind == Form::Kind::nil) fail(fmt::format("{} needs a value", name_of(kind)));
      invoked.argument = to_value(entry.value);
    }

    operations_.emplace_back(to_value(entry.key.value_or(Form())), invoked);
  }

  /// Closes and returns the pending operation that this entry completes.
  Operation& end_of(std::uint64_t process, Kind kind, const Entry& entry) {
    const auto open = open_.find(process);
    if (open == open_.end()) {
      fail(fmt::format("process {} returns without a matching call", process));
    }

    auto& [key, operation] = operations_[open->second];
    open_.erase(open);

    if (operation.kind != kind || (entry.key && key != to_value(*entry.key))) {
      fail(fmt::format("process {} returns from an operation other than its call at line {}",
                       process, operation.line));
    }
    return operation;
  }

  void complete(Operation& operation, const Form& value) {
    operation.returned = count_;
    if (operation.only_reads() || operation.kind == Kind::dequeue) {
      operation.result = to_value(value);
      operation.succeeded = operation.only_reads() || value.kind != Form::Kind::nil;
    }
  }

  History history_;
  std::string_view text_;
  std::size_t begin_ = 0;  // offset of the current entry
  std::size_t line_ = 1;   // line of the current entry
  std::size_t count_ = 0;  // entries so far, including the current one
  std::vector<std::pair<std::string_view, Operation>> operations_;  // with their keys
  // Index in operations_ of each process's pending operation.
  std::unordered_map<std::uint64_t, std::size_t> open_;
};

}  // namespace

History read_text_history(std::string text) {
  return TextReader(std::move(text)).read();
}

}  // namespace octet::checker
