tour:
  title: A slot moves even though its new owner crashes and loses the data
  test: Shards.CrashesBeforeTheSlotIsDurable
  from: 0
  to: 3.631
  hide: [its timer OfferTimeout]
  marks:
    - event: node 21 tells its application Done ... Written
      say: Map 1 assigns slot 0 to node 21, where a client stores the value "a".
    - event: node 21 gets Pull{"slot":0 ... from node 4
      say: >-
        Map 2 assigns slot 0 to node 4, which asks for it. Node 21 stops serving the slot and writes its promise to disk
        before it sends any data.
    - event: node 4 gets Transfer{
      say: Node 4 has the slot in memory, but must not acknowledge it until its slow disk has stored it.
    - event: 'node 4 crashes: 0 of 1 writes'
      say: >-
        Node 4 crashes before the write completes. The value "a" is safe, because node 21 has kept its copy.
    - event: node 21 sends Transfer{
      say: Once both nodes have restarted, node 21 sends the data again.
    - event: node 21 gets TransferAck{"slot":0 ... from node 4
      say: >-
        This time the data has reached node 4's disk, where it survives another crash. Node 4 acknowledges the slot,
        which allows node 21 to delete its copy.
    - event: node 4 tells its application Done ... "Found":{"value":"a"
      say: >-
        Node 21 has responded to a read with NotOwner and map 2. The client retries at node 4 and gets the value that
        was written before the move.

puzzles:
  late-duplicate:
    title: A slot that arrives twice
    model: back
    mutant: 250
    goal: a slot has one server at most
    story: >-
      Slot 0 is moving from server 21 to server 4, and its data is in flight in a Transfer. The next map assigns the
      slot back to server 21. A move consists of an Offer, a Pull, a Transfer and a TransferAck. These servers persist
      their promises, but they install any Transfer for a slot that they are not currently serving.
    task: Make both servers serve the slot at the same time.
    lesson: >-
      Server 4 had already returned the slot when it mistook an old Transfer for a new move. To satisfy rule 3b.2, the
      moves of a slot are numbered, and a server installs a Transfer only if its number is higher than any it has seen.
    begin: [input.21.Request, input.21.NewMap, deliver.21.4.Offer, deliver.4.21.Pull]
    allow:
      - {count: 1, label: maps, moves: [input.4.NewMap]}
      - {count: 1, label: duplicates, moves: [duplicate.*]}
    forbid: [input.*, fire.*]
    hide: [moves, first, next, contents, replicas, state]
    compare: true

  two-owners:
    title: A server that forgets what it gave away
    model: back
    mutant: 233
    goal: a slot has one server at most
    story: >-
      Server 21 serves slot 0, which the next map assigns to server 4. Server 21 sends an Offer, and server 4 responds
      with a Pull. Server 21 then stops serving the slot, sends the data in a Transfer, and deletes it when the
      TransferAck arrives. Until then, the fact that it has stopped serving is recorded only in memory.
    task: Make both servers serve the slot at the same time.
    lesson: >-
      After restarting, server 21 found the slot on its disk, with no record that the data had been sent elsewhere.
      Since rule 3b.2 allows only one server at a time, the old owner has to persist a promise before sending the data,
      and honor it after a restart.
    begin: [input.21.Request]
    allow:
      - {count: 1, label: maps, moves: [input.21.NewMap]}
      - {count: 1, label: crashes, moves: [crash.*]}
    forbid: [input.*, fire.*]
    hide: [moves, first, next, contents, replicas, state]
    compare: true
