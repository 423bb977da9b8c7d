{{- if include "vedette.hasSentinels" . }}
{{- $servers := include "vedette.name" . }}
{{- $name := printf "%s-sentinel" $servers }}
{{- $pod := include "vedette.sentinelPod" . }}
apiVersion: v1
kind: Service
metadata: {{- include "vedette.metadata" (list . "-sentinel" "sentinel") | nindent 2 }}
spec:
  clusterIP: None
  # Members must find one another before they are ready.
  publishNotReadyAddresses: true
  selector: {{- include "vedette.selector" (list . "sentinel") | nindent 4 }}
  ports:
    - {name: sentinel, port: 26379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "vedette.metadata" (list . "-sentinel" "sentinel") | nindent 2 }}
  annotations: {{- include "vedette.rolloutAnnotations" (list . $name .Values.sentinel.replicas $pod) | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.sentinel.replicas }}
  podManagementPolicy: Parallel
  {{- include "vedette.updateStrategy" . | nindent 2 }}
  {{- include "vedette.minReadySeconds" . | nindent 2 }}
  selector:
    matchLabels: {{- include "vedette.selector" (list . "sentinel") | nindent 6 }}
  template: {{- $pod | nindent 4 }}
  {{- include "vedette.claim" .Values.sentinel.persistence | nindent 2 }}
{{- if .Values.podDisruptionBudget.enabled }}
---
{{ include "vedette.disruptionBudget" (list . "-sentinel" "sentinel") }}
{{- end }}
{{- end }}

{{- define "vedette.sentinelPod" -}}
{{- $servers := include "vedette.name" . -}}
{{- $name := printf "%s-sentinel" $servers -}}
metadata:
  labels: {{- include "vedette.selector" (list . "sentinel") | nindent 4 }}
    {{- with .Values.sentinel.podLabels }}{{ include "vedette.podLabels" . | nindent 4 }}{{ end }}
  annotations:
    checksum/config: {{ include "vedette.sentinelConf" . | sha256sum }}
    {{- with .Values.sentinel.podAnnotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  terminationGracePeriodSeconds: 180
  {{- if (.Values.zone).nodeLabel }}
  serviceAccountName: {{ $servers }}-zone
  {{- end }}
  {{- include "vedette.pod" (list . .Values.sentinel) | nindent 2 }}
  {{- include "vedette.antiAffinity" (list . "sentinel") | nindent 2 }}
  {{- with .Values.sentinel.topologySpreadConstraints }}{{ include "vedette.topologySpread" (list $ . "sentinel") | nindent 2 }}{{ end }}
  {{- if (.Values.zone).nodeLabel }}
  initContainers: {{- include "vedette.zoneContainer" . | nindent 4 }}
  {{- end }}
  containers:
    - name: sentinel
      args:
        - vedette-member
        - sentinel
        {{- include "vedette.busArgs" . | nindent 8 }}
      env:
        {{- include "vedette.memberEnv" (list . $name 26379) | nindent 8 }}
        {{- include "vedette.zoneEnv" . | nindent 8 }}
        - {name: PEER_WAIT_SECONDS, value: "150"}
        - {name: CONFIG, value: /config/sentinel.conf}
        {{- if eq (include "vedette.mode" .) "quorum" }}
        - {name: MUST_VOTE, value: "yes"}
        {{- end }}
        - {name: DOWN_AFTER_MILLISECONDS, value: "{{ int .Values.sentinel.downAfterMilliseconds | default 5000 }}"}
        # The initial master. After that, the sentinels track the current one.
        - {name: FIRST_MASTER, value: "{{ include "vedette.hosts" (list $servers 1) }}"}
      ports:
        - {name: sentinel, containerPort: 26379}
      resources: {{- toYaml .Values.sentinel.resources | nindent 8 }}
      {{- include "vedette.probes" . | nindent 6 }}
      lifecycle:
        preStop:
          exec: {command: [vedette-member, leave]}
      {{- include "vedette.container" . | nindent 6 }}
        {{- with .Values.sentinel.extraVolumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
    - name: sidecar
      args: [vedette-member, watch]
      env: {{- include "vedette.memberEnv" (list . $name 26379) | nindent 8 }}
      resources: {{- toYaml .Values.sidecar.resources | nindent 8 }}
      {{- include "vedette.container" . | nindent 6 }}
  volumes: {{- include "vedette.volumes" . | nindent 4 }}
    {{- with .Values.sentinel.extraVolumes }}{{ toYaml . | nindent 4 }}{{ end }}
    {{- if (.Values.zone).nodeLabel }}{{ include "vedette.apiVolume" . | nindent 4 }}{{ end }}
{{- end }}
