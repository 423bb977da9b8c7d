{{- $name := include "vedette.name" . }}
{{- $count := int (include "vedette.serverCount" .) }}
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
  annotations:
    vedette.dev/replicas: "{{ $count }}"
spec:
  serviceName: {{ $name }}
  replicas: {{ $count }}
  # Any pod may be the master, so pods must not start in order.
  podManagementPolicy: Parallel
  {{- if gt $count 1 }}
  # In a rolling update, the others must recognize a restarted server before the next one stops.
  minReadySeconds: 15
  {{- end }}
  selector:
    matchLabels: {{- include "vedette.selector" (list . "server") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "vedette.selector" (list . "server") | nindent 8 }}
        {{- with .Values.server.podLabels }}{{ include "vedette.podLabels" . | nindent 8 }}{{ end }}
      annotations:
        checksum/config: {{ include "vedette.redisConf" . | sha256sum }}
        {{- with .Values.server.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      terminationGracePeriodSeconds: {{ .Values.server.terminationGracePeriodSeconds }}
      {{- if include "vedette.labelsMaster" . }}
      serviceAccountName: {{ $name }}
      {{- else if (.Values.zone).nodeLabel }}
      serviceAccountName: {{ $name }}-zone
      {{- end }}
      {{- include "vedette.pod" (list . .Values.server) | nindent 6 }}
      {{- include "vedette.antiAffinity" (list . "server") | nindent 6 }}
      {{- with .Values.server.topologySpreadConstraints }}{{ include "vedette.topologySpread" (list $ . "server") | nindent 6 }}{{ end }}
      {{- if (.Values.zone).nodeLabel }}{{ include "vedette.zoneContainer" . | nindent 6 }}{{ end }}
      containers:
        - name: server
          args:
            - vedette-member
            - {{ ternary "server" .Values.mode (eq (include "vedette.hasSentinels" .) "yes") }}
            {{- if include "vedette.hasBus" . }}{{ include "vedette.busArgs" . | nindent 12 }}{{ end }}
          env:
            {{- include "vedette.memberEnv" (list . $name 6379) | nindent 12 }}
            {{- include "vedette.zoneEnv" . | nindent 12 }}
            - {name: CONFIG, value: /config/redis.conf}
            {{- with .Values.server.javaOptions }}
            - {name: VEDETTE_JAVA_OPTS, value: {{ . | quote }}}
            {{- end }}
          ports:
            - {name: redis, containerPort: 6379}
            {{- if .Values.metrics.enabled }}
            - {name: metrics, containerPort: 9121}
            {{- end }}
          resources: {{- toYaml .Values.server.resources | nindent 12 }}
          {{- include "vedette.probes" . | nindent 10 }}
          {{- if gt $count 1 }}
          lifecycle:
            preStop:
              exec: {command: [vedette-member, leave]}
          {{- end }}
          {{- include "vedette.container" . | nindent 10 }}
            {{- with .Values.server.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        - name: sidecar
          args: [vedette-member, watch]
          env:
            {{- include "vedette.memberEnv" (list . $name 6379) | nindent 12 }}
            {{- if include "vedette.labelsMaster" . }}
            - {name: PODS, value: "{{ range $i := until $count }}{{ if $i }} {{ end }}{{ $name }}-{{ $i }}{{ end }}"}
            {{- end }}
          resources: {{- toYaml .Values.sidecar.resources | nindent 12 }}
          {{- include "vedette.container" . | nindent 10 }}
            {{- if include "vedette.labelsMaster" . }}
            - {name: api, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
            {{- end }}
      volumes:
        {{- include "vedette.volumes" . | nindent 8 }}
        {{- with .Values.server.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- if or (include "vedette.labelsMaster" .) (.Values.zone).nodeLabel }}{{ include "vedette.apiVolume" . | nindent 8 }}{{ end }}
        {{- if not .Values.server.persistence.enabled }}
        - name: data
          emptyDir: {}
        {{- end }}
  {{- if .Values.server.persistence.enabled }}{{ include "vedette.claim" .Values.server.persistence | nindent 2 }}{{ end }}
{{- if and .Values.podDisruptionBudget.enabled (gt $count 1) }}
---
{{ include "vedette.disruptionBudget" (list . "" "server") }}
{{- end }}
