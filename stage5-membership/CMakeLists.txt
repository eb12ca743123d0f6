add_part(5a detectors "Failure detectors" POINTS 12 HOURS 3 SUITES Heartbeats Phi SAFETY 2 4)
add_part(5b swim "SWIM" POINTS 22 HOURS 6 MAIN_PATH HEADLINE USES 5g SUITES Swim SAFETY 4 COST 6)
add_part(5c snapshots "Snapshots" POINTS 18 HOURS 9 RECOMMENDED NEEDS 4c HAS_FOLDERS USES 5d
  SUITES Snapshots SAFETY 2 3 4 6 7 COST 1)
add_part(5d members "Changing the members" POINTS 16 HOURS 5 NEEDS 5c EXTENDS 5c SUITES Members
  SAFETY 3 4 Members.*AtATime)
add_part(5e transactions "Transactions" POINTS 14 HOURS 7 RECOMMENDED SUITES TwoPhase ThreePhase
  SAFETY 1 2 3 4 5 7 ThreePhase.RandomCrashesWithoutTheCoordinator ThreePhase.TheFirstToDecideCrashes)
add_part(5f locks "Locks" POINTS 18 HOURS 4 SUITES Locks Lease Fence SAFETY 1 2 3 4 5 6 7 8 9)
add_part(5g lifeguard "Lifeguard" POINTS 5 HOURS 2 CHALLENGE NEEDS 5b EXTENDS 5b SUITES Lifeguard)
add_part(5h shards "Shards" POINTS 10 HOURS 13 NO_QUIZ CHALLENGE NEEDS 4d USES 3b 5c 5i SUITES Groups Moves Controllers
  SAFETY 1 3 4 5 Moves.AnOldAcknowledgmentDeletesNothing)
add_part(5i cross-shard "Transactions across groups" POINTS 10 HOURS 14 NO_QUIZ CHALLENGE NEEDS 5e 5h EXTENDS 5h
  SUITES Atomic Isolated Resilient SAFETY 1 2 3 Resilient.AnOldCopyDoesNotVote)
add_stage(NUMBER 5 NAME membership NODES)

add_app(swim USES 5b)
add_app(backup USES 5c)
add_app(locks USES 5c 5f)
add_app(shards USES 5h)

offer_demo(5b "cluster 5 --nodes 8" SECTION "Who believes what")
offer_demo(5c "cluster 5 snapshots" SECTION "Back up and restore")
offer_demo(5e "run 5 partition" SECTION "Where three phases fail")
offer_demo(5f "run 5 locks" SECTION "Locks for real processes" NEEDS 5c)
offer_demo(5h "cluster 5 shards" SECTION "Shards that move")

add_folders(reference/tests)
