eval canvas(320)
X(ms) = 84 + 1.6 * ms
do for [y = 62:222:160] {
  eval left(8, y, "leader").line(70, y, 432, y, gray).left(8, y + 76, "follower").line(70, y + 76, 432, y + 76, gray)
}
trip(ms, y, out, back) = arrow(X(ms), y, X(ms + 50), y + 76, blue, out) \
    .arrow(X(ms + 50), y + 76, X(ms + 100), y, gray, back)
do for [i = 0:3] { do for [y = 62:222:160] { eval dot(X(10 * i), y).text(X(10 * i), y - 15, word("a b c d", i + 1)) } }
eval bold(220, 18, "One request at a time").trip(0, 62, "a", "reply").trip(100, 62, "b, c, d", "reply")
eval text(X(100), 47, "100 ms").text(X(200), 47, "200 ms")
eval bold(220, 178, "Pipelined").text(X(130), 207, "130 ms").left(262, 262, "replies")
do for [ms = 0:30:10] { eval trip(ms, 222, "", "") }
plot NaN
