# The web servers, in the order in which a request passes them. The outer balancers need stable names because
# they are the seeds of the gossip. They use --next only while the membership lists no frontend.
#
# Kubernetes removes a pod from its Service at the same time as it begins to stop the pod. With preStop, a server keeps
# accepting requests until its clients have noticed. It then gets SIGTERM, and finishes the requests in progress.
#
# A replaced pod has a new address, but the cluster's DNS may go on returning the old one for 30 seconds. With
# minReadySeconds, a rolling update waits for longer than that before it stops the next pod.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: balancer-1}
spec:
  serviceName: seeds
  replicas: 2
  podManagementPolicy: Parallel
  minReadySeconds: 40
  selector: {matchLabels: {app: balancer-1}}
  template:
    metadata: {labels: {app: balancer-1}}
    spec:
      containers:
        - name: proxy
          image: octet-service
          command: [octet_service, proxy, --name, $(POD), --listen, "*:8080", --open]
          args: [
            --gossip, "$(POD).seeds:7946", --seeds, "balancer-1-0.seeds:7946", "balancer-1-1.seeds:7946",
            --next, "frontend:8080"]
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          envFrom: [{configMapRef: {name: pieces}}, {secretRef: {name: secret}}]
          lifecycle: {preStop: {sleep: {seconds: 5}}}
          readinessProbe: {tcpSocket: {port: 8080}}
          livenessProbe: {tcpSocket: {port: 8080}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: frontend}
spec:
  replicas: 3
  minReadySeconds: 40
  selector: {matchLabels: {app: frontend}}
  template:
    metadata: {labels: {app: frontend}}
    spec:
      containers:
        - name: frontend
          image: octet-service
          command: [octet_service, frontend, --name, $(POD), --listen, "*:8080", --open]
          args: [
            --gossip, "$(IP):7946", --seeds, "balancer-1-0.seeds:7946", "balancer-1-1.seeds:7946",
            --collectors, "collector-0.collector:7800", "collector-1.collector:7800",
            --next, "balancer-2:8080", --payments, "provider:8080"]
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          envFrom: [{configMapRef: {name: pieces}}, {secretRef: {name: secret}}]
          lifecycle: {preStop: {sleep: {seconds: 5}}}
          readinessProbe: {httpGet: {path: /health, port: 8080}}
          livenessProbe: {httpGet: {path: /health, port: 8080}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: balancer-2}
spec:
  replicas: 2
  selector: {matchLabels: {app: balancer-2}}
  template:
    metadata: {labels: {app: balancer-2}}
    spec:
      containers:
        - name: proxy
          image: octet-service
          command: [octet_service, proxy, --name, $(POD), --listen, "*:8080", --open]
          args: [--next, "gateway:8080"]
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          lifecycle: {preStop: {sleep: {seconds: 5}}}
          readinessProbe: {tcpSocket: {port: 8080}}
          livenessProbe: {tcpSocket: {port: 8080}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: provider}
spec:
  replicas: 1
  strategy: {type: Recreate}  # only one provider may write the ledger
  selector: {matchLabels: {app: provider}}
  template:
    metadata: {labels: {app: provider}}
    spec:
      securityContext: {fsGroup: 65532}  # see store.yaml
      containers:
        - name: provider
          image: octet-service
          command: [octet_service, provider, --name, $(POD), --listen, "*:8080", --open]
          args: [--ledger, /data/ledger]
          volumeMounts: [{name: data, mountPath: /data}]
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          lifecycle: {preStop: {sleep: {seconds: 5}}}
          readinessProbe: {httpGet: {path: /health, port: 8080}}
          livenessProbe: {httpGet: {path: /health, port: 8080}}
      volumes: [{name: data, persistentVolumeClaim: {claimName: ledger}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ledger}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
