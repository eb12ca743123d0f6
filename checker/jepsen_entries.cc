#include "checker/jepsen_entries.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace octet::checker {
namespace {

constexpr std::array<std::string_view, 4> entry_types = {"invoke", "ok", "fail", "info"};
constexpr std::string_view blanks = " \t";

/// Returns the field of `entry` with this name, or null if we don't read such a field.
std::optional<Form>* field_of(Entry& entry, std::string_view name) {
  if (name == "process") return &entry.process;
  if (name == "type") return &entry.type;
  if (name == "f") return &entry.function;
  if (name == "key") return &entry.key;
  if (name == "value") return &entry.value;
  if (name == "index") return &entry.index;
  return name == "time" ? &entry.time : nullptr;
}

/// We would take "typ\u0065" for an unknown field, and so miss that an entry has two types.
void check_not_in_disguise(const std::string& name) {
  Entry any;
  if (field_of(any, name) == nullptr) return;
  throw ParseError(fmt::format("write the name of the field {:?} without escapes", name));
}

/// Removes the first word from `text` and returns it.
std::string_view take_word(std::string_view& text) {
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  const std::string_view word = text.substr(0, text.find_first_of(blanks));
  text.remove_prefix(word.size());
  return word;
}

/// Whether the line begins with a process and something in the place of a type.
bool begins_with_columns(std::string_view line) {
  take_word(line);
  const std::string_view second = take_word(line);
  return second.starts_with(':') || std::ranges::contains(entry_types, second);
}

/// Removes a prefix such as "INFO jepsen.util - " or "INFO [date] worker 0 - jepsen.util ".
std::string_view without_log_prefix(std::string_view line) {
  constexpr std::string_view dash = " - ";
  constexpr std::string_view logger = "jepsen.util";
  if (begins_with_columns(line) || !line.contains(dash)) return line;

  line.remove_prefix(line.find(dash) + dash.size());
  if (line.starts_with(logger)) line.remove_prefix(logger.size());
  return line;
}

/// Whether one of the words in `text` is a type, such as :ok.
bool has_a_type(std::string_view text) {
  while (!text.empty()) {
    std::string_view word = take_word(text);
    word = word.substr(0, word.find_first_of(",}"));
    if (word.starts_with(':') && std::ranges::contains(entry_types, word.substr(1))) return true;
  }
  return false;
}

/// Whether the line could be an entry, even a damaged one. We never skip such a line.
bool resembles_an_entry(std::string_view line) {
  if (has_a_type(line)) return true;

  std::string_view rest = without_log_prefix(line);
  const bool has_process = integer_of({Form::Kind::word, take_word(rest)}).has_value();
  const bool is_separated = rest.empty() || rest.starts_with('\t');
  return has_process && (is_separated || begins_with_columns(without_log_prefix(line)));
}

/// Enters the list that encloses the maps, if there is one. A log prefix can begin with a bracket,
/// too.
bool enter_history(FormReader& forms) {
  FormReader ahead = forms;
  if (!ahead.enter_list()) return false;
  if (ahead.has_next() && !ahead.skip('{') && !ahead.leave_list()) return false;
  return forms.enter_list();
}

}  // namespace

void Entry::check_type() const {
  const std::string_view name = type.value_or(Form()).text;
  if (std::ranges::contains(entry_types, name)) return;
  throw ParseError(fmt::format("{:?} is not a :type; use invoke, ok, fail or info", name));
}

EntryReader::EntryReader(std::string_view text, ReadValue read_value)
    : text_(text), read_value_(std::move(read_value)), forms_(text) {
  constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
  if (text_.starts_with(byte_order_mark)) text_.remove_prefix(byte_order_mark.size());
  forms_ = FormReader(text_);
}

std::optional<Entry> EntryReader::next() {
  if (!has_begun_) is_in_list_ = enter_history(forms_);
  has_begun_ = true;

  if (is_in_error_text_) skip_error_text();
  is_in_error_text_ = false;

  const bool is_end_of_list = is_in_list_ && forms_.leave_list();
  if (is_end_of_list) is_in_list_ = false;
  if (!forms_.has_next()) {
    if (is_in_list_) throw TruncatedInput("unexpected end of input");
    return std::nullopt;
  }

  begin_ = forms_.offset();
  if (is_end_of_list) throw ParseError("unexpected input after the closing bracket");
  return forms_.skip('{') ? read_map() : read_line();
}

