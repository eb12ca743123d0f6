tour:
  title: An isolated member is suspected, and refutes when it returns
  test: Swim.ALiveMemberRefutes
  seed: 5
  from: 2.0
  to: 5.0
  hide:
    - '"prober":3,'
    - '"prober":13,'
    - '"prober":23,'
    - '"prober":40,'
    - '"prober":60,'
    - '"prober":87,'
  marks:
    - event: node 77 its message to node 40 is lost
      say: Node 77 probes node 40, which is running but has been cut off.
    - event: node 77 sends PingRequest ... "target":40
      say: >-
        No ack has come for 200 ms. Perhaps only one link is broken, so node 77 asks three relays to ping node 40.
    - event: node 77 tells its application Changed{"node":40,"status":"suspect"}
      say: >-
        The period is over, and no relay has received an ack. Node 77 suspects node 40. Node 40 may still be alive, so
        it gets time to refute the suspicion.
    - event: node 50 gets Ping ... from node 77 ... "suspect"
      say: >-
        Node 77 probes its next member, node 50. The ping carries the update along, so node 50 suspects node 40, too. We
        leave out most other probes.
    - event: 'node 40 gets Ping ... from node 50 ... incarnation: 0, now 1'
      say: >-
        The links work again, and a ping tells node 40 that it is suspected. It refutes the suspicion by raising its
        incarnation number to 1.
    - event: node 50 gets Ack ... from node 40 ... now "alive"
      say: >-
        The ack carries the higher incarnation number, which overrides the suspicion at node 50. Meanwhile, the old
        rumor is still spreading.
    - event: node 60 gets Ack ... from node 23 ... now "alive"
      say: >-
        Node 60 hasn't heard from node 40 at all. The refutation reaches it secondhand, on an ack from node 23.
    - event: node 77 tells its application Changed{"node":40,"status":"alive"}
      say: >-
        The accuser is the last to find out. Within two periods, "alive 1" has replaced every suspicion, and no one has
        declared node 40 failed.

puzzles:
  revived:
    title: A member that forgets the dead
    model: crashes
    mutant: 209
    goal: member 40 has failed and is still down, but an old update has revived it
    story: >-
      Members 3, 40 and 77 have joined, and then member 40 has crashed for good. On PeriodTimeout, a member suspects its
      last target if no Ack has come, and pings the next one. Pings and acks carry updates. When SuspicionTimeout fires,
      these members report the suspect as failed, and delete its entry. All incarnation numbers are 0. Relays are left
      out, and pings to member 40 are not shown.
    task: Make each survivor report member 40 as failed, and later believe again that it is alive.
    lesson: >-
      Your old message said "40 is alive 0". That loses against failed 0, but the receiver had deleted the entry. It
      therefore mistook member 40 for a new member and spread the update. Rule 5b.4 requires that stale messages change
      nothing, so a member must remember those that have failed.
    begin: [fire.40.PeriodTimeout, deliver.40.3.Join, deliver.3.40.JoinReply, fire.77.PeriodTimeout, deliver.77.3.Join,
            deliver.3.77.JoinReply, crash.40]
    allow:
      - {count: 2, label: periods of member 3, moves: [fire.3.PeriodTimeout]}
      - {count: 1, label: periods of member 77, moves: [fire.77.PeriodTimeout]}
      - {count: 2, label: suspicion timeouts, moves: [fire.*.SuspicionTimeout]}
    forbid: [fire.*, restart.*, deliver.*.40.*]
    hide: [incarnation, probe, age, accusers]
    compare: true
