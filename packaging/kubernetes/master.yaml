# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
# This is sentinel mode, in which a failover may lose writes. For a new installation, use nodes/.
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: vedette
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: vedette
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [patch]
    resourceNames:
      - vedette-0
      - vedette-1
      - vedette-2
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: vedette
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: vedette}
subjects:
  - {kind: ServiceAccount, name: vedette}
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
    vedette.dev/role: master
  ports:
    - {name: redis, port: 6379}
