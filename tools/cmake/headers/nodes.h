#pragma once

// Precompiled for solutions that consist of nodes.
#include "runtime/erase/erased_node.h"
#include "tools/cmake/headers/standard.h"
