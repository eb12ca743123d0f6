eval titled(290, "Any two of three replicas include one with the write")
eval note(145, 30, 250, blue, "Ann adds “stove” to “tent” (W = 2)")
eval arrow(70, 43, 70, 94, blue, "").arrow(220, 43, 220, 94, blue, "").text(370, 80, "missed the write")
eval box(70, 124, 120, 60, blue, "replica 21|“tent, stove”").box(220, 124, 120, 60, green, "replica 4|“tent, stove”|in both quorums")
eval box(370, 124, 120, 60, gray, "replica 37|“tent”").text(70, 178, "unreachable|during the read")
eval arrow(220, 154, 220, 224, green, "").left(228, 188, "new").arrow(370, 154, 370, 224, gray, "")
eval left(378, 188, "stale").note(295, 246, 250, green, "Bob’s read merges two replies (R = 2)|and returns “tent, stove”")
plot NaN
