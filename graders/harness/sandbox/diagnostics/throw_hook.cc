#include "graders/harness/sandbox/diagnostics/throw_hook.h"

#include <cxxabi.h>
#include <dlfcn.h>
#include <execinfo.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <string_view>
#include <typeinfo>

#include "graders/harness/sandbox/report.h"

namespace octet::grading {
namespace {

/// Recording a stack costs about as much as the throw itself. This limit leaves room for all runs
/// during shrinking, but spares a solution that uses exceptions routinely.
constexpr int max_recorded_throws = 5'000;

thread_local bool records_throws = false;  // in just one thread, which avoids a data race
int throws_so_far = 0;

/// Returns the thrown object if a handler for std::exception would catch it, and otherwise null.
const std::exception* as_exception(void* object, const std::type_info* type) {
  const bool is_caught = typeid(std::exception).__do_catch(type, &object, 1);
  return is_caught ? static_cast<const std::exception*>(object) : nullptr;
}

/// Whether the exception may come from the solution. The test's own exceptions often follow the one
/// that caused the failure, and must not overwrite it.
bool may_be_of_solution(const std::type_info& type) {
  constexpr std::string_view our_namespace = "N5octet7grading";  // octet::grading, when mangled
  if (std::string_view(type.name()).starts_with(our_namespace)) return false;

  const sim::Progress& progress = report()->progress;
  const bool is_between_handlers = progress.handlers > 0 && !progress.in_handler;
  return !is_between_handlers;
}

void note_throw(void* object, const std::type_info* type) {
  const std::exception* const exception = records_throws ? as_exception(object, type) : nullptr;
  if (exception == nullptr || !may_be_of_solution(*type)) return;

  Report::Throw& last = report()->last_throw;
  last.stack.depth = 0;
  if (throws_so_far >= max_recorded_throws) return;
  ++throws_so_far;

  std::array<void*, std::tuple_size_v<decltype(last.stack.addresses)>> frames;
  const int count = backtrace(frames.data(), static_cast<int>(frames.size()));
  for (std::size_t i = 0; i < static_cast<std::size_t>(count); ++i) {
    // A return address points past the call.
    last.stack.addresses[i] = reinterpret_cast<std::uintptr_t>(frames[i]) - 1;
  }
  last.what.set(exception->what());
  last.stack.depth = count;
}

}  // namespace

void record_throws() {
  records_throws = true;
}

}  // namespace octet::grading

// NOLINTBEGIN(bugprone-reserved-identifier, readability-identifier-naming)
namespace __cxxabiv1 {

/// Every `throw` calls this function, including those inside the standard library.
extern "C" [[gnu::weak]] void __cxa_throw(void* object, std::type_info* type,
                                          void (*destroy)(void*)) {
  using Throw = void (*)(void*, std::type_info*, void (*)(void*));
  static const auto original = reinterpret_cast<Throw>(dlsym(RTLD_NEXT, "__cxa_throw"));

  octet::grading::note_throw(object, type);
  original(object, type, destroy);
  std::abort();  // never reached
}

}  // namespace __cxxabiv1
// NOLINTEND(bugprone-reserved-identifier, readability-identifier-naming)
