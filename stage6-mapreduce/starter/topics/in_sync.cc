#include "replica.h"

// The leader decides here which followers are in sync, and up to where the records are committed
// (6d.4 to 6d.6).
