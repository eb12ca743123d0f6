#include "graders/stage2-clocks-rpc/encoding/field_codec.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"

namespace octet::grading {
namespace {

using fields::Kind;

/// Reads one field and appends it to `found` if present.
void read(Reader& reader, fields::Tag tag, Kind kind, Fields& found) {
  if (kind == Kind::number) {
    if (const auto number = reader.number(tag)) found.push_back({tag, kind, {*number}});
  } else if (kind == Kind::bytes) {
    if (const auto bytes = reader.bytes(tag))
      found.push_back({tag, kind, {}, {std::string(*bytes)}});
  } else if (kind == Kind::numbers) {
    if (const auto numbers = reader.numbers(tag)) found.push_back({tag, kind, *numbers});
  } else if (const auto blocks = reader.blocks(tag)) {
    found.push_back({tag, kind, {}, std::vector<std::string>(blocks->begin(), blocks->end())});
  }
}

}  // namespace

std::optional<Reader> Reader::message(fields::Tag tag) {
  auto inner = reader_->message(tag);
  return inner ? std::optional(Reader(std::move(inner))) : std::nullopt;
}

std::vector<Reader> Reader::messages(fields::Tag tag) {
  std::vector<Reader> readers;
  for (auto& inner : reader_->messages(tag)) readers.emplace_back(std::move(inner));
  return readers;
}

std::string write_fields(const Fields& fields) {
  Writer writer;
  for (const Field& field : fields) {
    if (field.kind == Kind::number) writer.number(field.tag, field.numbers[0]);
    if (field.kind == Kind::bytes) writer.bytes(field.tag, field.blocks[0]);
    if (field.kind == Kind::numbers) writer.numbers(field.tag, field.numbers);
    if (field.kind == Kind::blocks) writer.blocks(field.tag, field.blocks);
  }
  return writer.finish();
}

ReadResult read_fields(std::string_view bytes, const Fields& wanted) {
  const std::vector<char> exact_buffer(bytes.begin(), bytes.end());
  Reader reader(std::string_view(exact_buffer.data(), exact_buffer.size()));
  ReadResult result;
  for (const Field& field : wanted) read(reader, field.tag, field.kind, result.fields);
  result.well_formed = reader.finish();
  return result;
}

void expect_malformed_inside(std::string_view bytes, std::string_view why) {
  const std::vector<std::string> inner = {std::string(bytes)};
  const std::string outer =
      write_fields({{1, fields::Kind::bytes, {}, inner}, {2, fields::Kind::blocks, {}, inner}});

  Reader reader(outer);
  std::optional<Reader> alone = reader.message(1);
  std::vector<Reader> listed = reader.messages(2);
  if (!alone || listed.size() != 1 || !reader.finish()) {
    fail_claim(
        fmt::format("{} is well-formed and has two inner messages, but the reader rejects it or "
                    "returns no reader for one of them",
                    hex(outer)));
  }

  if (!alone->finish() && !listed[0].finish()) return;
  fail_claim(fmt::format("the inner message {} is malformed, {}, but its finish() returns true",
                         hex(bytes), why));
}

void expect_malformed(std::string_view bytes, std::string_view why, const Fields& before,
                      const Fields& next) {
  std::vector<Fields> read_sets = {{}, before};
  for (const Field& field : next) read_sets.emplace_back(before).push_back(field);

  for (const Fields& wanted : read_sets) {
    const ReadResult got = read_fields(bytes, wanted);
    if (got.well_formed) {
      fail_claim(fmt::format("{} is malformed, {}, but finish() returns true after reading {}",
                             hex(bytes), why, text(wanted)));
    }
    for (const Field& field : got.fields) {
      if (std::ranges::contains(before, field)) continue;
      fail_claim(fmt::format("{} is malformed, {}, but the reader returns {}", hex(bytes), why,
                             text(field)));
    }
  }

  expect_malformed_inside(bytes, why);
}

}  // namespace octet::grading
