# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
# This is sentinel mode, in which a failover may lose writes. For a new installation, use nodes/.
---
apiVersion: v1
kind: Service
metadata:
  name: vedette-metrics
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: vedette
spec:
  clusterIP: None
  # A server that is loading or failing must be scraped too.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
  ports:
    - {name: metrics, port: 9121}
