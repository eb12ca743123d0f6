# Image with the service's programs and their libraries, but none of your files. compose.yaml and kubernetes/ use it.
ARG SERVICE=starter

FROM debian:12 AS build
# The same layers as in tools/docker/Dockerfile, so a machine stores them once.
COPY tools/packages/build.txt /packages/
RUN apt-get update \
 && xargs -a /packages/build.txt apt-get install -y --no-install-recommends ca-certificates \
 && rm -rf /var/lib/apt/lists/*
COPY --from=docker.io/mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY tools/install-toolchain /packages/
RUN /packages/install-toolchain
ENV PATH=/opt/octet/bin:$PATH
COPY stage8-capstone/apps/service/packages.txt /packages/
RUN apt-get update \
 && xargs -a /packages/packages.txt apt-get install -y --no-install-recommends \
 && rm -rf /var/lib/apt/lists/*

WORKDIR /octet
COPY . .
ARG SERVICE
RUN cmake --preset dev && stage8-capstone/apps/service/deploy/collect-programs "$SERVICE" /collected

FROM debian:12-slim AS starter
COPY --from=build /collected /usr/local
# Our libstdc++ has to win over Debian's older one, whose folder would otherwise come first on ARM.
RUN echo /usr/local/lib >/etc/ld.so.conf.d/00-octet.conf \
 && ldconfig \
 && install -d -o 65532 -g 65532 /data /certificates
USER 65532:65532

# With our solutions, the dashboard has to say that no stage is the student's.
FROM starter AS reference
ENV OCTET_BORROWED=1,2,3,4,5,6,7,8

FROM $SERVICE
