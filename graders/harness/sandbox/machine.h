#pragma once

// Forwarding header for code that students wrote for version 5.0.0.
#include "graders/harness/sandbox/machine/machine.h"
