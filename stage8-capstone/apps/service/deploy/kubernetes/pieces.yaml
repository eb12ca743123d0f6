apiVersion: v1
kind: ConfigMap
metadata: {name: pieces}
data:
  # The sidecars run inside their servers' containers, which find them through these variables.
  OCTET_MEMBERSHIP: octet_membership
  OCTET_AUDIENCE: octet_audience
  # Keeps other websites away from a forwarded port. If you add an Ingress, append its host name.
  OCTET_ALLOWED_HOSTS: .octet,.svc,.cluster.local
---
# Every server sends its log to both collectors.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: collector}
spec:
  serviceName: collector
  replicas: 2
  podManagementPolicy: Parallel
  minReadySeconds: 40
  selector: {matchLabels: {app: collector}}
  template:
    metadata: {labels: {app: collector}}
    spec:
      containers:
        - name: collector
          image: octet-service
          command: [octet_collector, --listen, "*:7800", --data, /data]
          envFrom: [{secretRef: {name: secret}}]
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {tcpSocket: {port: 7800}}
      volumes: [{name: data, emptyDir: {}}]
