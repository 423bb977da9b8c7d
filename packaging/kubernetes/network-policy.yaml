# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
# This is sentinel mode, in which a failover may lose writes. For a new installation, use nodes/.
---
# Hazelcast's traffic is not encrypted, so only the members may reach its ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: network
    app.kubernetes.io/instance: vedette
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: vedette
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: vedette
    - ports: [{port: 6379}, {port: 26379}]
    - ports: [{port: 9121}]
    - ports: [{port: 8080}]
