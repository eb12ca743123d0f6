eval titled(252, "The proxy asks for a host, and reports when it is done")
eval lane(76, "your balancer").lane(240, "proxy").lane(384, "host B")
eval send(240, 76, 54, "set_hosts(A, B, C)").send(240, 76, 92, "pick()").send(76, 240, 124, "host B")
eval arrow(240, 146, 384, 156, plain, "request").arrow(384, 186, 240, 196, plain, "response")
eval note(76, 170, 140, yellow, "one more request|in progress at host B").send(240, 76, 212, "finished(B)")
plot NaN
