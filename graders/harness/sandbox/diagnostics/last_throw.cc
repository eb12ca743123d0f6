#include "graders/harness/sandbox/diagnostics/last_throw.h"

#include <exception>
#include <typeinfo>

#include "graders/harness/sandbox/diagnostics/uncaught.h"
#include "graders/harness/sandbox/report.h"
#include "runtime/crash/throw_hook.h"

namespace octet::grading {
namespace {

/// Recording a stack costs about as much as the throw itself. This limit leaves room for all runs
/// during shrinking, but spares a solution that uses exceptions routinely.
constexpr int max_recorded_throws = 5'000;

thread_local bool records_throws = false;  // in just one thread, which avoids a data race
int throws_so_far = 0;

/// Whether the exception may come from the solution. The test's own exceptions often follow the one
/// that caused the failure, and must not overwrite it.
bool may_be_of_solution(const std::type_info& type) {
  if (is_graders_own(type)) return false;

  const sim::Progress& progress = report()->progress;
  const bool is_between_handlers = progress.handlers > 0 && !progress.in_handler;
  return !is_between_handlers;
}

void note_throw(void* object, const std::type_info& type) {
  const std::exception* const exception = records_throws ? as_exception(object, type) : nullptr;
  if (exception == nullptr || !may_be_of_solution(type)) return;

  Report::Throw& last = report()->last_throw;
  last.stack.depth = 0;
  if (throws_so_far >= max_recorded_throws) return;
  ++throws_so_far;

  last.what.set(exception->what());
  last.stack = current_call_stack();
}

}  // namespace

void record_throws() {
  records_throws = true;
  add_throw_listener(note_throw);
}

}  // namespace octet::grading
