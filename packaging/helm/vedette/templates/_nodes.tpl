{{/*
The domain of the nodes' host names. Only the full name is in a pod's /etc/hosts, where a starting node finds its own
address while DNS caches still have the previous one.
*/}}
{{- define "vedette.nodeDomain" -}}
{{ include "vedette.name" . }}.$(NAMESPACE).svc.{{ .Values.clusterDomain | default "cluster.local" }}
{{- end }}

{{/* The host names of the first nodes, separated by spaces. Argument: (list $ count). */}}
{{- define "vedette.nodeHosts" -}}
{{- $root := first . -}}
{{- range $i := until (int (last .)) }}{{ if $i }} {{ end }}{{ include "vedette.name" $root }}-{{ $i }}.{{ include "vedette.nodeDomain" $root }}{{ end -}}
{{- end }}

{{/* The only container of a pod in nodes mode, as a list item. */}}
{{- define "vedette.nodeContainer" -}}
{{- $console := printf "%s-console" (include "vedette.name" .) -}}
- name: server
  args:
    - vedette
    - node
    # The first three pods found the group, and later ones join it. So scaling restarts no pod.
    - --peers={{ include "vedette.nodeHosts" (list . 3) | replace " " "," }},$(NAME)
    {{- if .Values.server.shards }}
    - --shards=$(SHARDS)
    {{- end }}
    - --instance-id=$(POD_UID)
    - --master-name={{ .Values.sentinel.masterName }}
    - --down-after-milliseconds={{ int .Values.sentinel.downAfterMilliseconds | default "auto" }}
    - {{ if (.Values.zone).nodeLabel }}--include=$(ZONE_FILE).conf{{ else }}--availability-zone=$(ZONE){{ end }}
    - --include=/config/redis.conf
    - --dir=/data
    - --requirepass-file=/secrets/password
    - --metrics-port=9121
    - --metrics-bind=0.0.0.0
    {{- include "vedette.busKeyArgs" . | nindent 4 }}
    {{- if .Values.tls.enabled }}
    - --port=0
    - --tls-port=6379
    - --tls-cert-file=/tls/tls.crt
    - --tls-key-file=/tls/tls.key
    - --tls-ca-cert-file=/tls/ca.crt
    {{- else }}
    - --port=6379
    {{- end }}
    {{- if .Values.console.enabled }}
    - --console-host=0.0.0.0
    - --console-allowed-host={{ $console }}
    - --console-allowed-host={{ $console }}.$(NAMESPACE).svc
    - --console-allowed-host={{ $console }}.$(NAMESPACE).svc.{{ .Values.clusterDomain | default "cluster.local" }}
    {{- range .Values.console.allowedHosts }}
    - {{ printf "--console-allowed-host=%s" . | quote }}
    {{- end }}
    {{- range .Values.console.extraArgs }}
    - {{ regexReplaceAll "^--" (toString .) "--console-" | quote }}
    {{- end }}
    {{- else }}
    - --no-console
    {{- end }}
  env:
    - name: POD
      valueFrom: {fieldRef: {fieldPath: metadata.name}}
    - name: POD_UID
      valueFrom: {fieldRef: {fieldPath: metadata.uid}}
    - name: NAMESPACE
      valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
    - {name: NAME, value: "$(POD).{{ include "vedette.nodeDomain" . }}"}
    - {name: HEALTH_PORT, value: "9121"}
    {{- if .Values.server.shards }}
    # Only the first start uses the number, so a change restarts no pod.
    - name: SHARDS
      valueFrom: {configMapKeyRef: {name: {{ include "vedette.name" . }}, key: shards}}
    {{- end }}
    {{- include "vedette.serverEnv" . | nindent 4 }}
  ports:
    - {name: master, containerPort: 6390}
    - {name: redis, containerPort: 6379}
    - {name: sentinel, containerPort: 26379}
    - {name: metrics, containerPort: 9121}
    {{- if .Values.console.enabled }}
    - {name: http, containerPort: 8080}
    {{- end }}
  resources: {{- toYaml .Values.server.resources | nindent 4 }}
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
    failureThreshold: {{ add 4 (div (int .Values.sentinel.downAfterMilliseconds | default 5000) 3000) }}
  lifecycle:
    preStop:
      exec: {command: [vedette-member, await-peers]}
  {{- include "vedette.container" . | nindent 2 }}
    {{- with .Values.server.extraVolumeMounts }}{{ toYaml . | nindent 4 }}{{ end }}
{{- end }}
