drills:
  - mutant: 239_adds_to_what_it_has
    difficulty: hard
    test: Shards.ModelCheck
    rule: 3b.1
    report: >-
      We've been through several rounds of rebalancing this week, and now a key has reverted to an earlier state,
      undoing a write that had definitely been acknowledged.
    explanation: >-
      If a slot returned before the former owner had dropped the old copy, the server merged the two, giving precedence
      to the stale keys. Incoming contents need to replace the existing ones.

  - mutant: 217_answers_with_the_latest_version
    difficulty: easy
    test: Shards.RetriesTakeEffectOnce
    rule: 3b.3
    report: >-
      Two clients wrote to the same key over a flaky connection, and both were told that they had created version 3.
    explanation: >-
      A retry received the key's current version instead of the response that was stored for the original request.

  - mutant: 241_any_map_counts
    difficulty: easy
    test: Shards.MapsInAnyOrder
    rule: 3b.5
    report: >-
      One server is redirecting clients according to an outdated map, although its log shows that it received the
      current one.
    explanation: >-
      Servers adopted every map that arrived, without comparing epochs.

  - mutant: 262_a_deletion_forgets_what_was_asked
    difficulty: medium
    test: Shards.RetriesAfterTheValueIsGone
    rule: 3b.3
    report: >-
      We deleted a key, and a moment later it was back. The only write to it had been issued before the deletion.
    explanation: >-
      A deletion also erased the key's record of completed requests, so a retry of an earlier write took effect again.

  - mutant: 233_the_promise_is_not_written
    difficulty: medium
    test: Shards.ModelCheck
    rule: 3b.2
    report: >-
      We lost power to one rack during rebalancing. Now two servers are accepting writes for the same slot.
    explanation: >-
      The old owner applied its promise in memory without persisting it, and resumed serving the slot after a restart.

  - mutant: 237_forgets_move_count
    difficulty: hard
    test: Shards.RandomFaults
    rule: 3b.3
    report: >-
      We moved a slot back and forth over an unreliable network, and now it has outdated contents. An acknowledged write
      has vanished and another has got its version, although no server crashed.
    explanation: >-
      A server forgot a slot's move number when it dropped the contents, so a delayed duplicate of an earlier transfer
      looked new.

  - mutant: 256_a_restart_forgets_how_often
    difficulty: hard
    test: Shards.RandomFaults
    rule: 3b.2
    report: >-
      We rebooted a server that had given away its slots some time ago. Soon afterward, it was serving one of them
      again, alongside the real owner.
    explanation: >-
      On startup, a server discarded the move numbers of the slots that it no longer held. A delayed duplicate of an
      earlier transfer then looked like a new move.

  - mutant: 248_takes_only_what_is_its_own
    difficulty: hard
    test: Shards.MapsInAnyOrder
    rule: 3b.7
    report: >-
      We published two maps in quick succession, and one slot has been unavailable ever since. All servers are up and
      connected.
    explanation: >-
      A server rejected a slot that its latest map assigned to someone else. Since the sender can't take back its
      promise, the receiver has to accept the slot and pass it on.
