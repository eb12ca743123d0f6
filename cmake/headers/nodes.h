#pragma once

// Precompiled header for node-based solutions.
#include "runtime/print.h"
#include "runtime/type_erasure/erased_node.h"
#include "cmake/headers/standard.h"
