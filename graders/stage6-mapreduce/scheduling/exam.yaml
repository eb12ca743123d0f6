drills:
  - mutant: 653_one_failure_more
    difficulty: easy
    test: Scheduling.AFunctionFails
    rule: 6b.7
    report: >-
      A task has used up all the failures that we allow, but the job is still running.
    explanation: >-
      The coordinator ended the job only when the count exceeded max_failures, rather than when it reached the limit.

  - mutant: 778_works_after_its_release
    difficulty: medium
    test: Scheduling.RandomFaults
    rule: 6b.8
    report: >-
      A worker started on a task after the job was over, while its process was already shutting down.
    explanation: >-
      A released worker still accepted an assignment that had been delayed in the network.

  - mutant: 1001_two_tasks_at_a_time
    difficulty: hard
    test: Scheduling.RandomFaults
    rule: 6b.2
    report: >-
      The job has finished, but its record count is slightly off. One of our workers had been paused for a while.
    explanation: >-
      Workers accepted any assignment with a higher number, even while busy. The coordinator can send one after it has
      given up on the earlier attempt, whose result was then credited to the new task.
