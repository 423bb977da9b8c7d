{{- if include "vedette.hasSentinels" . }}
{{- $servers := include "vedette.name" . }}
{{- $name := printf "%s-sentinel" $servers }}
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
  annotations:
    vedette.dev/replicas: "{{ .Values.sentinel.replicas }}"
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.sentinel.replicas }}
  podManagementPolicy: Parallel
  minReadySeconds: 15
  selector:
    matchLabels: {{- include "vedette.selector" (list . "sentinel") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "vedette.selector" (list . "sentinel") | nindent 8 }}
        {{- with .Values.sentinel.podLabels }}{{ include "vedette.podLabels" . | nindent 8 }}{{ end }}
      annotations:
        checksum/config: {{ include "vedette.sentinelConf" . | sha256sum }}
        {{- with .Values.sentinel.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- if (.Values.zone).nodeLabel }}
      serviceAccountName: {{ $servers }}-zone
      {{- end }}
      {{- include "vedette.pod" (list . .Values.sentinel) | nindent 6 }}
      {{- include "vedette.antiAffinity" (list . "sentinel") | nindent 6 }}
      {{- with .Values.sentinel.topologySpreadConstraints }}{{ include "vedette.topologySpread" (list $ . "sentinel") | nindent 6 }}{{ end }}
      {{- if (.Values.zone).nodeLabel }}{{ include "vedette.zoneContainer" . | nindent 6 }}{{ end }}
      containers:
        - name: sentinel
          args:
            - vedette-member
            - sentinel
            {{- include "vedette.busArgs" . | nindent 12 }}
          env:
            {{- include "vedette.memberEnv" (list . $name 26379) | nindent 12 }}
            {{- include "vedette.zoneEnv" . | nindent 12 }}
            - {name: CONFIG, value: /config/sentinel.conf}
            {{- if eq .Values.mode "quorum" }}
            - {name: MUST_VOTE, value: "yes"}
            {{- end }}
            - {name: DOWN_AFTER_MILLISECONDS, value: "{{ int .Values.sentinel.downAfterMilliseconds }}"}
            # The initial master. After that, the sentinels track the current one.
            - {name: FIRST_MASTER, value: "{{ include "vedette.hosts" (list $servers 1) }}"}
          ports:
            - {name: sentinel, containerPort: 26379}
          resources: {{- toYaml .Values.sentinel.resources | nindent 12 }}
          {{- include "vedette.probes" . | nindent 10 }}
          {{- include "vedette.container" . | nindent 10 }}
            {{- with .Values.sentinel.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        - name: sidecar
          args: [vedette-member, watch]
          env: {{- include "vedette.memberEnv" (list . $name 26379) | nindent 12 }}
          resources: {{- toYaml .Values.sidecar.resources | nindent 12 }}
          {{- include "vedette.container" . | nindent 10 }}
      volumes: {{- include "vedette.volumes" . | nindent 8 }}
        {{- with .Values.sentinel.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- if (.Values.zone).nodeLabel }}{{ include "vedette.apiVolume" . | nindent 8 }}{{ end }}
  {{- include "vedette.claim" .Values.sentinel.persistence | nindent 2 }}
{{- if .Values.podDisruptionBudget.enabled }}
---
{{ include "vedette.disruptionBudget" (list . "-sentinel" "sentinel") }}
{{- end }}
{{- end }}
