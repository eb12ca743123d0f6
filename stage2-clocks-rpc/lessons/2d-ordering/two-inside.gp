eval titled(275, "If an ack overtakes a request, two members get the lock")
eval lane(90, "Ann").lane(350, "Bob")
eval delayed(90, 350, 56, 243, "request (1, 1)")
eval note(90, 87, 118, plain, "waits for the lock").note(350, 87, 132, plain, "also wants the lock")
eval passing(350, 90, 124, "request (1, 2)")
eval passing(90, 350, 158, "ack (3, 1)")
eval note(90, 197, 168, green, "her request is earlier:|takes the lock")
eval note(350, 197, 160, red, "sees no earlier request:|takes the lock, too")
plot NaN
