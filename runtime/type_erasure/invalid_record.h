#pragma once

#include <span>
#include <string>

#include "runtime/type_erasure/any_node.h"

namespace octet {

/// Why AnyNode::start() refused these records: "record 2 of 3 on its disk does not fit its
/// protocol".
std::string invalid_record(const AnyNode& node, std::span<const Bytes> records);

}  // namespace octet
