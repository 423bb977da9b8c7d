# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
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
    checksum/pods: 7fbe73cdeb32cb303d66cabc855ab0fbf97d847e45cde610565d8a50ded47cd3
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
        checksum/config: 55333d9e8a4807aaa837cea96a339f64adf14aaff210a1652be8bf5644349294
        kubectl.kubernetes.io/default-container: server
    spec:
      terminationGracePeriodSeconds: 300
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
      initContainers:
        - name: check-mode
          args:
            - sh
            - -c
            - |
              [ -e /data/redis.conf ] || exit 0
              echo "This volume is from a release in another mode, which cannot change to nodes mode. Its data is unchanged."
              echo "Apply the chart again with the mode that the release had (sentinel if it set none), and delete this pod."
              exit 1
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 10m
              memory: 32Mi
          terminationMessagePolicy: FallbackToLogsOnError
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
      # Full host names need no search list.
      dnsConfig: {options: [{name: ndots, value: "4"}]}
      containers:
        - name: server
          args:
            - vedette
            - node
            # The first three pods found the group, and later ones join it. So scaling restarts no pod.
            - --peers=vedette-0.vedette.$(NAMESPACE).svc.cluster.local,vedette-1.vedette.$(NAMESPACE).svc.cluster.local,vedette-2.vedette.$(NAMESPACE).svc.cluster.local,$(NAME)
            - --instance-id=$(POD_UID)
            - --master-name=mymaster
            - --down-after-milliseconds=auto
            - --availability-zone=$(ZONE)
            - --include=/config/redis.conf
            - --dir=/data
            - --requirepass-file=/secrets/password
            - --metrics-port=9121
            - --metrics-bind=0.0.0.0
            - --cluster-secret-file
            - /secrets/cluster-secret
            - --port=6379
            - --console-host=0.0.0.0
            - --console-allowed-host=vedette-console
            - --console-allowed-host=vedette-console.$(NAMESPACE).svc
            - --console-allowed-host=vedette-console.$(NAMESPACE).svc.cluster.local
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_UID
              valueFrom: {fieldRef: {fieldPath: metadata.uid}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - {name: NAME, value: "$(POD).vedette.$(NAMESPACE).svc.cluster.local"}
            - {name: HEALTH_PORT, value: "9121"}
            - name: ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - {name: PEER_WAIT_SECONDS, value: "150"}
          ports:
            - {name: master, containerPort: 6390}
            - {name: redis, containerPort: 6379}
            - {name: sentinel, containerPort: 26379}
            - {name: metrics, containerPort: 9121}
            - {name: http, containerPort: 8080}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          startupProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 7
            # Startup includes waiting for the other nodes.
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /health/live, port: metrics}
            periodSeconds: 20
            timeoutSeconds: 7
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/node, port: metrics}
            periodSeconds: 3
            # A longer timeout would keep an unresponsive node in the Service for longer than a failing one.
            timeoutSeconds: 3
            # Longer than a failover, during which all nodes fail this check and let new connections wait.
            failureThreshold: 5
          lifecycle:
            preStop:
              exec: {command: [vedette-member, await-peers]}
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
        resources: {requests: {storage: "4Gi"}}
