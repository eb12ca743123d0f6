add_part(2a clocks "Logical clocks" POINTS 22 HOURS 2 MAIN_PATH HEADLINE
  SUITES Lamport Vector Hybrid SAFETY 1 2 3 4 5 6 7 8 9)
add_part(2b encoding "Serialization" POINTS 8 HOURS 4 SUITES Fields SAFETY 1 3 4 5 6 Fields.EveryTruncationIsNoticed)
add_part(2c rpc "Remote procedure calls" POINTS 20 HOURS 7 MAIN_PATH SUITES Rpc SAFETY 2 3 4 6 7 COST 5)
add_part(2d ordering "Total order and mutual exclusion" POINTS 16 HOURS 5 MAIN_PATH NEEDS 2a USES 2a
  SUITES TotalOrder MutualExclusion SAFETY 1 2 3 5 6 COST 8)
add_part(2e causal "Causal broadcast" POINTS 10 HOURS 2 RECOMMENDED NEEDS 2a USES 2a SUITES Causal SAFETY 1)
add_part(2f elections "Elections" POINTS 10 HOURS 6 SUITES Bully Ring SAFETY 2 3 COST 6 7)
add_part(2g gossip "Gossip" POINTS 8 HOURS 4 RECOMMENDED SUITES Rumor AntiEntropy
  SAFETY 4 COST 2 3)
add_part(2h queue "A message queue" POINTS 6 HOURS 3 SUITES Queue SAFETY 1 3 4 COST 6)
add_stage(NUMBER 2 NAME clocks-rpc NODES)

add_app(queue USES 2c 2h)

offer_demo(2a "run 2 clocks" SECTION "Three clocks")
offer_demo(2b "run 2 fields" SECTION "Two versions of a message")
offer_demo(2c "cluster 2 queue --nodes 3" SECTION "A queue that survives its machine" NEEDS 2h)
offer_demo(2d "cluster 2 chat --nodes 3" SECTION "A chat, without and with a total order")
offer_demo(2h "cluster 2 queue --nodes 3" SECTION "A queue that survives its machine" NEEDS 2c)

add_folders(reference/tests)
