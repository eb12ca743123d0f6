drills:
  - mutant: 541_replaces_what_its_coordinator_has
    difficulty: medium
    test: Siblings.Deletions
    rule: 3e.2
    report: >-
      We read a key and then deleted it using the context from that read. Although the store confirmed the deletion, we
      can still read the value.
    explanation: >-
      Writes didn't merge their context into the version vector, so replicas couldn't tell that versions from other
      actors had been replaced.

  - mutant: 506_counts_its_own_copy_without_a_disk
    difficulty: medium
    test: Quorums.StrictRandomFaults
    rule: 3e.2
    report: >-
      We configured R + W > N, yet a read missed an acknowledged write. There haven't been any disk failures, and we
      weren't rebalancing.
    explanation: >-
      A coordinator that was also a replica counted itself toward the quorum without storing the write, leaving just W −
      1 copies.

  - mutant: 567_a_context_of_all_it_has_written
    difficulty: hard
    test: Quorums.StrictRandomFaults
    rule: 3e.3
    report: >-
      I saved an edit to our shared list, and now it has disappeared. My colleagues changed the list afterward, but they
      all say they never saw my version.
    explanation: >-
      The context of a read covered all versions created by the coordinator, including ones that the read hadn't
      returned. The next write then replaced values that the client had never seen.

  - mutant: 508_takes_r_for_w
    difficulty: easy
    test: Quorums.QuorumSizes
    rule: 3e.1
    report: >-
      We tuned our store for fast reads and durable writes. During an outage, it acknowledged a write that had reached
      just one replica.
    explanation: >-
      The quorum sizes were swapped, so writes waited for R replicas and reads for W.

  - mutant: 522_timeout_begins_anew
    difficulty: easy
    test: Quorums.RequestsTimeOut
    rule: 3e.6
    report: >-
      When too many replicas are down, our requests hang instead of returning an error.
    explanation: >-
      Every retry restarted the request's timeout, which therefore never fired.

  - mutant: 542_merge_drops_local_versions
    difficulty: medium
    test: Quorums.StrictRandomPartitions
    rule: 3e.3
    report: >-
      A read missed an acknowledged write, although we use strict quorums and the cluster was perfectly healthy.
    explanation: >-
      A merge dropped every local version that the other side didn't hold, even if the other side had never seen it.

  - mutant: 521_incarnations_are_all_the_same
    difficulty: hard
    test: Quorums.RepliesToAnOldIncarnation
    rule: 3e.1
    report: >-
      A node that had just rebooted reported success for a request that none of the replicas ever received.
    explanation: >-
      Replies were matched by request number alone, so delayed replies to the previous incarnation counted toward a new
      quorum.

  - mutant: 539_the_context_of_one_copy
    difficulty: hard
    test: Siblings.ContextsCoverOnlyValuesRead
    rule: 3e.2
    report: >-
      We read two siblings and wrote back a merged value with the context from that read. One of the siblings is still
      there.
    explanation: >-
      A read returned the values from all responses but the context from only one, so the next write didn't replace
      everything that the client had seen.

  - mutant: 577_copy_with_equal_values_is_not_stored
    difficulty: hard
    test: Siblings.EqualValuesAreDistinctVersions
    rule: 3e.2
    report: >-
      One user saved a document without changing it while another saved an edit. We expected two siblings, but only the
      edit survived.
    explanation: >-
      Replicas skipped a write that left the values unchanged. It had a new dot, however, which the concurrent write's
      context didn't cover.