std::size_t EntryReader::line() {
  const std::string_view before = text_.substr(0, begin_);
  while ((counted_ = before.find('\n', counted_)) != std::string_view::npos) {
    ++counted_;
    ++line_;
  }
  counted_ = begin_;
  return line_;
}

Entry EntryReader::read_map() {
  Entry entry;
  while (!forms_.skip('}')) {
    const Form label = forms_.next();
    if (label.kind == Form::Kind::text) forms_.skip(':');  // JSON's separator
    if (label.kind == Form::Kind::text && label.text.contains('\\')) {
      check_not_in_disguise(canonical_text(label));
    }

    std::string_view name = label.text;
    if (name.starts_with("jepsen")) name.remove_prefix(name.rfind('/') + 1);  // :jepsen.op/type

    std::optional<Form>* const field = field_of(entry, name);
    if (field == nullptr) {
      forms_.next();
      if (name != "error" && name != "exception" && name != "node") entry.unknown_field = name;
      continue;
    }

    if (field->has_value()) throw ParseError(fmt::format("the entry has :{} twice", name));
    *field = name == "value" ? read_value(forms_, entry) : forms_.next();
  }
  return entry;
}

Entry EntryReader::read_line() {
  const std::string_view line = without_log_prefix(forms_.line());
  if (!begins_with_columns(line)) {
    throw SyntaxError("expected a map such as {:process 1, :type :invoke, :value [[:r :x nil]]}");
  }

  FormReader columns(line);
  Entry entry{.process = columns.next(), .type = columns.next(), .function = columns.next()};
  if (entry.is_nemesis()) {  // its value can be any text
    is_in_error_text_ = true;
    return entry;
  }
  entry.value = read_value(columns, entry);

  // The value of an operation that didn't succeed doesn't matter, so anything can follow it.
  const std::string_view rest = columns.line();
  if (entry.is("info") || entry.is("fail")) {
    is_in_error_text_ = !rest.empty();
    return entry;
  }

  // Jepsen separates its columns with tabs, whereas a space can be in the middle of a value.
  const bool is_blank = rest.find_first_not_of(blanks) == std::string_view::npos;
  if (is_blank || (rest.starts_with('\t') && !has_a_type(rest))) return entry;
  throw ParseError("unexpected text after the value; put a string in quotes");
}

Form EntryReader::read_value(FormReader& forms, const Entry& entry) const {
  return read_value_ ? read_value_(forms, entry) : forms.next();
}

/// Skips the further lines of the previous entry's error text, such as a stack trace.
void EntryReader::skip_error_text() {
  while (true) {
    FormReader ahead = forms_;
    if (!ahead.skip_line_break() || resembles_an_entry(ahead.line())) return;
    forms_ = ahead;
  }
}

void Chronology::add(const Entry& entry) {
  constexpr const char* advice = "list the entries in the order in which they happened";
  const std::string_view process = entry.process.value_or(Form()).text;

  if (const auto index = integer_of(entry.index.value_or(Form()))) {
    const std::string_view owner = scope_ == Scope::each_process ? process : "";
    std::int64_t& last = last_index_.try_emplace(owner, *index).first->second;
    if (*index < last) {
      throw ParseError(fmt::format(":index {} comes after :index {}; {}", *index, last, advice));
    }
    last = *index;
  }

  // Threads read the clock shortly before they log, so times needn't be sorted. However, an
  // operation can't end before something that was logged ahead of its call.
  const auto time = integer_of(entry.time.value_or(Form()));
  if (!time || scope_ == Scope::each_process) return;

  std::int64_t& earliest = earliest_return_.try_emplace(process, INT64_MIN).first->second;
  if (!entry.is("invoke") && *time < earliest) {
    throw ParseError(fmt::format("this returns at :time {}, but its call comes after :time {}; {}",
                                 *time, earliest, advice));
  }
  latest_time_ = std::max(latest_time_, *time);
  earliest = latest_time_;
}

}  // namespace octet::checker
