# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
# This is sentinel mode, in which a failover may lose writes. For a new installation, use nodes/.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: vedette-sentinel
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: vedette
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: vedette
      app.kubernetes.io/component: sentinel
---
apiVersion: v1
kind: Service
metadata:
  name: vedette-sentinel
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: vedette
spec:
  clusterIP: None
  # Members must find one another before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: sentinel
  ports:
    - {name: sentinel, port: 26379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vedette-sentinel
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: vedette
  annotations:
    vedette.dev/replicas: "3"
    checksum/pods: 5c91d3b7ec597bb4978445c23be732f90708c858766467aca5d6710319edafbe
spec:
  serviceName: vedette-sentinel
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  minReadySeconds: 15
  selector:
    matchLabels:
      app.kubernetes.io/name: vedette
      app.kubernetes.io/component: sentinel
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vedette
        app.kubernetes.io/component: sentinel
      annotations:
        checksum/config: 66a6cee700b8409115252c0e9d803bf696b80e64db2f6481ddc62c436e3bf017
    spec:
      terminationGracePeriodSeconds: 180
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
                  app.kubernetes.io/component: sentinel
      containers:
        - name: sentinel
          args:
            - vedette-member
            - sentinel
            - --cluster-config
            - /config/cluster.xml
            - --cluster-secret-file
            - /secrets/cluster-secret
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: NAME, value: "$(POD).vedette-sentinel.$(NAMESPACE).svc"}
            - {name: PORT, value: "26379"}
            - {name: PASSWORD_FILE, value: /secrets/password}
            - {name: MASTER_NAME, value: "mymaster"}
            - name: SENTINELS
              value: vedette-sentinel-0.vedette-sentinel.$(NAMESPACE).svc vedette-sentinel-1.vedette-sentinel.$(NAMESPACE).svc vedette-sentinel-2.vedette-sentinel.$(NAMESPACE).svc
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - {name: PEER_WAIT_SECONDS, value: "150"}
            - {name: CONFIG, value: /config/sentinel.conf}
            - {name: DOWN_AFTER_MILLISECONDS, value: "5000"}
            # The initial master. After that, the sentinels track the current one.
            - {name: FIRST_MASTER, value: "vedette-0.vedette.$(NAMESPACE).svc"}
          ports:
            - {name: sentinel, containerPort: 26379}
          resources:
            limits:
              memory: 384Mi
            requests:
              cpu: 100m
              memory: 384Mi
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
            - {name: NAME, value: "$(POD).vedette-sentinel.$(NAMESPACE).svc"}
            - {name: PORT, value: "26379"}
            - {name: PASSWORD_FILE, value: /secrets/password}
            - {name: MASTER_NAME, value: "mymaster"}
            - name: SENTINELS
              value: vedette-sentinel-0.vedette-sentinel.$(NAMESPACE).svc vedette-sentinel-1.vedette-sentinel.$(NAMESPACE).svc vedette-sentinel-2.vedette-sentinel.$(NAMESPACE).svc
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
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: "64Mi"}}
