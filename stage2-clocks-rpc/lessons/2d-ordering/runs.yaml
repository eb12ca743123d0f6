tour:
  title: A text is delayed, and all members still deliver in one order
  test: TotalOrder.AnAcknowledgementOvertakesAMulticast
  marks:
    - event: node 993 gets Envelope ... "time":1,"process":6},"text":"late 1"
      say: >-
        Node 979 has sent "early", but the network delays it, so node 993 receives "late 1" from node 6 first. Node 993
        sends the other two an acknowledgment: an envelope with a later timestamp and no text.
    - event: node 979 tells its application Delivered{"from":6,"text":"late 1"}
      say: >-
        Node 979 has a later timestamp from node 993, so it delivers "late 1". Its own text "early" also has time 1, and
        our solution breaks the tie in favor of the smaller id.
    - event: 'node 993 gets Envelope{"number":2 ... "text":null} from node 979 ... held_back: 0, now 1'
      say: >-
        This acknowledgment is envelope 2 from node 979 and has overtaken envelope 1. Since the missing envelope might
        contain an earlier text, node 993 holds envelope 2 back and delivers nothing.
    - event: 'node 993 gets Envelope{"number":1 ... "text":"early"} from node 979 ... undelivered: 3, now 0'
      say: >-
        After ten minutes, "early" arrives. Node 993 delivers "late 1", "early", "late 2" and "late 3". Both other
        members have delivered them in the same order.

figures:
  overtaken-text:
    title: An acknowledgement overtakes a text, and the orders differ
    test: TotalOrder.AnAcknowledgementOvertakesAMulticast
    mutant: 402
    lanes: [member 993, member 6, member 979]
    marks:
      - event: node 993 sends Envelope ... "text":"early"} to node 979
        say: multicasts "early" with the timestamp (1, 993); it is delayed
      - event: node 6 is asked Multicast{"text":"late 2"}
        say: multicasts "late 2" (6, 6)
      - event: node 993 gets Envelope ... "text":"late 2"
        say: gets "late 2", and acknowledges it with (8, 993)
      - event: node 993 tells its application Delivered{"from":993,"text":"early"}
        say: delivers "early" as its second text
      - event: node 979 gets Envelope ... "text":"late 2"
        say: gets "late 2", and waits for member 993
      - event: node 979 gets Envelope{"number":3,"timestamp":{"time":8,"process":993},"text":null}
        say: gets (8, 993), but still lacks "early"
      - event: node 979 tells its application Delivered{"from":6,"text":"late 2"}
        say: delivers "late 2" as its second text

  two-inside:
    title: An acknowledgment overtakes a request, and both members enter
    test: MutualExclusion.ModelCheck
    mutant: 435
    lanes: [member 4, member 7]
    marks:
      - event: node 7 sends LockRequest{"timestamp":{"time":1,"process":7}}
        say: sends its request (1, 7)
      - event: node 4 sends LockRequest{"timestamp":{"time":1,"process":4}}
        say: sends its request (1, 4), which is delayed
      - event: node 4 gets LockRequest
        say: acknowledges (1, 7) with timestamp (3, 4)
      - event: node 4 tells its application Entered
        say: enters, as its own request is earlier
      - event: node 7 gets Acknowledgment{"timestamp":{"time":3,"process":4}
        say: gets (3, 4), and knows of no earlier request
      - event: node 7 tells its application Entered
        say: enters, too

puzzles:
  two-inside:
    title: Two members inside the lock
    model: lock
    mutant: 435
    story: >-
      Members 1 and 2 want the lock; fire ApplicationRequests to make a request. Every member acknowledges a request
      immediately, with nothing but a new timestamp. A member enters once it has a later timestamp from both others and
      knows of no earlier request. No one releases the lock in this puzzle.
    task: Get two members inside at the same time.
    lesson: >-
      An acknowledgment overtook its sender's own request, so the receiver had a later timestamp without knowing about
      the earlier request. To satisfy rule 2d.5 without FIFO links, an acknowledgment must also state its sender's own
      request.
    forbid: [fire.3.*, fire.*.ApplicationReleases]
    hide: [request]
    compare: true

  two-orders:
    title: Timestamps without FIFO links
    model: order
    mutant: 402
    story: >-
      Members 1 and 2 each multicast a text. An Envelope whose text is null is an acknowledgment. A member delivers the
      first text in its queue once it has a later timestamp from every member except that text's sender. It handles
      messages in the order of arrival, as if the links were FIFO. Messages to member 2 are omitted.
    task: Make two members deliver different texts first.
    lesson: >-
      A later timestamp rules out earlier messages only if messages arrive in the order in which they were sent. Here an
      acknowledgment overtook a text, so the receiver stopped waiting too soon. To satisfy rule 2d.1, each member
      numbers its messages, and the receiver holds back those that arrive early.
    forbid: [input.3.*, 'deliver.?.2.*']
    hide: [number, held_back]
    compare: true
