# The service of ./lab up 8, with a container and an address for each server. lessons/many-machines.md has the commands.
# The servers find each other by the names of their containers. Only this machine reaches the three published ports.

x-server: &server
  image: octet-service
  init: true
  depends_on: {certificates: {condition: service_completed_successfully}}
  environment:
    OCTET_SECRET: "${OCTET_SECRET:?set it to a long random text}"
    OCTET_DASHBOARD: dashboard:8081
    OCTET_COLLECTOR: octet_collector
    OCTET_CLOCK: octet_clock
    OCTET_MEMBERSHIP: octet_membership
    OCTET_BOOKS: octet_books
    OCTET_AUDIENCE: octet_audience

# The outer balancers use --next only while the membership lists no frontend.
x-outer-balancer: &outer-balancer
  <<: *server
  entrypoint: >-
    octet_service proxy --open --seeds balancer-1:18100 balancer-1b:18102
    --next frontend-1:18011 frontend-2:18012 frontend-3:18013
x-inner-balancer: &inner-balancer
  <<: *server
  entrypoint: octet_service proxy --open --listen '*:18020' --next gateway-1:18021 gateway-2:18022
x-frontend: &frontend
  <<: *server
  entrypoint: >-
    octet_service frontend --open --dashboard-url http://127.0.0.1:8081 --next balancer-2:18020 balancer-2b:18020
    --seeds balancer-1:18100 balancer-1b:18102 --collectors collector-1:18095 collector-2:18096 --clock-skew 800
x-collector: &collector {<<: *server, entrypoint: octet_collector --data /data}
x-cache: &cache {<<: *server, entrypoint: kv_server --open}
x-gateway: &gateway
  <<: *server
  entrypoint: >-
    octet_service gateway --open --certificates /certificates --collectors collector-1:18095 collector-2:18096
    --gateways 201=gateway-1:18025 202=gateway-2:18026
    --servers 211=server-1:18035 212=server-2:18036 213=server-3:18037 214=server-4:18038
  volumes: ["certificates:/certificates:ro"]
x-application: &application
  <<: *server
  entrypoint: >-
    octet_service server --open --certificates /certificates --service-time 50 --payments provider-1:18001
    --collectors collector-1:18095 collector-2:18096 --clock-skew=-1200
    --next store-client-1:18041 store-client-2:18042 store-client-3:18043
    --gateways 201=gateway-1:18025 202=gateway-2:18026
    --servers 211=server-1:18035 212=server-2:18036 213=server-3:18037 214=server-4:18038
  volumes: ["certificates:/certificates:ro"]
x-store-client: &store-client
  <<: *server
  entrypoint: >-
    kv_gateway --open --data /data --certificates /certificates --control 18070
    --nodes 1=database-1:18051 2=database-2:18052 3=database-3:18053
    --clients 101=store-client-1:18061 102=store-client-2:18062 103=store-client-3:18063
x-database: &database
  <<: *server
  entrypoint: >-
    kv_node --data /data --certificates /certificates --control 18070
    --nodes 1=database-1:18051 2=database-2:18052 3=database-3:18053
    --clients 101=store-client-1:18061 102=store-client-2:18062 103=store-client-3:18063

x-check: &check {interval: 5s, timeout: 2s, retries: 3}

