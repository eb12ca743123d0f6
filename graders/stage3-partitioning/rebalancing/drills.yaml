drills:
  - mutant: 235_a_restart_offers_nothing
    test: Shards.RandomFaults
    rule: 3b.7
    report: >-
      We started rebalancing during last night's maintenance window, and it still hasn't finished. All servers are up
      and have the latest map, but one is holding on to a slot that belongs elsewhere.
    explanation: >-
      On startup, servers recovered their slots and promises but didn't resume sending them. Because timers don't
      survive a crash, the transfer was never retried. When a system goes quiet with work outstanding, find the last
      message about that work and check what happened to the sender afterward.

  - mutant: 216_one_cached_response_per_key
    test: Shards.RandomFaults
    rule: 3b.3
    report: >-
      One of our most popular keys has changed more often than clients have written to it. Keys that are used by a
      single customer seem to be unaffected.
    explanation: >-
      Each write replaced the key's entire deduplication table instead of updating one client's entry. If another client
      wrote between a request and its retry, the server executed the retry as a new write. Look for a request ID with
      two different results, and then examine what happened in between.

  - mutant: 232_says_received_before_it_writes
    test: Shards.ModelCheck
    rule: 3b.4
    report: >-
      One of our servers briefly lost power while we were rebalancing. The disk is intact, but an entire slot has
      vanished from the cluster.
    explanation: >-
      The new owner acknowledged a transfer before persisting the contents. The runtime delays a message until the
      preceding records are durable, but it won't wait for later ones. A crash could therefore destroy the contents
      while the acknowledgment went on to make the old owner delete the last copy. Work backward from that deletion,
      paying attention to the order of effects in the handler that authorized it.

  - mutant: 242_a_promise_follows_the_map
    test: Shards.ModelCheck
    rule: 3b.2
    report: >-
      We spent the afternoon adding and removing servers, and now two of them are accepting bookings for the same slot.
      Both appear to have received it through an ordinary transfer.
    explanation: >-
      The old owner chose a slot's destination based on the latest map, even if it had already promised the slot to a
      different server. If the map changed during a transfer, both recipients installed the contents. The run contains
      two transfers with the same move number but different destinations, which is exactly what a promise is supposed to
      prevent.

  - mutant: 251_any_acknowledgement_counts
    test: Shards.RandomFaults
    rule: 3b.1
    report: >-
      Our balancer moves slots around frequently, and one of them has gone missing. We can't find the contents on any
      server, although all of the disks are healthy.
    explanation: >-
      The old owner accepted any acknowledgment for a promised slot without checking the move number. Suppose that a
      slot leaves, returns and is promised again. A delayed acknowledgment of the first move will now make the server
      delete data that hasn't arrived anywhere else. Find the event that dropped the last copy, and check when the
      triggering message was sent.
