#pragma once

// What a stage's tests need in order to inject faults, at random or by hand.
#include "testing/filters.h"
#include "testing/nemesis/nemesis.h"
