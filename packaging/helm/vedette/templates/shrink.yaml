{{- $name := include "vedette.name" . }}
{{- $counts := dict $name (include "vedette.serverCount" .) }}
{{- if include "vedette.hasSentinels" . }}{{ $_ := set $counts (printf "%s-sentinel" $name) .Values.sentinel.replicas }}{{ end }}

{{- include "vedette.requireSameMode" . }}

{{- /* An upgrade skips the hook only if the live objects prove that it removes no pod. */}}
{{- $events := "pre-rollback" }}
{{- range $set, $count := $counts }}
{{- $live := lookup "apps/v1" "StatefulSet" $.Release.Namespace $set }}
{{- $lowered := gt (dig "spec" "replicas" 0 $live | int) (int $count) }}
{{- if or $lowered (not $live) }}{{ $events = "pre-upgrade,pre-rollback" }}{{ end }}
{{- if and $lowered (not (dig "status" "readyReplicas" 0 $live)) }}
{{- fail (printf "refusing to remove pods: no pod of %s is ready, so none can be drained. Repair it first, or reinstall it if it has no data" $set) }}
{{- end }}
{{- end }}

{{- if ne (include "vedette.mode" .) "standalone" }}
# Drains the pods that this revision does not have. If it fails, Helm changes nothing.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "vedette.metadata" (list . "-shrink" "shrink") | nindent 2 }}
  annotations:
    helm.sh/hook: {{ $events }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  {{- $args := list "vedette-member" "shrink" }}
  {{- if eq (include "vedette.mode" .) "nodes" }}
  {{- /* Tools such as Argo CD render without lookups. Only this hook can stop them from applying the default mode to a release with sentinels. */}}
  {{- $sentinels := printf "%s-sentinel.$(NAMESPACE).svc.%s." $name (.Values.clusterDomain | default "cluster.local") }}
  {{- $refusal := "This release has sentinels, and cannot change to nodes mode. Set mode to sentinel or quorum, whichever it has." }}
  {{- $args = list "sh" "-c" (printf "if getent hosts %s; then echo '%s'; exit 1; fi\nexec vedette-member remove-nodes" $sentinels $refusal) }}
  {{- end }}
  {{- $env := dict "CREATE_JOB" (printf "%s-create" $name) }}
  template: {{- include "vedette.jobPod" (dict "root" . "name" "shrink" "args" $args "env" $env "restartPolicy" "Never" "isHook" true) | nindent 4 }}
{{- end }}
{{- if include "vedette.hasSentinels" . }}
---
# Makes the sentinels forget removed servers. It is not a hook, because writes may wait for it during the rolling update.
apiVersion: batch/v1
kind: Job
metadata: {{- include "vedette.metadata" (list . (printf "-forget-%s" (include "vedette.revision" .)) "forget") | nindent 2 }}
spec:
  backoffLimit: 20
  template: {{- include "vedette.jobPod" (dict "root" . "name" "forget" "args" (list "vedette-member" "forget-removed")) | nindent 4 }}
{{- end }}
