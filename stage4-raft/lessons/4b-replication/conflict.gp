eval canvas(195)
x(index) = 36 + 53 * index
entry(index, y, term, s) = note(x(index), y, 53, value(word("gray blue yellow green", term)), "term ".term."|".s)
eval text(31, 18, "index").text(31, 56, "leader|21").text(31, 116, "follower|9")
do for [i = 1:7] { eval text(x(i), 18, "".i) }
do for [i = 1:6] { eval entry(i, 56, int(word("1 1 2 2 3 4", i)), word("a=1 b=1 a=2 b=2 a=7 b=8", i)) }
do for [i = 1:7] { eval entry(i, 116, int(word("1 1 2 2 2 2 2", i)), word("a=1 b=1 a=2 b=2 a=3 a=4 a=5", i)) }
eval bold(x(5), 86, "≠").bold(x(6), 86, "≠")
eval bar(63, 272, 168, plain, "the logs agree").bar(277, 433, 168, red, "the logs diverge")
plot NaN
