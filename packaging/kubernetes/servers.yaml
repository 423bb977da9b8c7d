# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
# This is sentinel mode, in which a failover may lose writes. For a new installation, use nodes/.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: vedette
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: vedette
      app.kubernetes.io/component: server
---
apiVersion: v1
kind: Service
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: vedette
spec:
  clusterIP: None
  # Members must find one another before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
  ports:
    - {name: redis, port: 6379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: vedette
  annotations:
    vedette.dev/replicas: "3"
    checksum/pods: 7de95638b9420834239fcaec1c4e203c31267da8da5bb7e31a6b6a58f6e1523c
spec:
  serviceName: vedette
  replicas: 3
  # Any pod may be the master, so pods must not start in order.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  minReadySeconds: 15
  selector:
    matchLabels:
      app.kubernetes.io/name: vedette
      app.kubernetes.io/component: server
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vedette
        app.kubernetes.io/component: server
      annotations:
        checksum/config: 71c2e506fdf0f72c2012b6058388f966b50e41619b37f1bfcc445133a684f5fe
    spec:
      terminationGracePeriodSeconds: 300
      serviceAccountName: vedette
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: vedette
                  app.kubernetes.io/component: server
      containers:
        - name: server
          args:
            - vedette-member
            - server
            - --cluster-config
            - /config/cluster.xml
            - --cluster-secret-file
            - /secrets/cluster-secret
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: NAME, value: "$(POD).vedette.$(NAMESPACE).svc"}
            - {name: PORT, value: "6379"}
            - {name: PASSWORD_FILE, value: /secrets/password}
            - {name: MASTER_NAME, value: "mymaster"}
            - name: SENTINELS
              value: vedette-sentinel-0.vedette-sentinel.$(NAMESPACE).svc vedette-sentinel-1.vedette-sentinel.$(NAMESPACE).svc vedette-sentinel-2.vedette-sentinel.$(NAMESPACE).svc
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - {name: PEER_WAIT_SECONDS, value: "150"}
            - {name: CONFIG, value: /config/redis.conf}
          ports:
            - {name: redis, containerPort: 6379}
            - {name: metrics, containerPort: 9121}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          startupProbe:
            exec: {command: [vedette-member, alive]}
            periodSeconds: 5
            timeoutSeconds: 7
            # Startup includes waiting for the other members.
            failureThreshold: 120
          livenessProbe:
            exec: {command: [vedette-member, alive]}
            periodSeconds: 20
            timeoutSeconds: 7
            failureThreshold: 6
          readinessProbe:
            exec: {command: [vedette-member, ready]}
            periodSeconds: 5
            timeoutSeconds: 7
          lifecycle:
            preStop:
              exec: {command: [vedette-member, leave]}
          image: "vedette:latest"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /config, readOnly: true}
            - {name: secrets, mountPath: /secrets, readOnly: true}
        - name: sidecar
          args: [vedette-member, watch]
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: NAME, value: "$(POD).vedette.$(NAMESPACE).svc"}
            - {name: PORT, value: "6379"}
            - {name: PASSWORD_FILE, value: /secrets/password}
            - {name: MASTER_NAME, value: "mymaster"}
            - name: SENTINELS
              value: vedette-sentinel-0.vedette-sentinel.$(NAMESPACE).svc vedette-sentinel-1.vedette-sentinel.$(NAMESPACE).svc vedette-sentinel-2.vedette-sentinel.$(NAMESPACE).svc
            - {name: PODS, value: "vedette-0 vedette-1 vedette-2"}
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 10m
              memory: 32Mi
          image: "vedette:latest"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /config, readOnly: true}
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: api, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: config
          configMap: {name: vedette}
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: vedette
                  items: [{key: "password", path: password}]
              - secret:
                  name: vedette-cluster
                  items: [{key: "cluster-secret", path: cluster-secret}]
        # The main container never gets the API token.
        - name: api
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: "4Gi"}}
