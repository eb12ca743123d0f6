# The service of ./lab up 8, with a container and an address for each server. lessons/many-machines.md has the commands.
# A container needs only its server's name, for which ../fleet/topology.cc has the program, the ports and the peers. The
# servers find each other by these names. Only this machine reaches the three published ports.

x-certificates: &certificates "certificates:/certificates:ro"

x-server: &server
  image: octet-service
  init: true
  depends_on: {certificates: {condition: service_completed_successfully}}
  entrypoint: with-caches octet_service start --data /data --certificates /certificates
  volumes: [*certificates]
  environment:
    OCTET_SECRET: &secret "${OCTET_SECRET:-}"
    OCTET_ALLOWED_HOSTS: "${OCTET_ALLOWED_HOSTS:-localhost}"  # keeps other websites away from the published ports
    OCTET_DASHBOARD: dashboard:8081
    OCTET_DASHBOARD_URL: http://127.0.0.1:8081
    OCTET_COLLECTOR: octet_collector
    OCTET_KV_NODE: kv_node
    OCTET_KV_GATEWAY: kv_gateway
    OCTET_MEMBERSHIP: octet_membership
    OCTET_BOOKS: octet_books
    OCTET_AUDIENCE: octet_audience
    COMPOSE_PROFILES: "${COMPOSE_PROFILES:-}"

services:
  # Runs to completion first. It checks that OCTET_SECRET is set, and gives the volumes to the image's ordinary user.
  needs-octet-secret:
    build:
      context: ../../../..
      dockerfile: stage8-capstone/apps/service/deploy/Dockerfile
      args: {SERVICE: "${SERVICE:-starter}"}
    image: octet-service
    user: "0:0"
    network_mode: none
    entrypoint: prepare-volumes /volumes
    environment: {OCTET_SECRET: *secret}
    volumes:
      - certificates:/volumes/certificates
      - provider-1:/volumes/provider-1
      - collector-1:/volumes/collector-1
      - collector-2:/volumes/collector-2
      - store-client-1:/volumes/store-client-1
      - store-client-2:/volumes/store-client-2
      - store-client-3:/volumes/store-client-3
      - database-1:/volumes/database-1
      - database-2:/volumes/database-2
      - database-3:/volumes/database-3

  # Runs to completion next, generating the certificates that nodes require from their peers.
  certificates:
    image: octet-service
    depends_on: {needs-octet-secret: {condition: service_completed_successfully}}
    entrypoint: octet_certificates /certificates 1 2 3 101 102 103 201 202 211 212 213 214
    volumes: ["certificates:/certificates"]

  dashboard:
    <<: *server
    entrypoint: with-caches octet_service dashboard --open --listen '*:8081'
    ports: ["127.0.0.1:8081:8081"]

  # These are in the order in which a purchase passes them.
  balancer-1: {<<: *server, command: balancer-1, ports: ["127.0.0.1:8080:8080"]}
  balancer-1b: {<<: *server, command: balancer-1b, ports: ["127.0.0.1:8082:8082"]}
  frontend-1: {<<: *server, command: frontend-1}
  frontend-2: {<<: *server, command: frontend-2}
  frontend-3: {<<: *server, command: frontend-3}
  balancer-2: {<<: *server, command: balancer-2}
  balancer-2b: {<<: *server, command: balancer-2b}
  gateway-1: {<<: *server, command: gateway-1}
  gateway-2: {<<: *server, command: gateway-2}
  server-1: {<<: *server, command: server-1}
  server-2: {<<: *server, command: server-2}
  server-3: {<<: *server, command: server-3}
  server-4: {<<: *server, command: server-4}
  provider-1: {<<: *server, command: provider-1, volumes: ["provider-1:/data"]}

  # Store clients also need a disk, where they count restarts so that the store can tell new calls from old ones.
  store-client-1: {<<: *server, command: store-client-1, volumes: ["store-client-1:/data", *certificates]}
  store-client-2: {<<: *server, command: store-client-2, volumes: ["store-client-2:/data", *certificates]}
  store-client-3: {<<: *server, command: store-client-3, volumes: ["store-client-3:/data", *certificates]}
  database-1: {<<: *server, command: database-1, volumes: ["database-1:/data", *certificates]}
  database-2: {<<: *server, command: database-2, volumes: ["database-2:/data", *certificates]}
  database-3: {<<: *server, command: database-3, volumes: ["database-3:/data", *certificates]}

  collector-1: {<<: *server, command: collector-1, volumes: ["collector-1:/data", *certificates]}
  collector-2: {<<: *server, command: collector-2, volumes: ["collector-2:/data", *certificates]}

  # The shared caches run the elective 1b, so they exit at once unless COMPOSE_PROFILES=caches.
  cache-1: {<<: *server, command: cache-1}
  cache-2: {<<: *server, command: cache-2}

volumes:
  certificates: {}
  provider-1: {}
  collector-1: {}
  collector-2: {}
  store-client-1: {}
  store-client-2: {}
  store-client-3: {}
  database-1: {}
  database-2: {}
  database-3: {}
