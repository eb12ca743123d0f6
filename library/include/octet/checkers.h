#pragma once

// The checkers for linearizability and for the isolation of transactions. Link Octet::checkers.
#include "checker/linearizability/check_history.h"
#include "checker/linearizability/formats/json_history.h"
#include "checker/linearizability/recorder.h"
#include "checker/transactions/isolation.h"
#include "checker/transactions/jepsen_history.h"
#include "checker/transactions/trace_history.h"
