# Three hosts as containers: octet1 ... octet3, with the addresses 10.77.0.1 ... 10.77.0.3.
#
#   docker compose up -d --build
#   docker compose exec octet1 ping 10.77.0.2
#   docker compose exec octet1 tc qdisc add dev eth0 root netem delay 50ms
#   docker network disconnect octet_lan octet2       cut off octet2
#   docker network connect --ip 10.77.0.2 octet_lan octet2    and heal, which can take a minute
#   docker compose down

x-host: &host
  build:
    context: .
    dockerfile: tools/docker/Dockerfile
    target: tools
  command: sleep infinity
  init: true
  cap_add: [NET_ADMIN]
  volumes:
    - .:/octet

services:
  octet1:
    <<: *host
    container_name: octet1
    networks: {lan: {ipv4_address: 10.77.0.1}}
  octet2:
    <<: *host
    container_name: octet2
    networks: {lan: {ipv4_address: 10.77.0.2}}
  octet3:
    <<: *host
    container_name: octet3
    networks: {lan: {ipv4_address: 10.77.0.3}}

networks:
  lan:
    name: octet_lan
    ipam:
      config:
        - subnet: 10.77.0.0/24
          gateway: 10.77.0.254
