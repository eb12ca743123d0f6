#include "pooler.h"

#include "runtime/check.h"

namespace octet::service {

Pooler::Pooler(std::size_t max_connections) {
  YOUR_CODE_HERE;
}

bool Pooler::acquire(SessionId session) {
  YOUR_CODE_HERE;
}

std::optional<SessionId> Pooler::release(SessionId session) {
  YOUR_CODE_HERE;
}

}  // namespace octet::service
