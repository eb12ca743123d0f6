add_part(1a echo "Framing and echo" POINTS 25 HOURS 12 MAIN_PATH HEADLINE SUITES Framing Echo SAFETY 1 3)
add_part(1b kv "Key-value server" POINTS 30 HOURS 11 RECOMMENDED NEEDS 1a USES 1a
  SUITES Resp Commands KeyValue SAFETY 1 2 3 4 6 7 9)
add_part(1c chat "Chat" POINTS 25 HOURS 7 NEEDS 1a USES 1a SUITES Chat
  SAFETY 1 2 4 6 7 Chat.SlowWithinTheLimitLosesNothing Chat.ANameHasOneOwner COST 3)
add_part(1d client "Client" POINTS 15 HOURS 9 NEEDS 1a USES 1a SUITES Backoff Client
  SAFETY 3 6 Client.EachRequestGetsItsOwnReply)
add_part(1e cap "CAP" POINTS 5 HOURS 3 SUITES Cap SAFETY 1 2 3)
add_stage(NUMBER 1 NAME sockets SOCKETS)

add_app(cap USES 1a 1e)

offer_demo(1a "run 1 echo_server -- --port 7011" SECTION "An echo over a bad network")
offer_demo(1b "run 1 kv_server" SECTION "Latency")
offer_demo(1c "run 1 chat_server" SECTION "Chat")
offer_demo(1d "run 1 client -- --port 7001 --every 500 --count 6" SECTION "A crash" NEEDS 1a)
offer_demo(1e "run 1 cap" SECTION "CAP" NEEDS 1a)

add_folders(reference/tests)
