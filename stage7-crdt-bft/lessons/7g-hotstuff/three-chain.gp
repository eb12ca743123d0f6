eval canvas(170)
array style[4] = [green, yellow, blue, plain]
do for [i = 1:4] {
  x = 113 * i - 62
  eval box(x, 50, 54, 56, style[i], "block|".(7 + i)).bold(x, 100, word("committed locked certified proposed", i))
  if (i < 4) { eval arrow(x + 86, 50, x + 28, 50, plain, "votes").text(x + 57, 63, "for ".(7 + i)) }
}
eval text(51, 132, "three|certificates").text(164, 132, "two|certificates").text(277, 132, "one|certificate")
plot NaN
