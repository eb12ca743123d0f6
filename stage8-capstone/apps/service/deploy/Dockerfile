# Image with all of the service's programs, used by compose.yaml and kubernetes/.
ARG SERVICE=starter

FROM debian:12 AS starter
# The same layers as in tools/docker/Dockerfile, so a machine stores them once.
COPY tools/packages/build.txt /packages/
RUN apt-get update \
 && xargs -a /packages/build.txt apt-get install -y --no-install-recommends ca-certificates \
 && rm -rf /var/lib/apt/lists/*
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY tools/install-toolchain /packages/
RUN /packages/install-toolchain && micromamba clean --all --yes
COPY stage8-capstone/apps/service/packages.txt /packages/
RUN apt-get update \
 && xargs -a /packages/packages.txt apt-get install -y --no-install-recommends \
 && rm -rf /var/lib/apt/lists/*

WORKDIR /octet
COPY . .
ARG SERVICE
RUN cmake --preset dev \
 && cmake --build build/dev --parallel "$(tools/build-jobs)" --target octet_certificates \
    "demo_8_service_$SERVICE" "demo_1_kv_server_$SERVICE" "demo_4_kv_node_$SERVICE" "demo_4_kv_gateway_$SERVICE" \
 && cp "build/dev/stage8-capstone/demo_8_service_$SERVICE" /usr/local/bin/octet_service \
 && cp "build/dev/stage1-sockets/demo_1_kv_server_$SERVICE" /usr/local/bin/kv_server \
 && cp "build/dev/stage4-raft/demo_4_kv_node_$SERVICE" /usr/local/bin/kv_node \
 && cp "build/dev/stage4-raft/demo_4_kv_gateway_$SERVICE" /usr/local/bin/kv_gateway \
 && cp build/dev/runtime/tls/octet_certificates /usr/local/bin/ \
 && for piece in collector membership books audience; do \
      cmake --build build/dev --parallel "$(tools/build-jobs)" --target "piece_${piece}_$SERVICE" \
      && cp "build/dev/stage8-capstone/piece_${piece}_$SERVICE" "/usr/local/bin/octet_$piece" \
      || echo "the image has no octet_$piece, so the service will run without it"; \
    done \
 && rm -r build

# With our solutions, the dashboard has to say that no stage is the student's.
FROM starter AS reference
ENV OCTET_BORROWED=1,2,3,4,5,6,7,8

FROM $SERVICE
