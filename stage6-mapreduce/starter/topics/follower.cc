#include "replica.h"
#include "runtime/check.h"

namespace octet::topics {

void Replica::on(const FetchResponse& response, NodeId leader, Context& ctx) {
  YOUR_CODE_HERE;
}

}  // namespace octet::topics
