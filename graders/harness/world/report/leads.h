#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "runtime/trace/trace.h"

/// Finds the events that are easily lost in a run's ordinary traffic, although they often explain
/// its failure. Events are numbered from 1.
namespace octet::grading {

struct Lead {
  std::uint64_t event = 0;
  std::string remark = {};  // follows the event's name, and states only what the trace shows
};

/// For a missed deadline, returns what no longer happens: the last message of a type that has died
/// out, and the last expiry of a timer that is normally reset or canceled in time.
std::vector<Lead> leads_for_deadline(const trace::Trace& trace);

/// Returns the last step or lost message of each type that contains a struct which the violation is
/// about (about.h). If the last of all is a delivery, we add the step that sent the message and the
/// one that sent the next of its type, which may have superseded it. If it is an output, we add the
/// node's next input, which is usually the application's response.
std::vector<Lead> history_of_value(const trace::Trace& trace);

/// For a step in which a timer fires, returns the step that set it and the node's last message
/// before it. Together they show whether a message was missing, or the timer wasn't reset.
std::vector<Lead> history_of_timer(const trace::Trace& trace, std::uint64_t step);

/// Returns the last timeout before `culprit` that produced an output, which is how a node gives up
/// on a request. Its cleanup is rarely exercised, and often leaves a wrong state behind.
std::vector<Lead> abandoned_request(const trace::Trace& trace, std::uint64_t culprit);

/// For a crash in the step `culprit`, returns the last of each sort of message that its node has
/// received, beginning with refusals. A crash often comes from state that no view shows, so we
/// can't tell which message has corrupted it.
std::vector<Lead> messages_before_crash(const trace::Trace& trace, std::uint64_t culprit);

/// Follows the number that identifies the output `witness`, such as a transaction's. Returns
/// the last earlier output about it, and the last step about it that changed another node's state.
std::vector<Lead> history_of_subject(const trace::Trace& trace, std::uint64_t witness);

}  // namespace octet::grading