services:
  # Runs to completion first, generating the certificates that nodes require from their peers.
  certificates:
    build: {context: ../../../.., dockerfile: stage8-capstone/apps/service/deploy/Dockerfile, args: {SERVICE: "${SERVICE:-starter}"}}
    image: octet-service
    entrypoint: octet_certificates /certificates 1 2 3 101 102 103 201 202 211 212 213 214
    volumes: ["certificates:/certificates"]

  dashboard:
    <<: *server
    entrypoint: octet_service dashboard --open --listen '*:8081'
    ports: ["127.0.0.1:8081:8081"]
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:8081/state}

  balancer-1:
    <<: *outer-balancer
    command: --name balancer-1 --listen '*:8080' --control '*:18100' --gossip balancer-1:18100
    ports: ["127.0.0.1:8080:8080"]
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18100/metrics}
  balancer-1b:
    <<: *outer-balancer
    command: --name balancer-1b --listen '*:8082' --control '*:18102' --gossip balancer-1b:18102
    ports: ["127.0.0.1:8082:8082"]
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18102/metrics}
  frontend-1:
    <<: *frontend
    command: --name frontend-1 --listen '*:18011' --control '*:18111' --gossip frontend-1:18111
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18011/health}
  frontend-2:
    <<: *frontend
    command: --name frontend-2 --listen '*:18012' --control '*:18112' --gossip frontend-2:18112
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18012/health}
  frontend-3:
    <<: *frontend
    command: --name frontend-3 --listen '*:18013' --control '*:18113' --gossip frontend-3:18113
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18013/health}
  cache-1:
    <<: *cache
    command: --listen '*:18091'
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18091'}
  cache-2:
    <<: *cache
    command: --listen '*:18092'
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18092'}

  balancer-2:
    <<: *inner-balancer
    command: --name balancer-2 --control '*:18120'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18120/metrics}
  balancer-2b:
    <<: *inner-balancer
    command: --name balancer-2b --control '*:18119'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18119/metrics}
  gateway-1:
    <<: *gateway
    command: --name gateway-1 --id 201 --listen '*:18021' --control '*:18121'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18021/health}
  gateway-2:
    <<: *gateway
    command: --name gateway-2 --id 202 --listen '*:18022' --control '*:18122'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18022/health}
  server-1:
    <<: *application
    command: --name server-1 --id 211 --listen '*:18031' --control '*:18131'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18031/health}
  server-2:
    <<: *application
    command: --name server-2 --id 212 --listen '*:18032' --control '*:18132'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18032/health}
  server-3:
    <<: *application
    command: --name server-3 --id 213 --listen '*:18033' --control '*:18133'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18033/health}
  server-4:
    <<: *application
    command: --name server-4 --id 214 --listen '*:18034' --control '*:18134'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18034/health}
  provider-1:
    <<: *server
    entrypoint: octet_service provider --open --name provider-1 --listen '*:18001' --control '*:18101'
    healthcheck: {<<: *check, test: curl -fs 127.0.0.1:18001/health}

  collector-1:
    <<: *collector
    command: --listen '*:18095'
    volumes: ["collector-1:/data"]
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18095'}
  collector-2:
    <<: *collector
    command: --listen '*:18096'
    volumes: ["collector-2:/data"]
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18096'}

  store-client-1:
    <<: *store-client
    command: --id 101 --serve '*:18041'
    volumes: ["store-client-1:/data", "certificates:/certificates:ro"]
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18041'}
  store-client-2:
    <<: *store-client
    command: --id 102 --serve '*:18042'
    volumes: ["store-client-2:/data", "certificates:/certificates:ro"]
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18042'}
  store-client-3:
    <<: *store-client
    command: --id 103 --serve '*:18043'
    volumes: ["store-client-3:/data", "certificates:/certificates:ro"]
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18043'}
  database-1:
    <<: *database
    command: --id 1
    volumes: ["database-1:/data", "certificates:/certificates:ro"]
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18070'}
  database-2:
    <<: *database
    command: --id 2
    volumes: ["database-2:/data", "certificates:/certificates:ro"]
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18070'}
  database-3:
    <<: *database
    command: --id 3
    volumes: ["database-3:/data", "certificates:/certificates:ro"]
    healthcheck: {<<: *check, test: bash -c '</dev/tcp/127.0.0.1/18070'}

# Store clients also need a disk, where they count restarts so that the store can tell new calls from old ones.
volumes:
  certificates: {}
  collector-1: {}
  collector-2: {}
  store-client-1: {}
  store-client-2: {}
  store-client-3: {}
  database-1: {}
  database-2: {}
  database-3: {}
