add_part(4a election "Leader election" POINTS 20 HOURS 11 MAIN_PATH USES 4b 4c 4e 4f 4g 4h
  SUITES Election SAFETY 1 2 3 4 5)
add_part(4b replication "Log replication" POINTS 25 HOURS 9 MAIN_PATH HEADLINE NEEDS 4a USES 4a
  SUITES Replication SAFETY 1 2 3 4 5 8 COST 7)
add_part(4c persistence "Persistence" POINTS 15 HOURS 2 MAIN_PATH NEEDS 4b EXTENDS 4b SUITES Persistence SAFETY 1 2 3)
add_part(4d store "Key-value service" POINTS 25 HOURS 7 MAIN_PATH NEEDS 4c USES 4a SUITES Store Once Outcomes Processes
  SAFETY 1 2 3 4 5 COST 7)
add_part(4e reads "Reads" POINTS 15 HOURS 5 RECOMMENDED NEEDS 4d EXTENDS 4d SUITES Reads StoreReads
  SAFETY 1 3 4 Reads.ANewLeaderWaits COST 6)
add_part(4f pre-vote "Pre-vote" POINTS 5 HOURS 3 CHALLENGE NEEDS 4e EXTENDS 4b SUITES PreVote)
add_part(4g transfer "Leadership transfer" POINTS 5 HOURS 2 CHALLENGE NEEDS 4f USES 4a SUITES Transfer SAFETY 3 4)
add_part(4h pipelining "Pipelining" POINTS 5 HOURS 4 CHALLENGE NEEDS 4c EXTENDS 4b SUITES Pipelining COST 2 3)
add_part(4i paxos "Paxos" POINTS 5 HOURS 6 RECOMMENDED CHALLENGE SUITES Paxos SAFETY 1 2 3 4)
add_part(4j multi-paxos "Multi-Paxos" POINTS 10 HOURS 11 CHALLENGE NEEDS 4d 4i USES 4d 4i SUITES MultiPaxos
  SAFETY 1 2 3 L1 L2 L3 COST L5)
add_part(4k viewstamped "Viewstamped Replication" POINTS 15 HOURS 16 CHALLENGE NEEDS 4d USES 4d
  SUITES Viewstamped SAFETY 2 3 4 5 L1 L2 L3 COST L5)
add_part(4l zab "ZAB" POINTS 10 HOURS 11 CHALLENGE NEEDS 4d USES 4d 4k SUITES Zab SAFETY 1 2 3 4 L1 L2 L3 COST L5)
add_stage(NUMBER 4 NAME raft NODES)

add_app(kv USES 4d)

offer_demo(4d "cluster 4 --nodes 3 --resp 7400" SECTION "A cluster that you break by hand")
add_subdirectory(${CMAKE_SOURCE_DIR}/graders/stage4-raft/program program)

add_folders(reference/tests)
