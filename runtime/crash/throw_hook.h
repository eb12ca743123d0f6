#pragma once

#include <typeinfo>

namespace octet {

/// Receives an object that is about to be thrown, while the stack of its `throw` still exists.
using ThrowListener = void (*)(void* object, const std::type_info& type);

/// From now on, every `throw` in this process calls `listener`, including those inside the standard
/// library. Add each listener once, before starting any threads.
///
/// A sanitizer can replace our hook, in which case the listeners are never called.
void add_throw_listener(ThrowListener listener);

}  // namespace octet
