# The nodes of part 8k keep nothing on disk, but need stable names. The members are fixed, so do not scale these.
# tiers.yaml explains preStop and minReadySeconds.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: gateway}
spec:
  serviceName: gateway
  replicas: 2
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  minReadySeconds: 40
  selector: {matchLabels: {app: gateway}}
  template:
    metadata: {labels: {app: gateway}}
    spec:
      containers:
        - name: gateway
          image: octet-service
          command: [octet_service, gateway, --name, gateway-$(INDEX), --id, 20$(INDEX), --listen, "*:8080", --open]
          args: [
            --certificates, /certificates,
            --collectors, "collector-0.collector:7800", "collector-1.collector:7800",
            --gateways, "201=gateway-1.gateway:7700", "202=gateway-2.gateway:7700",
            --servers, "211=server-1.server:7700", "212=server-2.server:7700", "213=server-3.server:7700", "214=server-4.server:7700"]
          env: [{name: INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}]
          envFrom: [{configMapRef: {name: pieces}}, {secretRef: {name: secret}}]
          volumeMounts: [{name: certificates, mountPath: /certificates, readOnly: true}]
          lifecycle: {preStop: {sleep: {seconds: 5}}}
          readinessProbe: {httpGet: {path: /health, port: 8080}}
      volumes: [{name: certificates, secret: {secretName: certificates}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: server}
spec:
  serviceName: server
  replicas: 4
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  minReadySeconds: 40
  selector: {matchLabels: {app: server}}
  template:
    metadata: {labels: {app: server}}
    spec:
      containers:
        - name: server
          image: octet-service
          command: [octet_service, server, --name, server-$(INDEX), --id, 21$(INDEX), --listen, "*:8080", --open]
          args: [
            --certificates, /certificates, --service-time, "50", --payments, "provider:8080",
            --next, "store-1.store:7400", "store-2.store:7400", "store-3.store:7400",
            --collectors, "collector-0.collector:7800", "collector-1.collector:7800",
            --gateways, "201=gateway-1.gateway:7700", "202=gateway-2.gateway:7700",
            --servers, "211=server-1.server:7700", "212=server-2.server:7700", "213=server-3.server:7700", "214=server-4.server:7700"]
          env: [{name: INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}]
          envFrom: [{configMapRef: {name: pieces}}, {secretRef: {name: secret}}]
          volumeMounts: [{name: certificates, mountPath: /certificates, readOnly: true}]
          lifecycle: {preStop: {sleep: {seconds: 5}}}
          readinessProbe: {httpGet: {path: /health, port: 8080}}
      volumes: [{name: certificates, secret: {secretName: certificates}}]
