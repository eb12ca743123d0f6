# A Debian image in which you can work on the course. The script `run` beside this file builds and starts it.
FROM debian:12 AS tools
COPY tools/packages/build.txt /packages/
RUN apt-get update \
 && xargs -a /packages/build.txt apt-get install -y --no-install-recommends ca-certificates \
 && rm -rf /var/lib/apt/lists/*
COPY --from=docker.io/mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY tools/install-toolchain /packages/
RUN /packages/install-toolchain && micromamba clean --all --yes
ENV PATH=/opt/octet/bin:$PATH
COPY tools/packages/main-path.txt /packages/
RUN apt-get update \
 && xargs -a /packages/main-path.txt apt-get install -y --no-install-recommends \
    iputils-ping less nano openssh-client socat \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /octet

# The same precompiled files as in our Debian package. Nothing else of the tree gets into the image.
FROM tools AS precompiled
COPY . /tmp/octet-source
RUN /tmp/octet-source/tools/package/precompile /opt/octet/lib/octet/precompiled

FROM tools
COPY --from=precompiled /opt/octet/lib /opt/octet/lib

# With the same IDs as on the host, this user owns the mounted tree, and the host's user owns whatever it writes.
ARG USER_ID=1000
ARG GROUP_ID=1000
RUN groupadd --non-unique --gid "$GROUP_ID" student \
 && useradd --non-unique --no-log-init --uid "$USER_ID" --gid "$GROUP_ID" --create-home --shell /bin/bash student
