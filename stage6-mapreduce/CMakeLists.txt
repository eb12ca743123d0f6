add_part(6a mapreduce "MapReduce" POINTS 20 HOURS 6 MAIN_PATH
  SUITES Splits Partitions MapReduce WordCount
  SAFETY 1 3 4 6 7 9 Partitions.EqualInEveryProcess MapReduce.AFailureKeepsEarlierOutput COST 5)
add_part(6b scheduling "Coordinator and workers" POINTS 22 HOURS 7 MAIN_PATH HEADLINE SUITES Scheduling
  SAFETY 1 2 COST 4 10)
add_part(6c lineage "A data flow graph" POINTS 14 HOURS 4 SUITES Lineage SAFETY 2 5 6 7 COST 1 4)
add_part(6d topics "A replicated log" POINTS 22 HOURS 12 RECOMMENDED SUITES Topics Replicas Groups
  SAFETY 2 3 4 8 12 13 Replicas.ANewMember* Replicas.ReplicasDiverge Replicas.ARestartBeforeAFailover
         Replicas.ATruncationSurvivesARestart)
add_part(6e windows "Windows" POINTS 12 HOURS 3 SUITES Windows SAFETY 1 2 3 4 5 6 8 COST 7)
add_part(6f checkpoints "Checkpoints" POINTS 10 HOURS 2 SUITES Checkpoints SAFETY 1 2 3 5 6)
add_stage(NUMBER 6 NAME mapreduce NODES FILES)

add_app(wordcount USES 6a 6b)
add_app(kafka USES 6d)
add_app(connect USES 6d)
add_app(live USES 6d 6e 6f)

offer_demo(6a "run 6 wordcount -- --input README.md --output .lab/6a"
  SECTION "Count words, and kill a worker" NEEDS 6b)
offer_demo(6b "run 6 wordcount -- --input README.md --output .lab/6b"
  SECTION "Count words, and kill a worker" NEEDS 6a)
offer_demo(6d "cluster 6" SECTION "Topics for Kafka clients")
offer_demo(6e "run 6 live" SECTION "Lines per minute, live" NEEDS 6d 6f)
offer_demo(6f "run 6 live" SECTION "Lines per minute, live" NEEDS 6d 6e)

add_folders(reference/tests)
