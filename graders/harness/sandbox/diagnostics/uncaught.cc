#include "graders/harness/sandbox/diagnostics/uncaught.h"

#include <cxxabi.h>

#include <cstdlib>
#include <exception>
#include <memory>
#include <new>
#include <string_view>
#include <typeinfo>

#include "graders/harness/sandbox/report.h"
#include "runtime/check.h"
#include "runtime/support/missing_code.h"

namespace octet::grading {
namespace {

std::string type_name() {
  const std::type_info* const type = abi::__cxa_current_exception_type();
  if (!type) return "std::terminate was called";
  int status = 0;
  const std::unique_ptr<char, void (*)(void*)> name(
      abi::__cxa_demangle(type->name(), nullptr, nullptr, &status), &std::free);
  return name ? name.get() : type->name();
}

/// Returns a remark such as ": a process may use 512 MiB", or "" without a supervisor.
std::string memory_limit() {
  if (report() == nullptr || report()->limits.memory == 0) return {};
  return ": a process may use " + std::to_string(report()->limits.memory >> 20) + " MiB";
}

}  // namespace

const std::exception* as_exception(void* object, const std::type_info& type) {
  const bool is_caught = typeid(std::exception).__do_catch(&type, &object, 1);
  return is_caught ? static_cast<const std::exception*>(object) : nullptr;
}

bool is_graders_own(const std::type_info& type) {
  constexpr std::string_view our_namespace = "N5octet7grading";  // octet::grading, when mangled
  return std::string_view(type.name()).starts_with(our_namespace);
}

std::string describe_current_exception() {
  const std::exception_ptr current = std::current_exception();
  if (!current) return type_name();
  try {
    std::rethrow_exception(current);
  } catch (const RemoteException& thrown) {
    return thrown.description;
  } catch (const RemoteUnknownException& thrown) {
    return thrown.description;
  } catch (const std::bad_alloc&) {
    return "out of memory, uncaught " + type_name() + memory_limit();
  } catch (const std::exception& exception) {
    return "uncaught exception " + type_name() + ": " + exception.what();
  } catch (...) {
    return "uncaught exception of type " + type_name();
  }
}

void note_cause_of_current_exception() {
  if (report() == nullptr || !std::current_exception()) return;
  try {
    throw;
  } catch (const NotWritten& unwritten) {
    report()->missing_code.set(missing_code_in(unwritten.what()));
  } catch (const std::bad_alloc&) {
    report()->exhausted.set(describe_current_exception());
  } catch (...) {  // NOLINT(bugprone-empty-catch): other exceptions have no special cause
  }
}

}  // namespace octet::grading
