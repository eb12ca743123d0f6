#include "checker/linearizability/models/sequential.h"

#include <fmt/format.h>

#include "checker/linearizability/explain/value_text.h"

namespace octet::checker {
namespace {

using Kind = Operation::Kind;

std::expected<void, std::string> check_read(const Operation& operation, const std::string& value) {
  if (operation.result == value) return {};
  const auto [got, is] = diff_excerpts(operation.result, value);
  return std::unexpected(
      fmt::format("{} returned {} but the value is {}", name_of(operation.kind), got, is));
}

std::expected<void, std::string> check_cas(const Operation& operation, const std::string& value) {
  if ((operation.expected == value) == operation.succeeded) return {};
  if (!operation.succeeded) {
    return std::unexpected(
        fmt::format("cas did not swap but the value is {} as it expected", short_text(value)));
  }
  const auto [expected, is] = diff_excerpts(operation.expected, value);
  return std::unexpected(
      fmt::format("cas expected {} and swapped but the value is {}", expected, is));
}

std::expected<void, std::string> check_dequeue(const Operation& operation,
                                               const Contents& contents) {
  if (!operation.succeeded) {
    if (contents.empty()) return {};
    return std::unexpected(
        fmt::format("dequeue found nothing but {} is in the queue", short_text(contents.front())));
  }
  if (contents.empty()) {
    return std::unexpected(
        fmt::format("dequeue returned {} but the queue is empty", short_text(operation.result)));
  }
  if (contents.front() == operation.result) return {};
  const auto [got, first] = diff_excerpts(operation.result, contents.front());
  return std::unexpected(fmt::format("dequeue returned {} but the first is {}", got, first));
}

std::expected<void, std::string> check_acquire(const Operation& operation,
                                               const Contents& contents) {
  if (operation.succeeded == contents.empty()) return {};
  if (contents.empty()) return std::unexpected("acquire did not get the lock but it is free");
  return std::unexpected(
      fmt::format("acquire got the lock but client {} has it", contents.front()));
}

bool has_lock(const Operation& operation, const Contents& contents) {
  return !contents.empty() && contents.front() == std::to_string(operation.client);
}

std::expected<void, std::string> check_release(const Operation& operation,
                                               const Contents& contents) {
  if (has_lock(operation, contents)) return {};
  if (contents.empty()) return std::unexpected("release succeeded but the lock is free");
  return std::unexpected(
      fmt::format("release succeeded but client {} has the lock", contents.front()));
}

}  // namespace

Contents initial_contents(const Operation& operation) {
  if (model_of(operation.kind) != Model::value) return {};
  return {std::string(operation.starts_as_nil ? nil : "")};
}

std::expected<void, std::string> check_result(const Operation& operation,
                                              const Contents& contents) {
  if (!operation.is_known() || operation.only_stores()) return {};
  if (operation.only_reads()) return check_read(operation, contents.front());
  if (operation.kind == Kind::cas) return check_cas(operation, contents.front());
  if (operation.kind == Kind::dequeue) return check_dequeue(operation, contents);
  if (operation.kind == Kind::acquire) return check_acquire(operation, contents);
  return check_release(operation, contents);
}

void take_effect(const Operation& operation, Contents& contents) {
  switch (operation.kind) {
    case Kind::get:
    case Kind::read:
      break;
    case Kind::put:
    case Kind::write:
      contents.front() = operation.argument;
      break;
    case Kind::append:
      if (operation.starts_as_nil && contents.front() == nil) contents.front().clear();
      contents.front() += operation.argument;
      break;
    case Kind::cas:
      if (contents.front() == operation.expected) contents.front() = operation.argument;
      break;
    case Kind::enqueue:
      contents.emplace_back(operation.argument);
      break;
    case Kind::dequeue:
      if (!contents.empty()) contents.erase(contents.begin());
      break;
    case Kind::acquire:
      if (contents.empty()) contents = {std::to_string(operation.client)};
      break;
    case Kind::release:
      if (has_lock(operation, contents)) contents.clear();
      break;
  }
}

std::string_view name_of(Kind kind) {
  static constexpr std::string_view names[] = {"get",   "put",     "append",  "cas",     "read",
                                               "write", "enqueue", "dequeue", "acquire", "release"};
  return names[static_cast<std::size_t>(kind)];
}

std::string call_text(const Operation& operation) {
  std::string name(name_of(operation.kind));
  if (operation.only_stores()) return fmt::format("{} {}", name, short_text(operation.argument));
  if (operation.kind != Kind::cas) return name;
  return fmt::format("cas {} to {}", short_text(operation.expected),
                     short_text(operation.argument));
}

std::string outcome_text(const Operation& operation) {
  const Kind kind = operation.kind;
  if (!operation.is_known()) return "has an unknown outcome";
  if (kind == Kind::dequeue && !operation.succeeded) return "found nothing";
  if (kind == Kind::dequeue || operation.only_reads()) {
    return "returned " + short_text(operation.result);
  }
  if (kind == Kind::cas) return operation.succeeded ? "swapped" : "did not swap";
  if (kind == Kind::acquire) return operation.succeeded ? "got the lock" : "did not get the lock";
  return "is done";
}

std::string contents_text(Model model, const Contents& contents) {
  constexpr std::size_t max_shown = 5;

  if (model == Model::value) {
    return "the value is " + short_text(contents.front());
  }
  if (model == Model::lock) {
    return contents.empty() ? "the lock is free"
                            : fmt::format("client {} has the lock", contents[0]);
  }
  if (contents.empty()) return "the queue is empty";

  std::string text = "in the queue: ";
  for (std::size_t i = 0; i < contents.size() && i < max_shown; ++i) {
    text += (i > 0 ? ", " : "") + short_text(contents[i]);
  }
  if (contents.size() <= max_shown) return text;
  return fmt::format("{} and {} more", text, contents.size() - max_shown);
}

}  // namespace octet::checker
