# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
# This is sentinel mode, in which a failover may lose writes. For a new installation, use nodes/.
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
  selector:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: console
  ports:
    - {name: http, port: 8080}
---
# The first start writes the password of the user "admin" to /data/console-admin-password.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vedette-console
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: vedette
spec:
  serviceName: vedette-console
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: vedette
      app.kubernetes.io/component: console
  template:
    metadata:
      labels:
        app.kubernetes.io/name: vedette
        app.kubernetes.io/component: console
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: console
          args:
            - vedette-console
            - --host=0.0.0.0
            - --dir=/data
            - --password-file=/secrets/password
            - --allowed-host=vedette-console
            - --allowed-host=vedette-console.$(NAMESPACE).svc
            - --allowed-host=vedette-console.$(NAMESPACE).svc.cluster.local
            - --sentinel=vedette-sentinel-0.vedette-sentinel.$(NAMESPACE).svc:26379
            - --sentinel=vedette-sentinel-1.vedette-sentinel.$(NAMESPACE).svc:26379
            - --sentinel=vedette-sentinel-2.vedette-sentinel.$(NAMESPACE).svc:26379
            - --cluster-config
            - /config/cluster.xml
            - --cluster-secret-file
            - /secrets/cluster-secret
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef: {name: vedette, key: "password"}
          ports:
            - {name: http, containerPort: 8080}
          resources:
            limits:
              memory: 384Mi
            requests:
              cpu: 100m
              memory: 384Mi
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 5
            failureThreshold: 60
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
            timeoutSeconds: 5
          # The console reads the password once, so this restarts it when the file no longer matches REDISCLI_AUTH.
          livenessProbe:
            exec:
              command: [bash, -c, '[ "$(< /secrets/password)" = "$(printf %s "$REDISCLI_AUTH")" ] && : < /dev/tcp/127.0.0.1/8080']
            periodSeconds: 30
            timeoutSeconds: 5
            failureThreshold: 6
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
        resources: {requests: {storage: "1Gi"}}
