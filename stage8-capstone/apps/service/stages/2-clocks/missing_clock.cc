#include "runtime/check.h"
#include "stage8-capstone/apps/service/stages/2-clocks/hybrid_clock.h"

namespace octet::service::app {

/// The linker prefers the definition in hybrid_clock.cc, which exists only in a tree with part 2a.
[[gnu::weak]] Stamper make_stamper() {
  not_written(__FILE__, __LINE__, "part 2a");
}

}  // namespace octet::service::app
