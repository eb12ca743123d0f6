#pragma once

// run_process(), which runs a node over TCP with a write-ahead log. Link Octet::tcp.
#include "runtime/tcp/process.h"
