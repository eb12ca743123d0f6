drills:
  - mutant: 210_commits_to_the_end_of_its_log
    test: Replication.AnOldLeaderReturns
    rule: 4b.4
    report: >-
      A failed switch isolated our leader, so the other servers elected a new one. Moments after the network recovered,
      the old leader applied a booking that doesn't exist on any other server.
    explanation: >-
      Followers advanced their commit index as far as their own log allowed, instead of stopping at the last entry
      verified by the request. The old leader still had uncommitted entries beyond that point and applied them before
      they could be replaced. In the failing event, compare the end of the request with the new commit index. Copycat, a
      Raft library for Java, had this bug in 2017, when an empty request could make a former leader commit a stale
      entry.
    source: https://github.com/atomix/copycat/issues/265

  - mutant: 249_commits_one_after_the_other
    test: Replication.RandomFaults
    rule: 4b.6
    report: >-
      We haven't completed a single write since the last failover. The new leader looks stable, and we can see the
      followers acknowledging new entries.
    explanation: >-
      The leader advanced the commit index one entry at a time, stopping at the first entry from an earlier term. Since
      such an entry has to be committed together with a later one, a single inherited entry blocked the log permanently.
      The term check should apply to the highest index stored on a majority. The clue is the term of the entry
      immediately after the commit index.

  - mutant: 219_takes_proposals_after_its_term
    test: Replication.RandomFaults
    rule: 4b.2
    report: >-
      While investigating a failover, we found two servers with different commands at the same index, both labeled with
      the same term. Our monitoring confirms that there was just one leader in that term.
    explanation: >-
      Servers decided whether to accept proposals based on leader_, which they didn't clear when stepping down. Until a
      deposed leader heard from its successor, it continued creating entries in a term that it hadn't won. Find the
      events that created the two entries, and check each server's role at the time.

  - mutant: 236_rejection_advances_the_match_index
    test: Replication.AnOldLeaderReturns
    rule: 4b.6
    report: >-
      One of our servers hasn't caught up after a long network partition. It's constantly exchanging messages with the
      leader, but its log never changes.
    explanation: >-
      The leader treated the hint in a rejection as proof that the logs matched up to that point. But hints are merely
      guesses, and when the logs diverged even earlier, the leader dismissed all further rejections as outdated. The
      endless repetition of one request should lead you to the condition that discards the rejection. Microsoft's CCF
      also stored such hints in the match index, where they could advance the commit index unsafely.
    source: https://github.com/microsoft/CCF/issues/5325

  - mutant: 245_acknowledges_its_whole_log
    test: Replication.AnOldLeaderReturns
    rule: 4b.5
    report: >-
      Shortly after our former leader rejoined the cluster, the new leader committed a command. When we inspected the
      logs, however, only a minority of the servers had that command.
    explanation: >-
      Followers acknowledged their entire log rather than just the portion verified by the request. If that log ended in
      stale entries from an earlier term, the leader counted them as successfully replicated and never replaced them. By
      comparing replies with their requests, you'll find one that acknowledges more than was sent. Microsoft's CCF had
      the same bug, which came to light in 2024 as a discrepancy between the implementation and the specification.
    source: https://github.com/microsoft/CCF/pull/6001

hunt:
  - 215_reports_only_the_last_commit
  - 216_drops_repeated_commands
  - 202_half_is_enough
  - 233_keeps_conflicting_entries
  - 258_lost_entries_wait_for_the_next_proposal
  - 218_rejects_accepted_proposals
  - 207_cuts_the_log_at_every_request
  - 201_counts_entries_of_earlier_terms
  # Correct designs, which the tests have to accept.
  - 201_no_entry_of_its_own
  - 202_steps_back_one_by_one
  - 206_heartbeats_as_often_as_allowed
  - 207_the_first_index_is_five
  - 213_sends_with_heartbeats_only
  - 219_one_entry_at_a_time
  - 220_truncates_when_it_refuses
