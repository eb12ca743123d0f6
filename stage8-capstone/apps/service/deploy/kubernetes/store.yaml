# Each pod runs a store replica and a store client, both of which keep their records on the pod's volume.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  serviceName: store
  replicas: 3  # the members are fixed, so do not scale this
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  minReadySeconds: 40  # see tiers.yaml; this also lets a replica catch up
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      securityContext:
        fsGroup: 65532  # lets the image's user write to the volume, even to files that root has created
        fsGroupChangePolicy: OnRootMismatch  # if every start touched its files, a node would take them for copies
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: store}}}
      containers:
        - name: server
          image: octet-service
          command: [kv_node, --id, $(INDEX), --data, /data/server, --control, "7702"]
          args: &cluster [
            --certificates, /certificates, --watchdog, "6",
            --nodes, "1=store-1.store:7700", "2=store-2.store:7700", "3=store-3.store:7700",
            --clients, "101=store-1.store:7701", "102=store-2.store:7701", "103=store-3.store:7701"]
          env: &index
            - {name: INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
          volumeMounts: &mounts
            - {name: data, mountPath: /data}
            - {name: certificates, mountPath: /certificates, readOnly: true}
          readinessProbe: {tcpSocket: {port: 7700}}
        - name: client
          image: octet-service
          command: [kv_gateway, --id, 10$(INDEX), --data, /data/client, --control, "7703", --serve, "*:7400", --open]
          args: *cluster
          env: *index
          volumeMounts: *mounts
          readinessProbe: {tcpSocket: {port: 7400}}
      volumes: [{name: certificates, secret: {secretName: certificates}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# Keeps a majority running during maintenance.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: store}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: store}}}
