#pragma once

#include "graders/stage6-mapreduce/scheduling/cluster.h"

/// Scenarios in which several reduce tasks report the same lost output (6b.10). Each finishes a job
/// that has just started.
namespace octet::mapreduce::grader {

/// The victim loses many outputs in a restart that is too quick for the timeout. We count the
/// attempts while half of those tasks are still waiting, when there is no reason for backups.
void report_a_loss_often(World& world, Cluster& cluster, NodeId victim, Duration restart_after);

enum class Crash : std::uint8_t { permanent, with_restart };

/// Some reduce attempts report the crashed victim only after its map tasks have been rerun. The
/// reduce phase must be long, and worker_timeout must be 4 s.
void report_a_loss_late(World& world, Cluster& cluster, NodeId victim, Crash crash,
                        std::size_t late_reports);

}  // namespace octet::mapreduce::grader
