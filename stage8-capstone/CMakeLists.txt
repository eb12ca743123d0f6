add_part(8a balancing "Balancing" POINTS 14 HOURS 3 MAIN_PATH OPTIMIZED USES 3a
  SUITES RoundRobin Weighted LeastConnections TwoChoices BoundedHash SAFETY 1)
add_part(8b health "Health" POINTS 10 HOURS 3 MAIN_PATH OPTIMIZED SUITES Health Breaker SAFETY 1 2 3 4 5 6 7)
add_part(8c retries "Retries and deadlines" POINTS 10 HOURS 2 RECOMMENDED OPTIMIZED SUITES Retries Deadlines
  SAFETY 1 4 5 COST 2)
add_part(8d proxy "Proxy" POINTS 14 HOURS 34 NEEDS 8a 8b 8c USES 1a 8a 8b 8c 8i SUITES Proxy
  SAFETY 3 5 11 Proxy.EachClientGetsItsOwnResponse Proxy.ATruncatedResponseIsNoticed Proxy.ExtraBytesReachNobody
         Proxy.AStartedResponseIsNotRetried
  COST 2 4)
add_part(8e sessions "Sessions" POINTS 2 HOURS 2 CHALLENGE SUITES Sticky SAFETY 1 2 3)
add_part(8f caching "Caching and rate limits" POINTS 10 HOURS 4 RECOMMENDED OPTIMIZED SUITES Cache RateLimit
  SAFETY 3 4 COST 5)
add_part(8g database "Database tier" POINTS 10 HOURS 3 CHALLENGE SUITES Router Monitor Pooler SAFETY 2 3 4 5 7)
add_part(8h scaling "Service discovery and autoscaling" POINTS 5 HOURS 2 CHALLENGE SUITES Resolver Autoscaler
  SAFETY 1 3)
add_part(8i observing "Observability" POINTS 5 HOURS 2 CHALLENGE NEEDS 8d EXTENDS 8d SUITES Histogram Tracing
  SAFETY 1 3 4)
add_part(8j overload "Overload" POINTS 12 HOURS 3 MAIN_PATH OPTIMIZED SUITES Admission SAFETY 1)
add_part(8k box-office "The box office" POINTS 30 HOURS 16 MAIN_PATH HEADLINE OPTIMIZED NEEDS 8j USES 8a 8b 8c 8f 8j
  RUNS 4d SUITES Purchases Incidents SAFETY 1 2 3 4 5)
if(HttpParser_FOUND)
  add_stage(NUMBER 8 NAME capstone SOCKETS LIBRARIES octet_codec octet_http)
else()  # only the parts whose tests ask for it fail to build
  add_stage(NUMBER 8 NAME capstone SOCKETS LIBRARIES octet_codec octet_net)
endif()

add_app(service USES 8a 8b 8j 8k)  # and whichever electives are written
add_app(postgres USES 8a 8b 8g 8j 8k)

offer_demo(8a "up 8" SECTION "Steer around a slow server")
offer_demo(8b "up 8" SECTION "Eject a server that hangs")
offer_demo(8d "run 8 balancer" SECTION "Build it")
offer_demo(8j "up 8" SECTION "Survive a spike and an outage" NEEDS 4d 8k)
offer_demo(8k "up 8" SECTION "Run it for real" NEEDS 4d)

add_folders(reference/tests)
