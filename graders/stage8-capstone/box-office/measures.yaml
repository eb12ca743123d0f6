measures:
  - title: seats left unsold on opening night, out of 512 (within 5% is a tie)
    test: Incidents.OpeningNight
    logged: unsold_seats
    heading: Opening night
  - title: users who gave up on opening night (within 5% is a tie)
    test: Incidents.OpeningNight
    logged: users_who_gave_up
    heading: Opening night
  - title: 99th percentile of latency on opening night, in ms (within 20% is a tie)
    test: Incidents.OpeningNight
    logged: p99_ms
    heading: Opening night
