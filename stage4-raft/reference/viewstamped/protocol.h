#pragma once

#include <variant>

#include "backups.h"
#include "reports.h"
#include "stage4-raft/api/viewstamped.h"
#include "state_transfer.h"

/// The messages, timers and records of a replica. No message has a whole log: its receiver fetches
/// what it lacks (§5.3).
namespace octet::vr {

/// Without entries, this is the paper's Commit. The first one of a view is its StartView.
struct Prepare {
  Term view{};
  Batch batch;
  Index op_number{};  // the end of the primary's log
  Index commit_number{};
};

/// The backup has the log of this view up to op_number.
struct PrepareOk {
  Term view{};
  Index op_number{};
};

/// The sender has left all earlier views. This goes to everybody, so it is the paper's
/// StartViewChange, too.
struct DoViewChange {
  Report report;
};

/// The sender's own entry in `crash_vector` is its nonce.
struct Recovery {
  CrashVector crash_vector;
};

struct RecoveryResponse {
  Report report;
};

struct ViewTimeout {};  // no primary was heard for too long
struct Tick {};         // time to repeat what may be lost

/// The only record. The number of these says how many times the replica has started.
struct Started {};

struct Protocol : ProtocolDefaults {
  using Message = std::variant<Prepare, PrepareOk, DoViewChange, Recovery, RecoveryResponse,
                               GetState, NewState>;
  using Timer = std::variant<ViewTimeout, Tick>;
  using Input = consensus::Input;
  using Output = consensus::Output;
  using Record = std::variant<Started>;
};
using Context = octet::Context<Protocol>;

}  // namespace octet::vr
