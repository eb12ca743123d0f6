#pragma once

// What you need in order to write a node, and make_node() to hand it to a world. Link Octet::node.
#include "runtime/node.h"
#include "runtime/type_erasure/erased_node.h"
