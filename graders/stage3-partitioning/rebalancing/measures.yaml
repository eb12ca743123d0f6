measures:
  - title: bytes to move some slots
    test: Shards.TrafficIsBounded
    count: bytes
    per: run
    heading: Your decisions
