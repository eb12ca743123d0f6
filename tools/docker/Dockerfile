# A Debian that grades every stage. ./lab installs more when a command needs it. The tree is mounted and not copied.
FROM debian:12
COPY tools/packages/build.txt /packages/
RUN apt-get update \
 && xargs -a /packages/build.txt apt-get install -y --no-install-recommends \
 && rm -rf /var/lib/apt/lists/*
# The programs that the pages use.
RUN apt-get update \
 && apt-get install -y --no-install-recommends \
    ca-certificates curl gdb git iproute2 iputils-ping netcat-openbsd openssh-client redis-tools \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /octet
