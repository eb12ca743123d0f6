eval titled(366, "A suspect clears its name with a higher number")
eval lane(84, "member 3").lane(356, "member 40")
eval note(84, 53, 140, plain, "40 is alive 0").note(356, 53, 140, plain, "my number is 0")
eval lost(84, 90, 290, 98, "the probe fails")
eval note(84, 134, 140, yellow, "40 is suspect 0;|starts a timer")
eval send(84, 356, 176, "“40 is suspect 0”").note(356, 212, 156, blue, "raises its number to 1")
eval send(356, 84, 242, "“40 is alive 1”").note(84, 280, 148, green, "1 > 0: 40 is alive 1")
eval arrow(250, 316, 154, 326, yellow, "").left(256, 314, "a late copy|of “suspect 0”").note(84, 326, 140, green, "0 < 1: still alive 1")
plot NaN
