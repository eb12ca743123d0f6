tour:
  title: The leader crashes, and only uncommitted records are lost
  test: Replicas.ConsumersSeeOnlyCommittedRecords
  hide:
    - FetchTimeout
    - AlterIsr
    - '"max_bytes":1000}'
    - '"batches":[],'
  marks:
    - event: 'node 17 gets Fetch{"epoch":1,"end":1} from node 31 ... high_watermark: 0, now 1'
      say: >-
        Node 17 leads, and nodes 5 and 31 follow. All three are in sync, and now all have batch 1, a single record, on
        disk. That record is committed, so the leader raises the high watermark to 1.
    - event: node 17 tells its application Records{"call":4,"batches":[],"high_watermark":1
      say: >-
        Node 31 is isolated, but still in the in-sync set. It lacks batches 2 and 3, so they are not committed. A
        consumer reads at offset 1 and gets nothing, although the leader has both.
    - event: node 31 is asked LeaderAndIsr{"epoch":2,"leader":31
      say: >-
        Node 17 has crashed, and the network has healed. The controller may choose any in-sync replica, and it chooses
        node 31. The new leader has only batch 1, but nothing else was committed.
    - event: 'node 5 gets EpochEndOffset ... end: 3, now 1'
      say: >-
        Node 5 removes batches 2 and 3, which its new leader lacks. No consumer has seen them. Batch 2 was acknowledged,
        but its producer had chosen to wait only for the leader's disk.

figures:
  commit:
    title: A failover loses only uncommitted records
    test: Replicas.ConsumersSeeOnlyCommittedRecords
    lanes: [replica 5, replica 17, replica 31]
    marks:
      - event: node 17 is asked Append{"call":1,
        say: appends batch 1
      - event: node 17 gets Fetch{"epoch":1,"end":1} from node 5
        say: learns that replica 5 has batch 1
      - event: node 17 gets Fetch{"epoch":1,"end":1} from node 31
        say: 'all have batch 1: high watermark 1'
      - event: node 17 its message to node 31 is lost
        say: batch 2 does not reach replica 31
      - event: 'node 5 gets FetchResponse ... end: 1, now 2'
        say: copies batch 2
      - event: 'node 5 gets FetchResponse ... end: 2, now 3'
        say: copies batch 3
      - event: node 17 tells its application Records{ ... "batches":[],"high_watermark":1
        say: shows a consumer neither batch 2 nor 3
      - event: node 17 crashes
        say: crashes
      - event: node 31 is asked LeaderAndIsr{"epoch":2
        say: leads epoch 2, with only batch 1
      - event: 'node 5 gets EpochEndOffset{"epoch":2 ... end: 3, now 1'
        say: removes batches 2 and 3

  new-member:
    title: A leader commits without a follower that it has asked to add
    test: Replicas.ANewMemberCountsAtOnce
    mutant: 671
    lanes: [replica 17, replica 5]
    marks:
      - event: node 17 is asked LeaderAndIsr{"epoch":2
        say: leads, and is alone in the in-sync set
      - event: node 5 gets FetchResponse{"epoch":2
        say: copies batch 1
      - event: node 17 gets Fetch{"epoch":2,"end":1}
        say: learns that replica 5 has caught up
      - event: node 17 tells its application AlterIsr{"epoch":2
        say: asks to add replica 5; gets no response
      - event: node 17 its message to node 5 is lost
        say: batch 2 does not reach replica 5
      - event: node 17 tells its application Appended{"call":2
        say: commits batch 2 alone

  truncation:
    title: A follower that trusts its high watermark loses committed records
    test: Replicas.ARestartBeforeAFailover
    mutant: 674
    lanes: [replica 17, replica 5]
    marks:
      - event: 'node 5 gets FetchResponse ... end: 2, now 3'
        say: has batches 1 to 3; its high watermark is 2
      - event: node 17 gets Fetch{"epoch":1,"end":3}
        say: 'high watermark 3: all are committed'
      - event: node 5 crashes
        say: crashes
      - event: node 5 starts
        say: has three batches, and high watermark 0
      - event: 'node 5 is asked LeaderAndIsr{"epoch":2 ... end: 3, now 0'
        say: follows in epoch 2, removes all three
      - event: node 5 its message to node 17 is lost
        say: cannot reach the leader
      - event: node 17 crashes
        say: crashes
      - event: node 5 is asked LeaderAndIsr{"epoch":3
        say: leads epoch 3, with an empty log
      - event: node 5 tells its application Appended{"call":4
        say: commits batch 4 at the offset of batch 1

puzzles:
  lost-record:
    title: A follower that trusts its high watermark
    model: two
    mutant: 674
    goal: an acknowledged record survives
    story: >-
      In each new epoch, a follower first truncates its log at the high watermark that it knows. It then sends
      OffsetForLeaderEpoch to find out whether it must truncate further, and fetches the rest. LeaderAndIsr delivers the
      controller's next decision: replica 17 leads in epochs 1 and 2, and replica 5 in epoch 3. Both are always in sync.
      Epoch 1 has started, and replica 5 is waiting for records.
    task: Get a record acknowledged with Appended, and then make it vanish from both replicas.
    lesson: >-
      A follower learns of a commit later than its leader does, so replica 5 removed a record that it had already
      acknowledged. Since it was still in the in-sync set, it became the leader and made replica 17 remove the last
      copy. Rule 6d.5 prevents this by allowing a follower to remove only records that its leader lacks.
    begin: [input.17.LeaderAndIsr, input.5.LeaderAndIsr, deliver.*]
    forbid: [fire.*, input.5.Append]
    hide: [start, count, producer, sequence, replicas, in_sync, call, acks]
    compare: true
