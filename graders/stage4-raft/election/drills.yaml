drills:
  - mutant: 135_deposed_leader_has_no_election_timer
    test: Election.RandomFaults
    rule: 4a.6
    report: >-
      Right after a network partition healed, our watchdog reported that a server had gone completely idle. We're
      worried that it won't take over when we need a new leader.
    explanation: >-
      Leaders don't run an election timer, and this one failed to restart the timer when stepping down. The next
      heartbeat or granted vote usually masks the mistake. However, if the former leader has the only log that can win,
      it will reject every candidate without ever campaigning itself. Check the server's role before the failing event,
      and consider which timers each role requires.

  - mutant: 128_never_resets_its_vote
    test: Election.ALeaderIsReplaced
    rule: 4a.6
    report: >-
      Our cluster was healthy until one server became unreachable. The other three can still communicate, but the term
      keeps climbing and we don't have a leader.
    explanation: >-
      Servers didn't clear their vote when advancing to a later term. They could therefore support only their previous
      candidate, which after one campaign meant themselves. Pick any rejected request in the run and evaluate the
      conditions for granting it against the voter's state.

  - mutant: 125_campaigns_again_in_the_same_term
    test: Election.AMajorityElects
    rule: 4a.6
    report: >-
      We brought up a new cluster while the network was down. A majority of the servers are now connected and exchanging
      messages, but they still haven't elected a leader.
    explanation: >-
      Candidates that timed out retried the election in the same term. Servers get one vote per term, so once the votes
      are split, every retry in that term will be rejected. In the run, election timers fire repeatedly while the term
      stays the same.

  - mutant: 104_old_votes_count
    test: Election.ModelCheck
    rule: 4a.1
    report: >-
      Our monitoring caught two servers acting as leader in the same term. We went through the logs, but we can't find
      any server that voted twice in that term.
    explanation: >-
      Candidates counted votes without checking their term, which meant that a vote that was delayed until the next
      election could complete a majority, even though the voter was free to support a rival in the new term. You can
      find this by listing the replies that each leader counted. The same bug was reported in akka-raft in 2015.
    source: https://github.com/ktoso/akka-raft/issues/46

  - mutant: 121_a_deposed_leader_goes_on_sending
    test: Election.ADeposedLeaderStepsDown
    rule: 4a.6
    report: >-
      We haven't had a leader since shortly after a network partition healed. All of the servers are up and claim to be
      followers, but none of them will start an election.
    explanation: >-
      A leader that stepped down left the heartbeat timer running and continued sending AppendEntries in a term that it
      hadn't won, which convinced the other servers that it was that term's leader. When elections fail to start, find
      out what is resetting the election timers and check the sender's role.

hunt:
  - 112_one_heartbeat
  - 126_single_server_waits_for_votes
  - 108_a_leader_stays_in_a_later_term
  - 118_terms_go_back
  - 105_half_is_a_majority
  - 101_never_retries_a_split_vote
  - 109_votes_for_everybody
  - 103_counts_votes_instead_of_voters
  # Correct designs, which the tests have to accept.
  - 103_refusals_are_not_answered
  - 104_draws_its_own_timeouts
  - 106_shows_no_votes
  - 109_a_later_term_restarts_its_timer
  - 112_a_vote_changes_no_timer
  - 113_the_first_heartbeat_comes_later
  - 115_an_order_of_candidates
  - 117_only_leaders_adopt_terms_of_replies
  - 118_only_candidates_read_votes
  - 119_begins_in_term_five
  - 121_a_loser_adopts_the_winner
