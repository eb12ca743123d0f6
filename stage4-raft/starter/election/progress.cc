#include "progress.h"

/// What a leader knows about another server.
namespace octet::raft {}
