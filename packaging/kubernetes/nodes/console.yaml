# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
---
apiVersion: v1
kind: Service
metadata:
  name: vedette-console
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: vedette
spec:
  # Each node's console has its own users and sessions. It is needed most while the group is not ready.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: vedette-0
  ports:
    - {name: http, port: 8080}
