add_part(5a detectors "Failure detectors" POINTS 12 HOURS 4 SUITES Heartbeats Phi)
add_part(5b swim "SWIM" POINTS 22 HOURS 10 CALLS 5g SUITES Swim)
add_part(5c snapshots "Snapshots" POINTS 18 HOURS 8 NEEDS 4c HAS_FOLDERS CALLS 5d SUITES Snapshots
         BORROWS stage4-raft/any-log/agreement stage4-raft/any-log/log_cluster stage4-raft/any-log/nemesis
                 stage4-raft/basic_elections stage4-raft/basic_replication stage4-raft/cluster stage4-raft/figure3
                 stage4-raft/servers stage4-raft/steering stage4-raft/text
                 stage4-raft/nemesis_runs stage4-raft/invariant_checker stage4-raft/invariants stage4-raft/reads)
add_part(5d members "Changing the members" POINTS 16 HOURS 7 NEEDS 5c EXTENDS 5c SUITES Members)
add_part(5e transactions "Transactions" POINTS 14 HOURS 7 SUITES TwoPhase ThreePhase)
add_part(5f locks "Locks" POINTS 18 HOURS 7 SUITES Locks Lease Fence)
add_part(5g lifeguard "Lifeguard" POINTS 5 HOURS 3 CHALLENGE NEEDS 5b EXTENDS 5b SUITES Lifeguard)
add_part(5h shards "Shards" POINTS 10 HOURS 16 CHALLENGE NEEDS 4d USES 3b CALLS 5i SUITES Groups Moves Controllers)
add_part(5i cross-shard "Transactions across groups" POINTS 10 HOURS 14 CHALLENGE NEEDS 5e 5h EXTENDS 5h
         SUITES Atomic Isolated Resilient)
add_stage(NUMBER 5 NAME membership NODES GRADED_WITH octet_history)

add_app(swim USES 5b)
add_app(backup USES 5c)
add_app(locks USES 5f)
add_app(shards USES 5h)

# Tests of the reference, which released trees do not contain.
if(TARGET stage5_reference AND EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/tests)
  add_subdirectory(tests)
endif()
