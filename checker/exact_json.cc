#include "checker/exact_json.h"

#include <fmt/format.h>

#include <cstdint>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "runtime/parse.h"
#include "runtime/trace/compact_json.h"
#include "runtime/trace/exact_number.h"
#include "runtime/trace/json_lines.h"

namespace octet::checker {
namespace {

using nlohmann::json;

/// Builds a value from the events of the library's SAX parser, which alone shows us how a number
/// was written.
class ExactBuilder {
 public:
  explicit ExactBuilder(json& root) : root_(root) {}

  bool null() { return add(nullptr); }
  bool boolean(bool value) { return add(value); }
  bool number_integer(std::int64_t value) { return add(value); }
  bool number_unsigned(std::uint64_t value) { return add(value); }
  bool string(std::string& value) { return add(std::move(value)); }
  bool binary(json::binary_t&) { return false; }  // JSON text has none

  bool number_float(double, const std::string& written) {
    const std::string exact = trace::exact_number(written).value_or(written);
    if (const auto whole = to_integer<std::uint64_t>(exact)) return add(*whole);
    if (const auto whole = to_integer<std::int64_t>(exact)) return add(*whole);
    return add(json::binary({exact.begin(), exact.end()}));
  }

  bool start_object(std::size_t) { return open(json::object()); }
  bool start_array(std::size_t) { return open(json::array()); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }

  bool key(std::string& name) {
    if (open_.back()->contains(name)) {
      throw trace::ParseError(fmt::format("the field {:?} occurs twice", name));
    }
    key_ = std::move(name);
    return true;
  }

  bool parse_error(std::size_t, const std::string&, const json::exception&) { return false; }

 private:
  json& next_place() {
    if (open_.empty()) return root_;
    json& parent = *open_.back();
    return parent.is_array() ? parent.emplace_back() : parent[key_];
  }

  bool add(json value) {
    next_place() = std::move(value);
    return true;
  }

  bool open(json empty) {
    json& place = next_place();
    place = std::move(empty);
    open_.push_back(&place);
    return true;
  }

  bool close() {
    open_.pop_back();
    return true;
  }

  json& root_;
  std::vector<json*> open_;  // the arrays and objects around the next value
  std::string key_;
};

}  // namespace

json parse_exactly(std::string_view text) {
  json value;
  ExactBuilder builder(value);

  // The library would stop at a NUL, and ignore the rest.
  if (!text.contains('\0') && json::sax_parse(text, &builder)) return value;
  throw trace::ParseError(trace::json_syntax_problem(text));
}

std::string exact_text(const json& scalar) {
  if (!scalar.is_binary()) return scalar.dump();
  return {scalar.get_binary().begin(), scalar.get_binary().end()};
}

}  // namespace octet::checker
