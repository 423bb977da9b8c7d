{{- $name := include "vedette.name" . }}
{{- $counts := dict $name (include "vedette.serverCount" .) }}
{{- if include "vedette.hasSentinels" . }}{{ $_ := set $counts (printf "%s-sentinel" $name) .Values.sentinel.replicas }}{{ end }}

{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $args := (first .spec.template.spec.containers).args }}
{{- if or (ne (has "node" $args) (eq $.Values.mode "nodes")) (and (has "cluster" $args) (ne $.Values.mode "cluster")) (and (has "server" $args) (not (include "vedette.hasSentinels" $))) }}
{{- fail (printf "this release cannot change to %s mode without losing data. Set its current mode, or install a new release and import the data" $.Values.mode) }}
{{- end }}
{{- end }}

{{- /* An upgrade skips the hook only if the live objects prove that it removes no pod. */}}
{{- $events := "pre-rollback" }}
{{- $nextPods := list }}
{{- range $set, $count := $counts }}
{{- $nextPods = append $nextPods (printf "%s-%d.%s.$(NAMESPACE).svc" $set (int $count) $set) }}
{{- $live := lookup "apps/v1" "StatefulSet" $.Release.Namespace $set }}
{{- $lowered := gt (dig "spec" "replicas" 0 $live | int) (int $count) }}
{{- if or $lowered (not $live) }}{{ $events = "pre-upgrade,pre-rollback" }}{{ end }}
{{- if and $lowered (not (dig "status" "readyReplicas" 0 $live)) }}
{{- fail (printf "refusing to remove pods: no pod of %s is ready, so none can be drained. Repair it first, or reinstall it if it has no data" $set) }}
{{- end }}
{{- end }}

{{- /* image.tag may select an older image, which lacks these commands. */}}
{{- $ifSupported := "if vedette-member 2>&1 | grep -q 'vedette-member %[1]s'; then exec vedette-member %[1]s; fi" }}
{{- if ne .Values.mode "standalone" }}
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
  {{- $refusal := printf "if getent hosts %s | grep .; then echo 'This image cannot drain pods. Upgrade it first.'; exit 1; fi" (join " " $nextPods) }}
  {{- $args := list "sh" "-c" (printf "%s\n%s" (printf $ifSupported "shrink") $refusal) }}
  {{- if eq .Values.mode "nodes" }}{{ $args = list "vedette-member" "remove-nodes" }}{{ end }}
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
  template: {{- include "vedette.jobPod" (dict "root" . "name" "forget" "args" (list "sh" "-c" (printf $ifSupported "forget-removed"))) | nindent 4 }}
{{- end }}
