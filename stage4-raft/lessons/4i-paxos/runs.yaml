tour:
  title: A proposer adopts a value that may already be chosen
  test: Paxos.AChosenValueIsAdopted
  to: 0.15
  hide: [node 64, node 95]
  marks:
    - event: node 21 gets Accept{"vote":{"ballot":2,"value":"value 1"}} from node 88
      say: >-
        Proposer 88 has promises from a majority, none of which reports a vote, so it is free to use its own value.
        Acceptor 21 votes for "value 1", but the other two requests are lost.
    - event: node 51 tells its application Chosen{"value":"value 2"}
      say: >-
        Proposer 70 has reached only acceptors 4 and 9, which had not voted, so it could use its own value as well.
        Their two votes in ballot 3 are a majority, and learner 51 reports "value 2".
    - event: node 70 gets Promise{"ballot":6,"vote":{"ballot":2,"value":"value 1"}} from node 21
      say: >-
        Now proposer 70 wants "value 3", but two acceptors report different votes. It adopts the value with the higher
        ballot, because only that one can have been chosen.
    - event: node 21 gets Accept{"vote":{"ballot":6,"value":"value 2"}} from node 70
      say: Acceptor 21 replaces its vote. This is harmless, because ballot 6 carries the chosen value.

figures:
  older-vote:
    title: A proposer that takes the older vote undoes a choice
    test: Paxos.AChosenValueIsAdopted
    mutant: 905
    lanes: [proposer 88, acceptor 21, proposer 70, acceptor 4, acceptor 9]
    marks:
      - event: node 21 gets Accept{"vote":{"ballot":2
        say: alone votes for "value 1" in ballot 2
      - event: node 9 gets Accept{"vote":{"ballot":3
        say: votes for "value 2" in ballot 3
      - event: node 4 gets Accept{"vote":{"ballot":3
        say: 'votes, too: "value 2" is chosen'
      - event: node 70 is asked Propose{"value":"value 3"}
        say: begins ballot 6
      - event: node 70 gets Promise{"ballot":6 ... from node 4
        say: hears of "value 2" in ballot 3
      - event: node 70 gets Promise{"ballot":6 ... from node 21
        say: hears of "value 1" in ballot 2, and takes it
      - event: node 4 gets Accept{"vote":{"ballot":6
        say: votes against the chosen value

  reused-ballot:
    title: A proposer that forgets its ballot gives it two values
    test: Paxos.ABallotIsNotReused
    mutant: 904
    lanes: [acceptor 21, proposer 70, acceptor 9, acceptor 4]
    marks:
      - event: node 70 gets Promise ... from node 9
        say: has two promises for ballot 3
      - event: node 21 gets Accept
        say: votes for "value 1" in ballot 3
      - event: node 70 crashes
        say: crashes
      - event: node 70 is asked Propose{"value":"value 2"}
        say: has restarted, and begins ballot 3 again
      - event: node 70 gets Promise ... from node 9
        say: hears of no vote
      - event: node 70 gets Promise ... from node 4
        say: hears of no vote, and takes "value 2"
      - event: node 9 gets Accept
        say: votes for "value 2" in ballot 3

puzzles:
  forgotten-promise:
    title: An acceptor that forgets its promise
    model: taxi
    mutant: 901
    goal: one chosen value
    story: >-
      These acceptors write to disk when they vote, but not when they promise. Acceptors 21 and 4 have promised ballot
      1, whose requests to vote for Ada are in flight. Ben's proposer has just started ballot 2. Only acceptors can
      crash. Nack and the Accepted messages to proposers are omitted.
    task: Let the learner report one driver, and get the other one chosen, too.
    lesson: >-
      Ben's proposer heard of no vote and relied on the promises that none would follow in ballot 1. One acceptor forgot
      its promise and voted in that ballot after all, which made its earlier response untrue. Rule 4i.1 prevents this: a
      promise reaches the disk before the reply is sent.
    begin: [input.64.Propose, deliver.64.21.Prepare, deliver.64.4.Prepare, lose.64.9.Prepare, deliver.*.Promise,
            input.70.Propose]
    allow:
      - {count: 1, label: crashes, moves: [crash.21, crash.4, crash.9]}
    forbid: [fire.*, deliver.*.Nack, deliver.*.64.Accepted, deliver.*.70.Accepted]
    hide: [is_chosen]
    compare: true

  two-values:
    title: Two chosen values
    model: taxi
    mutant: 905
    goal: one chosen value
    story: >-
      This proposer adopts the last vote that it hears of, regardless of its ballot. It sends Prepare, to which an
      acceptor responds with Promise; Accept requests a vote, and Accepted informs the learner. Acceptors 21 and 4 have
      promised ballot 1 (Ada), and then 4 and 9 have promised ballot 2 (Ben). No one has voted yet. A timeout starts a
      new ballot. Rejections and the Accepted messages to proposers are omitted.
    task: Let the learner report one driver, and get the other one chosen, too.
    lesson: >-
      The last proposer heard of both a vote for the chosen value and an older vote, and adopted the older one. Only the
      ballots, not the order of arrival, tell us which value may have been chosen. Rule 4i.2 holds only if a proposer
      adopts the reported vote with the highest ballot.
    begin: [input.64.Propose, deliver.64.21.Prepare, deliver.64.4.Prepare, lose.64.9.Prepare, deliver.*.Promise,
            input.70.Propose, deliver.70.4.Prepare, deliver.70.9.Prepare, lose.70.21.Prepare, deliver.*.Promise]
    allow:
      - {count: 1, label: timeouts of proposer 64, moves: [fire.64.*]}
    forbid: [fire.*, deliver.*.Nack, deliver.*.64.Accepted, deliver.*.70.Accepted]
    hide: [is_chosen]
    compare: true
