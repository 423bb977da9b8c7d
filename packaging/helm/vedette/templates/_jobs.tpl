{{/* A Job cannot be changed, so each revision has its own. This is the end of its name. */}}
{{- define "vedette.revision" -}}
{{- list .Release.Revision .Chart.Version .Chart.AppVersion (omit .Values "auth" "clusterSecret") .Values.auth.existingSecret .Values.auth.existingSecretKey | toJson | sha256sum | trunc 8 -}}
{{- end }}

{{/*
The pod template of a Job. Argument: a dict with root, name and args, and optionally env, resources, restartPolicy,
claim (mounted at /data) and isHook (the Secrets may not exist yet).
*/}}
{{- define "vedette.jobPod" -}}
{{- $values := .root.Values -}}
{{- $name := include "vedette.name" .root -}}
metadata:
  labels:
    # Not the name label, which would make it a Hazelcast member.
    vedette.dev/client-of: {{ $name }}
    vedette.dev/job: {{ .name }}
    {{- with ($values.jobs).podLabels }}{{ include "vedette.podLabels" . | nindent 4 }}{{ end }}
  {{- with ($values.jobs).podAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  restartPolicy: {{ .restartPolicy | default "OnFailure" }}
  {{- include "vedette.pod" (list .root $values.server) | nindent 2 }}
  containers:
    - name: {{ .name }}
      args: {{- toYaml .args | nindent 8 }}
      env:
        {{- include "vedette.memberEnv" (list .root $name 6379) | nindent 8 }}
        {{- if eq (include "vedette.mode" .root) "nodes" }}
        - {name: NODES, value: "{{ include "vedette.nodeHosts" (list .root $values.server.replicas) }}"}
        - {name: SENTINELS, value: $(NODES)}
        - {name: MASTER_NAME, value: {{ $values.sentinel.masterName | quote }}}
        {{- else }}
        - {name: NODES, value: "{{ include "vedette.hosts" (list $name (include "vedette.serverCount" .root)) }}"}
        {{- end }}
        {{- if eq (include "vedette.mode" .root) "cluster" }}
        - {name: REPLICAS, value: "{{ $values.cluster.replicasPerShard }}"}
        {{- end }}
        {{- range $variable, $value := .env }}
        - {name: {{ $variable }}, value: {{ $value | quote }}}
        {{- end }}
      {{- with .resources }}
      resources: {{- toYaml . | nindent 8 }}
      {{- else }}
      resources:
        requests: {cpu: 100m, memory: 256Mi}
        limits: {memory: 256Mi}
      {{- end }}
      terminationMessagePolicy: FallbackToLogsOnError
      {{- include "vedette.container" .root | nindent 6 }}
  volumes:
    - {name: tmp, emptyDir: {}}
    - {name: config, emptyDir: {}}
    - name: data
      {{- with .claim }}
      persistentVolumeClaim: {claimName: {{ . | quote }}}
      {{- else }}
      emptyDir: {}
      {{- end }}
    - name: secrets
      secret:
        secretName: {{ include "vedette.authSecret" .root }}
        items: [{key: {{ $values.auth.existingSecretKey | quote }}, path: password}]
        defaultMode: 0440
        optional: {{ .isHook | default false }}
    {{- if $values.tls.enabled }}
    - name: tls
      secret:
        secretName: {{ $values.tls.existingSecret }}
        defaultMode: 0440
        optional: {{ .isHook | default false }}
    {{- end }}
{{- end }}
