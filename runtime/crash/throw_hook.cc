#include "runtime/crash/throw_hook.h"

#include <cxxabi.h>
#include <dlfcn.h>

#include <cstdlib>

namespace octet {
namespace {

struct Registration {
  ThrowListener listener;
  const Registration* next;
};

/// We never free this list, because a static destructor or another thread can throw during exit.
const Registration* registrations = nullptr;

void notify_listeners(void* object, const std::type_info& type) {
  for (const Registration* each = registrations; each != nullptr; each = each->next) {
    each->listener(object, type);
  }
}

}  // namespace

void add_throw_listener(ThrowListener listener) {
  registrations = new Registration{.listener = listener, .next = registrations};
}

}  // namespace octet

// NOLINTBEGIN(bugprone-reserved-identifier, readability-identifier-naming)
namespace __cxxabiv1 {

/// The compiler translates every `throw` into a call to this function.
extern "C" [[gnu::weak]] void __cxa_throw(void* object, std::type_info* type,
                                          void (*destroy)(void*)) {
  using Original = void (*)(void*, std::type_info*, void (*)(void*));
  static const auto original = reinterpret_cast<Original>(dlsym(RTLD_NEXT, "__cxa_throw"));

  octet::notify_listeners(object, *type);
  original(object, type, destroy);
  std::abort();  // never reached
}

}  // namespace __cxxabiv1
// NOLINTEND(bugprone-reserved-identifier, readability-identifier-naming)
