{{- define "vedette.redisConf" -}}
appendonly yes
{{- if eq (include "vedette.mode" .) "sentinel" }}
{{- if gt (int .Values.server.replicas) 2 }}
min-replicas-to-write 1
min-replicas-max-lag 5
{{- end }}
{{- else if or (eq (include "vedette.mode" .) "quorum") (and (eq (include "vedette.mode" .) "cluster") .Values.cluster.writeQuorum) }}
write-quorum majority
{{- end }}
{{- if .Values.metrics.enabled }}
metrics-port 9121
metrics-bind 0.0.0.0
{{- end }}
{{- if .Values.tls.enabled }}
tls-auth-clients {{ .Values.tls.authClients }}
{{- end }}
{{- with .Values.server.config }}
{{ . }}
{{- end }}
{{- end }}

{{- define "vedette.sentinelConf" -}}
# vedette-member adds the master address, host names and passwords.
{{- if .Values.tls.enabled }}
tls-auth-clients {{ .Values.tls.authClients }}
{{- end }}
{{- end }}

{{/* A Secret with one key. Argument: (list $ name-suffix key value). Without a value, an upgrade keeps the present one. */}}
{{- define "vedette.secret" -}}
{{- $root := first . -}}
{{- $key := index . 2 -}}
{{- $present := lookup "v1" "Secret" $root.Release.Namespace (printf "%s%s" (include "vedette.name" $root) (index . 1)) -}}
apiVersion: v1
kind: Secret
metadata: {{- include "vedette.metadata" (list $root (index . 1) "secret") | nindent 2 }}
data:
  {{ $key }}: {{ last . | b64enc | default (dig "data" $key "" $present) | default (randAlphaNum 44 | b64enc) | quote }}
{{- end }}
