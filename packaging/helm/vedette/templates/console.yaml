{{- if .Values.console.enabled }}
{{- $servers := include "vedette.name" . }}
{{- $name := printf "%s-console" $servers }}
apiVersion: v1
kind: Service
metadata: {{- include "vedette.metadata" (list . "-console" "console") | nindent 2 }}
spec:
  {{- if eq (include "vedette.mode" .) "nodes" }}
  # Each node's console has its own users and sessions. It is needed most while the group is not ready.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $servers }}-0
  {{- else }}
  selector: {{- include "vedette.selector" (list . "console") | nindent 4 }}
  {{- end }}
  ports:
    - {name: http, port: 8080}
{{- if ne (include "vedette.mode" .) "nodes" }}
---
# The first start writes the password of the user "admin" to /data/console-admin-password.
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "vedette.metadata" (list . "-console" "console") | nindent 2 }}
spec:
  serviceName: {{ $name }}
  replicas: 1
  selector:
    matchLabels: {{- include "vedette.selector" (list . "console") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "vedette.selector" (list . "console") | nindent 8 }}
        {{- with .Values.console.podLabels }}{{ include "vedette.podLabels" . | nindent 8 }}{{ end }}
      {{- with .Values.console.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "vedette.pod" (list . .Values.console) | nindent 6 }}
      containers:
        - name: console
          args:
            - vedette-console
            - --host=0.0.0.0
            - --dir=/data
            - --password-file=/secrets/password
            - --allowed-host={{ $name }}
            - --allowed-host={{ $name }}.$(NAMESPACE).svc
            - --allowed-host={{ $name }}.$(NAMESPACE).svc.cluster.local
            {{- range .Values.console.allowedHosts }}
            - {{ printf "--allowed-host=%s" . | quote }}
            {{- end }}
            {{- if include "vedette.hasSentinels" . }}
            {{- range splitList " " (include "vedette.hosts" (list (printf "%s-sentinel" $servers) .Values.sentinel.replicas)) }}
            - --sentinel={{ . }}:26379
            {{- end }}
            {{- else if eq (include "vedette.mode" .) "standalone" }}
            - --node={{ include "vedette.hosts" (list $servers 1) }}:6379
            {{- end }}
            {{- if include "vedette.hasBus" . }}{{ include "vedette.busArgs" . | nindent 12 }}{{ end }}
            {{- if .Values.tls.enabled }}
            - --tls
            - --cacert=/tls/ca.crt
            - --cert=/tls/tls.crt
            - --key=/tls/tls.key
            {{- end }}
            {{- range .Values.console.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef: {name: {{ include "vedette.authSecret" . }}, key: {{ .Values.auth.existingSecretKey | quote }}}
          ports:
            - {name: http, containerPort: 8080}
          resources: {{- toYaml .Values.console.resources | nindent 12 }}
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
          {{- include "vedette.container" . | nindent 10 }}
            {{- with .Values.console.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes: {{- include "vedette.volumes" . | nindent 8 }}
        {{- with .Values.console.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  {{- include "vedette.claim" .Values.console.persistence | nindent 2 }}
{{- end }}
{{- end }}
