# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: config
    app.kubernetes.io/instance: vedette
data:
  # The master address, host names and passwords are added at each start.
  redis.conf: |
    appendonly yes
    metrics-port 9121
    metrics-bind 0.0.0.0
