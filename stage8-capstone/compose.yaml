# The service of ./lab up 8, with a container for each server. Type these commands in this folder:
#
#   docker compose up -d --build       the first time, this compiles for some minutes
#   docker compose ps                  shows which servers are healthy
#   docker compose kill backend-2      start it again with: docker compose up -d
#   docker compose down                also deletes the notes
#
# Open http://127.0.0.1:8080 for the notes, and http://127.0.0.1:8081 for the dashboard. This command runs your solution
# of stage 8 instead of ours:
#
#   SERVICE=starter docker compose up -d --build

x-server: &server
  image: octet-service
  network_mode: service:network
  depends_on: [network]

x-balancer: &balancer {<<: *server, entrypoint: octet_service proxy}
x-frontend: &frontend
  <<: *server
  entrypoint: octet_service frontend --next 18020
  environment: {OCTET_SECRET: "${SECRET:-only for this machine}"}
x-cache: &cache {<<: *server, entrypoint: kv_server}
x-backend: &backend {<<: *server, entrypoint: octet_service backend}
x-gateway: &gateway
  <<: *server
  entrypoint: kv_gateway --data /data --nodes 1=18051 2=18052 3=18053 --clients 101=18061 102=18062 103=18063
x-database: &database
  <<: *server
  entrypoint: kv_node --data /data --nodes 1=18051 2=18052 3=18053 --clients 101=18061 102=18062 103=18063

x-check: &check {interval: 5s, timeout: 2s, retries: 3}

services:
  # All servers share the network of this container, and listen only on its 127.0.0.1. So it lets your browser in.
  network:
    build: {context: .., dockerfile: stage8-capstone/Dockerfile, args: {SERVICE: "${SERVICE:-reference}"}}
    image: octet-service
    init: true
    command: sh -c "socat TCP-LISTEN:80,fork TCP:127.0.0.1:8080 & socat TCP-LISTEN:81,fork TCP:127.0.0.1:8081"
    ports: ["127.0.0.1:8080:80", "127.0.0.1:8081:81"]

  dashboard:
    <<: *server
    entrypoint: octet_service dashboard
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:8081/state}

  balancer-1:
    <<: *balancer
    command: >-
      --name balancer-1 --port 8080 --control 18100 --upstreams '{"algorithm": "least-connections", "upstreams": [
      {"port": 18011, "weight": 1}, {"port": 18012, "weight": 1}, {"port": 18013, "weight": 1}]}'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18100/metrics}
  frontend-1:
    <<: *frontend
    command: --name frontend-1 --port 18011 --control 18111
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18011/health}
  frontend-2:
    <<: *frontend
    command: --name frontend-2 --port 18012 --control 18112
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18012/health}
  frontend-3:
    <<: *frontend
    command: --name frontend-3 --port 18013 --control 18113
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18013/health}
  cache-1:
    <<: *cache
    command: --port 18091
    healthcheck: {<<: *check, test: socat -u OPEN:/dev/null TCP:127.0.0.1:18091}
  cache-2:
    <<: *cache
    command: --port 18092
    healthcheck: {<<: *check, test: socat -u OPEN:/dev/null TCP:127.0.0.1:18092}

  balancer-2:
    <<: *balancer
    command: >-
      --name balancer-2 --port 18020 --control 18120 --upstreams '{"algorithm": "least-connections", "upstreams": [
      {"port": 18031, "weight": 1}, {"port": 18032, "weight": 1}, {"port": 18033, "weight": 1}]}'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18120/metrics}
  backend-1:
    <<: *backend
    command: --name backend-1 --port 18031 --control 18131 --next 18041 --next 18042 --next 18043
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18031/health}
  backend-2:
    <<: *backend
    command: --name backend-2 --port 18032 --control 18132 --next 18042 --next 18043 --next 18041
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18032/health}
  backend-3:
    <<: *backend
    command: --name backend-3 --port 18033 --control 18133 --next 18043 --next 18041 --next 18042
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18033/health}

  gateway-1:
    <<: *gateway
    command: --id 101 --control 18081 --serve 18041
    healthcheck: {<<: *check, test: socat -u OPEN:/dev/null TCP:127.0.0.1:18041}
  gateway-2:
    <<: *gateway
    command: --id 102 --control 18082 --serve 18042
    healthcheck: {<<: *check, test: socat -u OPEN:/dev/null TCP:127.0.0.1:18042}
  gateway-3:
    <<: *gateway
    command: --id 103 --control 18083 --serve 18043
    healthcheck: {<<: *check, test: socat -u OPEN:/dev/null TCP:127.0.0.1:18043}
  database-1:
    <<: *database
    command: --id 1 --control 18071
    healthcheck: {<<: *check, test: socat -u OPEN:/dev/null TCP:127.0.0.1:18071}
  database-2:
    <<: *database
    command: --id 2 --control 18072
    healthcheck: {<<: *check, test: socat -u OPEN:/dev/null TCP:127.0.0.1:18072}
  database-3:
    <<: *database
    command: --id 3 --control 18073
    healthcheck: {<<: *check, test: socat -u OPEN:/dev/null TCP:127.0.0.1:18073}
