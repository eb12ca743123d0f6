# The client ports are unauthenticated, so we allow connections only from pods in this namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-the-service}
spec:
  podSelector: {}
  ingress: [{from: [{podSelector: {}}]}]
---
apiVersion: v1
kind: Service
metadata: {name: balancer-1}
spec: {selector: {app: balancer-1}, ports: [{port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: balancer-2}
spec: {selector: {app: balancer-2}, ports: [{port: 8080}]}
---
# A headless service resolves to the addresses of all ready pods, among which our balancers choose.
apiVersion: v1
kind: Service
metadata: {name: frontend}
spec: {selector: {app: frontend}, clusterIP: None, ports: [{port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: gateway}
spec: {selector: {app: gateway}, clusterIP: None, ports: [{port: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: server}
spec: {selector: {app: server}, clusterIP: None}
---
apiVersion: v1
kind: Service
metadata: {name: provider}
spec: {selector: {app: provider}, ports: [{port: 8080}]}
---
# Gives each pod of the store a name, such as store-1.store, which follows it to a new address.
apiVersion: v1
kind: Service
metadata: {name: store}
spec: {selector: {app: store}, clusterIP: None, publishNotReadyAddresses: true}
---
apiVersion: v1
kind: Service
metadata: {name: seeds}
spec: {selector: {app: balancer-1}, clusterIP: None, publishNotReadyAddresses: true}
---
apiVersion: v1
kind: Service
metadata: {name: collector}
spec: {selector: {app: collector}, clusterIP: None}
