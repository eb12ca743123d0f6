#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <unordered_map>

#include "checker/edn.h"

/// The syntax of Jepsen's histories, which is the same for single operations and for transactions.
namespace octet::checker {

/// A call, a return, or a report of the nemesis.
struct Entry {
  std::optional<Form> process = {};
  std::optional<Form> type = {};
  std::optional<Form> function = {};
  std::optional<Form> key = {};
  std::optional<Form> value = {};
  std::optional<Form> index = {};
  std::optional<Form> time = {};
  std::string_view unknown_field = {};  // the name of any field that Jepsen itself doesn't write

  bool is(std::string_view name) const { return type && type->text == name; }
  bool calls(std::string_view name) const { return function && function->text == name; }
  bool is_nemesis() const { return process && process->text == "nemesis"; }

  /// Throws ParseError unless the type is invoke, ok, fail or info.
  void check_type() const;
};

/// Reads the entries of a history, which are maps in EDN or JSON, or lines of Jepsen's history.txt:
///
///     {:process 1, :type :invoke, :f :write, :value 3}
///     {"process":1, "type":"invoke", "f":"write", "value":3}
///     1  :info  :write  3  an error text, which can
///     continue on further lines
///
/// Maps can be tagged or enclosed in a list, and lines can have the prefix of Jepsen's log. The
/// text must outlive the reader and the entries.
class EntryReader {
 public:
  /// Consumes the value of an entry, of which only the preceding fields are known.
  using ReadValue = std::function<Form(FormReader&, const Entry&)>;

  explicit EntryReader(std::string_view text, ReadValue read_value = nullptr);

  /// Returns nullopt at the end. Throws ParseError, to which the caller should add line().
  std::optional<Entry> next();

  /// Returns the line on which the current entry begins.
  std::size_t line();

 private:
  Entry read_map();
  Entry read_line();
  Form read_value(FormReader& forms, const Entry& entry) const;
  void skip_error_text();

  std::string_view text_;
  ReadValue read_value_;
  FormReader forms_;
  bool has_begun_ = false;
  bool is_in_list_ = false;
  bool is_in_error_text_ = false;
  std::size_t begin_ = 0;    // offset of the current entry
  std::size_t counted_ = 0;  // offset up to which line_ has counted
  std::size_t line_ = 1;
};

/// We take the order of the entries for the order of events. This class checks that any :index and
/// :time fields agree, which they don't in a history that was sorted or put together from pieces.
class Chronology {
 public:
  /// Whose entries have to be in order.
  enum class Scope : std::uint8_t { all_processes, each_process };

  explicit Chronology(Scope scope) : scope_(scope) {}

  /// Throws ParseError.
  void add(const Entry& entry);

 private:
  Scope scope_;
  std::unordered_map<std::string_view, std::int64_t> last_index_;
  std::int64_t latest_time_ = INT64_MIN;
  /// For each process, latest_time_ as of its previous entry.
  std::unordered_map<std::string_view, std::int64_t> earliest_return_;
};

}  // namespace octet::checker
