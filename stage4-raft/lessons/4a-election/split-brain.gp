eval canvas(235)
eval bold(205, 18, "network partition").line(205, 32, 205, 226, red)
eval box(64, 80, 112, 60, green, "server 21|still the leader").lost(120, 80, 205, 80, "heartbeat")
eval box(290, 80, 112, 60, green, "server 4|hears nothing,|takes over").line(346, 80, 370, 80, plain)
eval box(402, 80, 64, 60, gray, "server 9|follower")
eval arrow(64, 110, 64, 178, plain, "").left(72, 144, "sells cabin 12").note(64, 200, 112, plain, "Ines,|in the port")
eval arrow(290, 110, 290, 178, plain, "").left(298, 144, "sells cabin 12").note(290, 200, 112, plain, "Omar,|on the web")
plot NaN
