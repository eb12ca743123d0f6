# A Debian image that can grade every stage. Mount the tree at /octet; ./lab installs any other packages on demand.
FROM debian:12
COPY tools/packages/build.txt /packages/
RUN apt-get update \
 && xargs -a /packages/build.txt apt-get install -y --no-install-recommends ca-certificates \
 && rm -rf /var/lib/apt/lists/*
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY tools/install-toolchain /packages/
RUN /packages/install-toolchain && micromamba clean --all --yes
# Tools used in the lessons and guides.
RUN apt-get update \
 && apt-get install -y --no-install-recommends \
    curl gdb git iproute2 iputils-ping netcat-openbsd openssh-client redis-tools \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /octet
