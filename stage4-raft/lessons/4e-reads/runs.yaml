tour:
  title: A leader answers reads only while its lease lasts
  test: Reads.AFormerLeaderDoesNotAnswer
  from: 76.0335
  to: 181.71
  hide:
    - LogFrom
  marks:
    - event: node 9 gets AppendReply ... "begun":"76.03 ... from node 4
      say: >-
        Each follower promises not to vote for a minute. With a majority's promises, node 9 holds a lease, which is
        slightly shorter to allow for clock drift.
    - event: node 9 tells its application ReadAt{"number":1,"index":2}
      say: >-
        No other leader can exist during the lease, so node 9 answers this read without sending a message. Then it is
        cut off, and can't renew the lease.
    - event: node 9 sends AppendEntries ... "begun":"136.03
      say: >-
        The lease expires before the promises do. Node 9 still considers itself the leader, but it can no longer answer
        reads on its own.
    - event: node 21 tells its application Committed{"index":4,"term":2,"command":"command 2"}
      say: >-
        Once their promises have expired, the other two elect node 21. It gets a lease of its own, and commits "command 2"
        at index 4.
    - event: node 9 tells its application NoRead{"number":2
      say: >-
        Index 2 would now be stale. Node 9 knows nothing about the new entry, but it has neither a lease nor a leader to
        ask, so it rejects the read.

puzzles:
  stale-read:
    title: A leader that reads from its memory
    model: store
    mutant: 532
    goal: no read is stale
    story: >-
      A server that considers itself the leader answers a Get immediately from its own map. Server 4 is the leader of
      term 1. Client 70 has asked server 21 to append "a" to x, and may read x once that call is done. A retry, and
      every call after it, goes to server 4. A server proposes the requests that it has received when its BatchTimeout
      fires. Redirects and periodic heartbeats are omitted.
    task: Make the client read an empty x after its Append is done.
    lesson: >-
      Server 4 had not heard of term 2, so it had no way of telling that it was deposed and its map was stale. By rule
      4e.1, a leader answers a read only after a majority has replied, in its term, to requests sent after the read
      arrived. At least one server in that majority would have told it about the later term.
    begin: [fire.4.ElectionTimeout, deliver.*, input.70.Call]
    allow:
      - {count: 1, label: timeouts of server 21, moves: [fire.21.ElectionTimeout]}
      - {count: 1, label: retries, moves: [fire.70.RetryTimeout]}
      - {count: 1, label: batches, moves: [fire.21.BatchTimeout]}
      - {count: 2, label: deliveries of a Request, moves: [deliver.70.*.Request]}
    forbid: [fire.*, deliver.*.Redirect, deliver.*.ReadIndexRequest]
    hide: [round, first_open, incarnation, last_log_index, last_log_term, entries, prev_log_term, conflicting,
           is_recovering, ReadIndexRequest.command, ReadIndexRequest.term]
    compare: true
