#pragma once

// Precompiled header for node-based solutions.
#include "cmake/headers/standard.h"
#include "runtime/print.h"
#include "runtime/type_erasure/erased_node.h"
