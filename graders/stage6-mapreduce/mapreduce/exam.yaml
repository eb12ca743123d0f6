drills:
  - mutant: 742_a_carriage_return_ends_a_line
    difficulty: easy
    test: Splits.UnusualFiles
    rule: 6a.1
    report: >-
      When we process one customer's files, a few records reach the job in two pieces. Changing the split size changes
      which records are affected.
    explanation: >-
      A split could end after a carriage return, although lines are terminated only by line feeds.

  - mutant: 637_a_limit_for_each_partition
    difficulty: easy
    test: MapReduce.MorePairsThanMemory
    rule: 6a.5
    report: >-
      As soon as we scaled up a job, the map tasks started running out of memory. We haven't changed the split size or
      max_memory.
    explanation: >-
      The map task multiplied max_memory by the number of partitions, although the limit applies to all of them
      combined.

  - mutant: 617_signed_bytes
    difficulty: medium
    test: WordCount.FindsWords
    rule: 6a.9
    report: >-
      Our word count is right for English texts. In a French one, however, it finds words that don't exist and misses
      some that do.
    explanation: >-
      The map function compared signed bytes. Every byte above 127 was therefore negative and counted as a separator,
      which cut words apart at their accented letters.
