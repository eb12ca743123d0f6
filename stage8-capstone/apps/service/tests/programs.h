#pragma once

#include "stage8-capstone/apps/service/tests/running_service.h"

namespace octet::service::app {

/// The service with our solution to every stage. The build defines the paths.
inline Programs reference_programs() {
  return {.service = OCTET_SERVICE,
          .kv_node = OCTET_KV_NODE,
          .kv_gateway = OCTET_KV_GATEWAY,
          .pieces = {.collector = OCTET_COLLECTOR,
                     .membership = OCTET_MEMBERSHIP,
                     .books = OCTET_BOOKS,
                     .audience = OCTET_AUDIENCE}};
}

}  // namespace octet::service::app
