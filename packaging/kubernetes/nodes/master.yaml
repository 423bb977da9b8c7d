# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
---
# The current master, for clients without Sentinel support.
apiVersion: v1
kind: Service
metadata:
  name: vedette-master
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: vedette
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
  ports:
    - {name: redis, port: 6379, targetPort: master}
