add_part(3a placement "Placement" POINTS 24 HOURS 4 MAIN_PATH HEADLINE SUITES Modulo HashRing Rendezvous Jump Ranges
  SAFETY 1 2 5 7 9 10 11 COST 4)
add_part(3b rebalancing "Rebalancing" POINTS 12 HOURS 10 MAIN_PATH SUITES Plan Shards SAFETY 1 2 3 5 COST 8)
add_part(3c single-leader "Leader and followers" POINTS 16 HOURS 9 RECOMMENDED
  SUITES Followers FailOver Sessions SAFETY 1 2 3 4 5 6 11 COST 9)
add_part(3d multi-leader "Several leaders" POINTS 8 HOURS 4 USES 2a SUITES MultiLeader SAFETY 2 3 4 5 COST 6)
add_part(3e quorums "Quorums" POINTS 20 HOURS 12 MAIN_PATH NEEDS 3b USES 3b 3f 3g
  SUITES Quorums Siblings SlotsMove StoreProcesses SAFETY 1 2 3 4 5 7 SlotsMove.TheOldOwnerRejects*)
add_part(3f repair "Repair" POINTS 14 HOURS 8 RECOMMENDED NEEDS 3e EXTENDS 3e
  SUITES ReadRepair Hints AntiEntropy
  SAFETY 1 AntiEntropy.DeletedKeysStayDeleted AntiEntropy.DeletionsOutliveManyRestarts COST 5)
add_part(3g consistency "Consistency levels" POINTS 6 HOURS 2 NEEDS 3f EXTENDS 3e SUITES Strong Causal Levels
  SAFETY 1 2)
add_stage(NUMBER 3 NAME partitioning NODES)

add_app(store USES 3b 3e)

offer_demo(3a "bench 3 --starter --only placements --quick" SECTION "Measurements")
offer_demo(3e "cluster 3 --nodes 6 --resp 7300" SECTION "A cluster that you break by hand" NEEDS 3b)
offer_demo(3f "run 3 cart" SECTION "A shopping cart")

add_folders(reference/tests)
