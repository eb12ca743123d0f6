eval titled(335, "A version vector that claims an unseen write destroys it")
eval note(220, 36, 340, plain, "p writes “stove” as p1 and “map” as p2;|they are siblings, so both should survive")
eval arrow(110, 58, 110, 104, blue, "").left(118, 80, "p1").arrow(330, 58, 330, 104, blue, "").left(338, 80, "p2 alone")
eval note(110, 134, 196, blue, "replica 21|holds p1 “stove”|seen {p: 1}, meaning p1")
eval note(330, 134, 208, yellow, "replica 4|holds p2 “map”|seen {p: 2}, meaning p1 and p2")
eval arrow(110, 164, 110, 210, blue, "").arrow(330, 164, 330, 210, blue, "").text(220, 188, "a read merges both")
eval note(220, 232, 340, plain, "replica 4 has “seen” p1 but doesn’t hold it,|so p1 appears to have been replaced")
eval arrow(220, 254, 220, 292, plain, "").note(220, 305, 360, red, "“stove” is dropped, although nothing replaced it")
plot NaN
