tour:
  title: Despite a delay, all members deliver in timestamp order
  test: TotalOrder.AnAcknowledgementOvertakesAMulticast
  marks:
    - event: node 979 sends Envelope ... "early"
      say: Node 979 multicasts "early", which the network will delay for a long time.
    - event: node 993 gets Envelope ... "time":1,"process":6},"text":"late 1"
      say: >-
        Node 993 receives "late 1" from node 6 first. It sends the other two an acknowledgment: an envelope with a later
        timestamp and no text.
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
