#include "graders/harness/sandbox/report.h"

#include <unistd.h>

#include "graders/harness/sandbox/shared_memory.h"
#include "runtime/text/untrusted_text.h"

namespace octet::grading {
namespace {

Report* attached = nullptr;

Report* map(int descriptor) {
  return static_cast<Report*>(map_shared_memory(descriptor, sizeof(Report)));
}

}  // namespace

Report* make_report(int& descriptor) {
  descriptor = make_shared_memory("report", sizeof(Report)).release();
  return map(descriptor);  // zeroed memory is an empty report
}

void attach_report(int descriptor) {
  attached = map(descriptor);
  close(descriptor);
}

Report* report() {
  return attached;
}

void record(const Violation& violation) {
  if (report() != nullptr) report()->violations.add().set(violation);
}

void record_failure(std::string_view text, std::string_view location) {
  Report::Failure& failure = report()->failures.add();
  failure.text.set(text);
  failure.location.set(location);
  failure.details.set(report()->details.get());
  report()->details.set("");
}

void Report::StoredViolation::set(const Violation& violation) {
  text.set(violation.text);
  kind.set(violation.kind ? to_string(*violation.kind) : "");
  is_timeout = violation.is_timeout ? 1 : 0;
  property.set(violation.property);
  location.set(violation.location);

  rules.count = witnesses.count = nodes.count = values.count = 0;
  for (const std::string& rule : violation.rules) rules.add().set(rule);
  for (const std::uint64_t witness : violation.witnesses) witnesses.add() = witness;
  for (const NodeId node : violation.text.mentions.nodes) nodes.add() = node.value;
  for (const std::string& value : violation.text.mentions.values) values.add().set(value);
}

Violation Report::StoredViolation::get() const {
  Violation violation = printable(text.get());
  violation.kind = parse_failure_kind(kind.get());
  violation.is_timeout = is_timeout != 0;
  violation.property = printable(property.get());
  violation.location = printable(location.get());

  Mentions& mentions = violation.text.mentions;
  rules.visit([&](const Word& rule) { violation.rules.push_back(printable(rule.get())); });
  witnesses.visit([&](std::uint64_t witness) { violation.witnesses.push_back(witness); });
  nodes.visit([&](std::uint32_t node) { mentions.nodes.emplace_back(node); });
  values.visit([&](const Line& value) { mentions.values.push_back(printable(value.get())); });
  return violation;
}

}  // namespace octet::grading
