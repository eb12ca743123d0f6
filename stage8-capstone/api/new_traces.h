#pragma once

#include <functional>

#include "stage8-capstone/api/observing.h"

namespace octet::service {

/// If set, call_begin_span() passes it every span that starts a trace. A proxy reports only its
/// attempts, so this is how the service learns of their parent. Your code has no use for it.
inline std::function<void(const Span&)> on_new_trace;

}  // namespace octet::service
