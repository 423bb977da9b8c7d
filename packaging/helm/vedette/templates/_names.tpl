{{/* The prefix of all object names. It leaves room for "-sentinel" and a StatefulSet's revision hash. */}}
{{- define "vedette.name" -}}
{{- $release := ternary .Release.Name (printf "%s-vedette" .Release.Name) (contains "vedette" .Release.Name) -}}
{{- .Values.fullnameOverride | default $release | trunc 43 | trimSuffix "-" -}}
{{- end }}

{{/* Argument: (list $ component). The name label is unique to the release, so selectors need no instance label. */}}
{{- define "vedette.selector" -}}
app.kubernetes.io/name: {{ include "vedette.name" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* Argument: (list $ name-suffix component). */}}
{{- define "vedette.metadata" -}}
{{- $root := first . -}}
name: {{ include "vedette.name" $root }}{{ index . 1 }}
labels:
  {{- include "vedette.selector" . | nindent 2 }}
  app.kubernetes.io/instance: {{ $root.Release.Name }}
{{- end }}

{{/* Not empty if the deployment has sentinels. */}}
{{- define "vedette.hasSentinels" -}}
{{- if has (include "vedette.mode" .) (list "sentinel" "quorum") }}yes{{ end -}}
{{- end }}

{{/* Not empty if the processes form a Hazelcast cluster. */}}
{{- define "vedette.hasBus" -}}
{{- if ne (include "vedette.mode" .) "standalone" }}yes{{ end -}}
{{- end }}

{{/* Not empty if a sidecar labels the master's pod. */}}
{{- define "vedette.labelsMaster" -}}
{{- if and (include "vedette.hasSentinels" .) .Values.masterService.enabled }}yes{{ end -}}
{{- end }}

{{- define "vedette.serverCount" -}}
{{- if eq (include "vedette.mode" .) "standalone" }}1
{{- else if eq (include "vedette.mode" .) "cluster" }}{{ mul .Values.cluster.shards (add1 .Values.cluster.replicasPerShard) }}
{{- else }}{{ .Values.server.replicas }}
{{- end -}}
{{- end }}

{{/* The host names of a StatefulSet's pods, separated by spaces. Argument: (list name count). */}}
{{- define "vedette.hosts" -}}
{{- $name := first . -}}
{{- range $i := until (int (last .)) }}{{ if $i }} {{ end }}{{ $name }}-{{ $i }}.{{ $name }}.$(NAMESPACE).svc{{ end -}}
{{- end }}

{{- define "vedette.authSecret" -}}
{{- .Values.auth.existingSecret | default (include "vedette.name" .) -}}
{{- end }}
