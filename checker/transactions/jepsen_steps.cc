#include "checker/transactions/jepsen_steps.h"

#include <fmt/format.h>

#include <algorithm>

namespace octet::checker {
namespace {

constexpr const char* invalid_step =
    "a step looks like [:append key 1], [:w key 1] or [:r key result]";
constexpr const char* invalid_value = "a key or value must be a number, a string or a keyword";

std::optional<Step::Kind> kind_of(std::string_view name) {
  if (name == "r" || name == "read") return Step::Kind::read;
  if (name == "w" || name == "write") return Step::Kind::write;
  return name == "append" ? std::optional(Step::Kind::append) : std::nullopt;
}

/// Explanations quote keys and values in full.
void check_size(const Form& form) {
  constexpr std::size_t max_bytes = 10'000;
  if (form.text.size() <= max_bytes) return;
  throw ParseError(fmt::format("a key or value is too long; the limit is {} bytes", max_bytes));
}

std::string quoted_text(const Form& form) {
  const std::string text = canonical_text(form);
  const std::string tag = form.tag.empty() ? "" : fmt::format("{} ", form.tag);
  return tag + (form.kind == Form::Kind::text ? fmt::format("{:?}", text) : text);
}

/// Returns the value of a form that is a nonnegative integer in its shortest spelling.
std::optional<std::uint64_t> plain_integer(const Form& form) {
  const bool has_leading_zero = form.text.size() > 1 && form.text.front() == '0';
  if (form.is_keyword || !form.tag.empty() || has_leading_zero) return std::nullopt;

  const std::optional<std::int64_t> integer = integer_of(form);
  if (!integer || *integer < 0) return std::nullopt;
  return *integer;
}

/// Returns the canonical spelling of a key, which can be a scalar or a list of scalars.
std::string key_of(const Form& form) {
  check_size(form);
  if (form.kind != Form::Kind::list) return canonical_text(form);
  std::string all;
  for (FormReader parts(form.text); parts.has_next();) {
    all += all.empty() ? "" : " ";
    all += quoted_text(parts.next());
  }
  return "[" + all + "]";
}

}  // namespace

bool StepReader::is_next(FormReader forms) {
  return forms.enter_list() && forms.enter_list() && !forms.leave_list() &&
         kind_of(forms.next().text);
}

std::vector<Step> StepReader::read(FormReader& forms) {
  has_begun_ = true;
  has_omitted_a_result_ = false;
  std::vector<Step> steps;
  forms.enter_list();
  while (!forms.leave_list()) steps.push_back(read_step(forms));
  return steps;
}

void StepReader::describe(Transactions& history) const {
  const auto names = std::make_shared<std::map<std::uint64_t, std::string>>();
  for (const auto& [name, number] : numbers_) {
    names->emplace(number, name.substr(name.starts_with(':') ? 1 : 0));
  }

  for (Transaction& transaction : history) {
    for (Step& step : transaction.steps) {
      const auto key = keys_.find(step.key);
      step.is_register = key != keys_.end() && key->second.is_list == false;
      step.names = names;
    }
  }
}

Step StepReader::read_step(FormReader& forms) {
  const auto part = [&] {
    if (forms.leave_list()) throw ParseError(invalid_step);
    return forms.next();
  };

  if (!forms.enter_list()) {
    throw ParseError(forms.has_next() ? invalid_step : "unexpected end of input");
  }
  const std::optional<Step::Kind> kind = kind_of(part().text);
  const Form name = part();
  if (!kind) throw ParseError(invalid_step);
  Step step{*kind, key_of(name), {}};

  Key& key = keys_[step.key];
  const std::string notation = name.kind == Form::Kind::list ? "" : notation_of(name);
  if (!key.notation) key.notation = notation;
  if (key.notation != notation) {
    throw ParseError(fmt::format("the key {:?} occurs {}; rename one of them", step.key,
                                 difference_between(*key.notation, notation)));
  }

  const bool reads = kind == Step::Kind::read;
  if (reads && forms.leave_list()) {
    has_omitted_a_result_ = true;
    return step;
  }
  if (forms.leave_list()) throw ParseError(invalid_step);
  const Form value = forms.next_long();
  if (!forms.leave_list()) {
    throw ParseError(forms.has_next() ? invalid_step : "unexpected end of input");
  }
  if (reads && is_nil(value)) return step;

  const bool reads_list = reads && value.kind == Form::Kind::list;
  const bool is_list = reads_list || kind == Step::Kind::append;
  if (key.is_list == !is_list) {
    throw ParseError(
        fmt::format("the key {:?} is used both as a list and as a register", step.key));
  }
  key.is_list = is_list;

  if (!reads_list) {
    step.values = {value_of(value)};
    return step;
  }
  const std::string_view text = value.text.substr(0, value.text.find_last_not_of(" ,\t\r\n") + 1);
  share(key.longest, text, step);
  return step;
}

/// Whether one of the two lists is a prefix of the other, in whole elements.
bool StepReader::List::agrees_with(std::string_view other) const {
  if (text.starts_with(other)) return std::ranges::binary_search(ends, other.size());
  return other.starts_with(text) && (other[text.size()] == ' ' || other[text.size()] == ',');
}

/// Makes `step` refer to the elements of `text` in `list`, which we extend or restart as needed.
void StepReader::share(List& list, std::string_view text, Step& step) {
  if (!list.agrees_with(text)) list = {};
  if (text.size() > list.text.size()) {
    for (FormReader rest(text.substr(list.text.size())); rest.has_next();) {
      list.values->push_back(value_of(rest.next()));
      list.ends.push_back(list.text.size() + rest.offset());
    }
    list.text = text.substr(0, list.ends.back());
  }

  step.shared = list.values;
  step.shared_count = std::ranges::upper_bound(list.ends, text.size()) - list.ends.begin() - 1;
}

/// Returns a nonnegative integer as it is, and assigns a number to any other value.
std::uint64_t StepReader::value_of(const Form& form) {
  constexpr std::uint64_t first_named = 1ULL << 63;  // above every integer that we parse
  if (const auto integer = plain_integer(form)) return *integer;
  if (is_nil(form)) throw ParseError(invalid_value);
  check_size(form);

  // Other spellings of an integer, such as 1N, parse only once they are normalized.
  const std::string text = (form.is_keyword ? ":" : "") + quoted_text(form);
  if (const auto integer = plain_integer({form.kind, text})) return *integer;
  return numbers_.try_emplace(text, first_named + numbers_.size()).first->second;
}

}  // namespace octet::checker
