drills:
  - mutant: 302_failures_add_up
    test: Health.ConsecutiveFailures
    rule: 8b.1
    report: >-
      Our hosts drop an occasional health check, but never several in a row. Nevertheless, each of them gets ejected
      sooner or later.
    explanation: >-
      A passed check didn't reset the count of failed checks, so isolated failures added up until they reached the
      threshold.

  - mutant: 321_back_with_its_failures
    test: Health.ConsecutiveFailures
    rule: 8b.1
    report: >-
      A host was ejected for failing requests, and we repaired it. It now returns to the pool only to be ejected again,
      without failing anything.
    explanation: >-
      The count of failed requests wasn't reset when the host recovered. Since an ejected host gets no requests that
      could clear the count, the very next check found it still at the threshold.

  - mutant: 315_client_error_leaks_a_trial
    test: Breaker.AClientErrorFreesATrial
    rule: 8b.6
    report: >-
      A backend recovered an hour ago, but its circuit breaker still rejects everything. The last responses that it let
      through were 404s.
    explanation: >-
      A trial that ended in a client error counted as neither a success nor a failure, but it kept its slot. Once all
      slots had leaked, the breaker remained half-open forever.

  - mutant: 316_any_trial_counts
    test: Breaker.HalfOpen
    rule: 8b.7
    report: >-
      A breaker opened again even though all of its latest trial requests succeeded. During the outage, some requests
      had been hanging for a long time.
    explanation: >-
      Tickets recorded the breaker's state instead of a generation number, so a slow trial from one half-open period was
      counted in the next. This is an instance of the ABA problem.
