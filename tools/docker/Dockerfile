# A Debian image in which you can work on the course. The script `run` beside this file gets it and starts it.
FROM debian:12 AS libraries
COPY tools/packages/build.txt /packages/
RUN apt-get update \
 && xargs -a /packages/build.txt apt-get install -y --no-install-recommends ca-certificates \
 && rm -rf /var/lib/apt/lists/*

FROM libraries AS toolchain
COPY --from=docker.io/mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY tools/install-toolchain /packages/
RUN /packages/install-toolchain

FROM libraries AS tools
COPY --from=toolchain /opt/octet /opt/octet
COPY --from=toolchain /usr/share/gdb/auto-load/opt /usr/share/gdb/auto-load/opt
ENV PATH=/opt/octet/bin:$PATH
COPY tools/packages/main-path.txt /packages/
RUN apt-get update \
 && xargs -a /packages/main-path.txt apt-get install -y --no-install-recommends \
    iputils-ping less nano openssh-client socat sudo \
 && rm -rf /var/lib/apt/lists/*

# Docker Desktop sometimes reports a mounted tree as root's, which git would refuse to work in.
RUN git config --system safe.directory '*'
WORKDIR /octet

# The same precompiled files as in our Debian package. Nothing else of the tree gets into the image.
FROM tools AS precompiled
COPY . /tmp/octet-source
WORKDIR /tmp/octet-source
RUN tools/package/precompile /opt/octet/lib/octet/precompiled && cat tools/package/copyright LICENSE >/tmp/copyright

FROM tools
COPY --from=precompiled /opt/octet/lib /opt/octet/lib
COPY --from=precompiled /tmp/copyright /usr/share/doc/octet/
