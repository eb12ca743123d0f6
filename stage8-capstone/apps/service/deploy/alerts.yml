# The rules of service/observing/alerts.h, for Prometheus.
groups:
  - name: service
    rules:
      # The balancers report no errors while both are down or have no upstreams, so count() merges three conditions.
      - alert: ClientsSeeErrors
        expr: |
          count(
            rate(octet_client_errors_total{job="balancer-1"}[5s])
              / rate(octet_client_requests_total{job="balancer-1"}[5s]) > 0.05
            or sum(up{job="balancer-1"}) == 0
            or sum(octet_upstream_usable{job="balancer-1"}) == 0
          )
        for: 10s

      - alert: ClientsWait
        expr: histogram_quantile(0.99, sum by (le) (rate(octet_upstream_seconds_bucket{job="balancer-1"}[5s]))) > 0.15
        for: 10s

      - alert: ServerIsDown
        expr: octet_server_up == 0
        for: 10s
