# What every diagram and plot can use (docs/maintain/lessons.md). Each function returns gnuplot commands for `eval`.
set encoding utf8

# Styles. Red marks what goes wrong, and is also dashed so that it survives printing in gray.
plain = 1; blue = 2; green = 3; red = 4; gray = 5; yellow = 6
ink(style)  = word("#16191d #0b5cad #17692f #b3261e #59636e #805500", style)
tint(style) = word("#ffffff #dcebfb #dcf3e1 #fde4e1 #eceff2 #fff1c7", style)
dash(style) = style == red ? "(5,3)" : "solid"
do for [i = plain:yellow] { eval sprintf("set linetype %d lc rgb '%s' lw 2.5 dt %s", i, ink(i), dash(i)) }

# A source starts with chart(), canvas() or titled(). The width and font suit a phone, and the background a dark page.
terminal(height) = sprintf("set terminal svg size 440,%d noenhanced font 'Arial,14' background 'white';", height)
chart(height) = terminal(height)."set border 3; set tics nomirror out scale 0.5; unset key;" \
    ."set grid ytics lc rgb '#d5dae0' dt solid; set lmargin 7; set rmargin 2;"
# Positions on a canvas are in pixels from the top left corner. A diagram ends with `plot NaN`.
canvas(height) = terminal(height).sprintf("set xrange [0:440]; set yrange [%d:0]; bottom = %d;", height, height) \
    ."set margins 0,0,0,0; unset border; unset tics; unset key; set angles degrees;"
# A canvas below a headline, which states the diagram's point in at most 58 characters.
titled(height, s) = canvas(height).terminal(height + 34).sprintf("set yrange [%d:-34];", height) \
    .bold(220, -18, s).line(6, -2, 434, -2, gray)

# Text, in which | starts a new line. It is centered vertically on y.
head(s) = strstrt(s, "|") ? s[1:strstrt(s, "|") - 1] : s
tail(s) = strstrt(s, "|") ? s[strstrt(s, "|") + 1:*] : ""
rows(s) = s eq "" ? 0 : 1 + rows(tail(s))
lines(x, y, s, options) = s eq "" ? "" : \
    sprintf('set label "%s" at %f,%f front %s;', head(s), x, y, options).lines(x, y + 17, tail(s), options)
label(x, y, s, options) = lines(x, y - 8.5 * (rows(s) - 1), s, options)
text(x, y, s) = label(x, y, s, "center")
left(x, y, s) = label(x, y, s, "left")
bold(x, y, s) = label(x, y, s, "center font 'Arial Bold,14'")

# Shapes. box() and disk() take their center, bar() its two ends, and cells() draws a box for each word from x onward.
filled(style) = sprintf("front fc rgb '%s' fs solid border rgb '%s' lw 1.2 dt %s;", tint(style), ink(style), dash(style))
box(x, y, w, h, style, s) = sprintf("set object rect at %f,%f size %f,%f ", x, y, w, h).filled(style).text(x, y, s)
disk(x, y, r, style, s) = sprintf("set object circle at %f,%f size %f ", x, y, r).filled(style).text(x, y, s)
note(x, y, w, style, s) = box(x, y, w, 9 + 17 * rows(s), style, s)
bar(x1, x2, y, style, s) = box((x1 + x2) / 2.0, y, x2 - x1, 26, style, s)
cells(x, y, w, style, s) = sprintf('do for [k = 1:%d] { eval note(%f + (k - 0.5) * %f, %f, %f, %d, word("%s", k)) }', \
    words(s), x, w, y, w, style, s)
dot(x, y) = sprintf("set label at %f,%f front point pt 7 ps 0.9 lc rgb '%s';", x, y, ink(plain))
cross(x, y) = sprintf("set label at %f,%f front point pt 2 ps 1.4 lw 3 lc rgb '%s';", x, y, ink(red))

# Lines. The label of an arrow runs along its upper side.
segment(x1, y1, x2, y2, options) = sprintf("set arrow from %f,%f to %f,%f %s;", x1, y1, x2, y2, options)
line(x1, y1, x2, y2, style) = segment(x1, y1, x2, y2, sprintf("nohead back lt %d lw 1.2", style))
tilted(x, y, angle, s) = label(x + 10 * sin(angle), y - 10 * cos(angle), s, sprintf("center rotate by %.0f", -angle))
along(x1, y1, x2, y2, s) = s eq "" ? "" : tilted((x1 + x2) / 2.0, (y1 + y2) / 2.0, atan(real(y2 - y1) / (x2 - x1)), s)
arrow(x1, y1, x2, y2, style, s) = along(x1, y1, x2, y2, s) \
    .segment(x1, y1, x2, y2, sprintf("filled size 9,22 fixed front lt %d lw 1.5", style))
lost(x1, y1, x2, y2, s) = along(x1, y1, x2, y2, s).line(x1, y1, x2, y2, red).cross(x2, y2)

# Sequence diagrams: a lane is a node's timeline, which runs downward, and send() is a message that leaves at height y.
lane(x, s) = bold(x, 18, s).segment(x, 32, x, bottom - 6, "filled size 8,22 fixed back lc rgb '#aab2bb' lw 1.5")
send(x1, x2, y, s) = arrow(x1, y, x2, y + 10, blue, s)
# A delayed message lingers midway from y1 to y2. One that passes it in the meantime has its label beside the sender.
delayed(x1, x2, y1, y2, s) = along(x1, y1, (x1 + x2) / 2, y1 + 5, s).line(x1, y1, (x1 + x2) / 2, y1 + 5, yellow) \
    .line((x1 + x2) / 2, y1 + 5, (x1 + x2) / 2, y2 + 5, yellow).note((x1 + x2) / 2, y1 + 28, 62, yellow, "delayed") \
    .arrow((x1 + x2) / 2, y2 + 5, x2, y2 + 10, yellow, s)
passing(x1, x2, y, s) = send(x1, x2, y, "").along(x1, y, (x1 + x2) / 2, y + 5, s)
