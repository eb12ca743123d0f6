# A Debian with all packages that the stages need. The tree is mounted and not copied.
FROM debian:12
RUN --mount=target=/tree apt-get update \
 && find /tree/tools/packages /tree/stage* -path '*/packages*.txt' -exec sort -u {} + \
  | xargs apt-get install -y --no-install-recommends ca-certificates curl gdb iproute2 iputils-ping netcat-openbsd \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /octet
