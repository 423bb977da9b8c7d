{{- $name := include "vedette.name" . }}
{{- $count := int (include "vedette.serverCount" .) }}
{{- $pod := include "vedette.serverPod" . }}
apiVersion: v1
kind: Service
metadata: {{- include "vedette.metadata" (list . "" "server") | nindent 2 }}
spec:
  clusterIP: None
  # Members must find one another before they are ready.
  publishNotReadyAddresses: true
  selector: {{- include "vedette.selector" (list . "server") | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "vedette.metadata" (list . "" "server") | nindent 2 }}
  annotations: {{- include "vedette.rolloutAnnotations" (list . $name $count $pod) | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ $count }}
  # Any pod may be the master, so pods must not start in order.
  podManagementPolicy: Parallel
  {{- include "vedette.updateStrategy" . | nindent 2 }}
  {{- if gt $count 1 }}{{ include "vedette.minReadySeconds" . | nindent 2 }}{{ end }}
  selector:
    matchLabels: {{- include "vedette.selector" (list . "server") | nindent 6 }}
  template: {{- $pod | nindent 4 }}
  {{- if .Values.server.persistence.enabled }}{{ include "vedette.claim" .Values.server.persistence | nindent 2 }}{{ end }}
{{- if and .Values.podDisruptionBudget.enabled (gt $count 1) }}
---
{{ include "vedette.disruptionBudget" (list . "" "server") }}
{{- end }}

{{- define "vedette.serverPod" -}}
{{- $name := include "vedette.name" . -}}
{{- $count := int (include "vedette.serverCount" .) -}}
metadata:
  labels: {{- include "vedette.selector" (list . "server") | nindent 4 }}
    {{- with .Values.server.podLabels }}{{ include "vedette.podLabels" . | nindent 4 }}{{ end }}
  annotations:
    checksum/config: {{ include "vedette.redisConf" . | sha256sum }}
    {{- if eq (include "vedette.mode" .) "nodes" }}
    kubectl.kubernetes.io/default-container: server
    {{- end }}
    {{- with .Values.server.podAnnotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  terminationGracePeriodSeconds: {{ .Values.server.terminationGracePeriodSeconds }}
  {{- if include "vedette.labelsMaster" . }}
  serviceAccountName: {{ $name }}
  {{- else if (.Values.zone).nodeLabel }}
  serviceAccountName: {{ $name }}-zone
  {{- end }}
  {{- include "vedette.pod" (list . .Values.server) | nindent 2 }}
  {{- include "vedette.antiAffinity" (list . "server") | nindent 2 }}
  {{- with .Values.server.topologySpreadConstraints }}{{ include "vedette.topologySpread" (list $ . "server") | nindent 2 }}{{ end }}
  {{- if eq (include "vedette.mode" .) "nodes" }}
  initContainers: {{- include "vedette.modeContainer" . | nindent 4 }}
    {{- if (.Values.zone).nodeLabel }}{{ include "vedette.zoneContainer" . | nindent 4 }}{{ end }}
  # Full host names need no search list.
  dnsConfig: {options: [{name: ndots, value: "4"}]}
  containers: {{- include "vedette.nodeContainer" . | nindent 4 }}
  {{- else }}
  {{- if (.Values.zone).nodeLabel }}
  initContainers: {{- include "vedette.zoneContainer" . | nindent 4 }}
  {{- end }}
  containers:
    - name: server
      args:
        - vedette-member
        - {{ ternary "server" (include "vedette.mode" .) (eq (include "vedette.hasSentinels" .) "yes") }}
        {{- if include "vedette.hasBus" . }}{{ include "vedette.busArgs" . | nindent 8 }}{{ end }}
      env:
        {{- include "vedette.memberEnv" (list . $name 6379) | nindent 8 }}
        {{- include "vedette.serverEnv" . | nindent 8 }}
        - {name: CONFIG, value: /config/redis.conf}
      ports:
        - {name: redis, containerPort: 6379}
        {{- if .Values.metrics.enabled }}
        - {name: metrics, containerPort: 9121}
        {{- end }}
      resources: {{- toYaml .Values.server.resources | nindent 8 }}
      {{- include "vedette.probes" . | nindent 6 }}
      {{- if gt $count 1 }}
      lifecycle:
        preStop:
          exec: {command: [vedette-member, leave]}
      {{- end }}
      {{- include "vedette.container" . | nindent 6 }}
        {{- with .Values.server.extraVolumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
    - name: sidecar
      args: [vedette-member, watch]
      env:
        {{- include "vedette.memberEnv" (list . $name 6379) | nindent 8 }}
        {{- if include "vedette.labelsMaster" . }}
        - {name: PODS, value: "{{ range $i := until $count }}{{ if $i }} {{ end }}{{ $name }}-{{ $i }}{{ end }}"}
        {{- end }}
      resources: {{- toYaml .Values.sidecar.resources | nindent 8 }}
      {{- include "vedette.container" . | nindent 6 }}
        {{- if include "vedette.labelsMaster" . }}
        - {name: api, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
        {{- end }}
  {{- end }}
  volumes:
    {{- include "vedette.volumes" . | nindent 4 }}
    {{- with .Values.server.extraVolumes }}{{ toYaml . | nindent 4 }}{{ end }}
    {{- if or (include "vedette.labelsMaster" .) (.Values.zone).nodeLabel }}{{ include "vedette.apiVolume" . | nindent 4 }}{{ end }}
    {{- if not .Values.server.persistence.enabled }}
    - name: data
      emptyDir: {}
    {{- end }}
{{- end }}
