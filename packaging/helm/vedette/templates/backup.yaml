{{- if (.Values.backup).enabled }}
{{- /* The defaults are repeated here, because --reuse-values takes those of the installed chart. */}}
{{- $backup := .Values.backup }}
{{- $name := include "vedette.name" . }}
{{- $claim := ($backup.persistence).existingClaim | default (printf "%s-backup" $name) }}
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "vedette.metadata" (list . "-backup" "backup") | nindent 2 }}
spec:
  schedule: {{ $backup.schedule | default "0 3 * * *" | quote }}
  {{- with $backup.timeZone }}
  timeZone: {{ . | quote }}
  {{- end }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 4
      activeDeadlineSeconds: {{ $backup.activeDeadlineSeconds | default 21600 | int }}
      {{- $env := dict "BACKUP_DIR" (printf "/data/%s" $name) "KEEP" ($backup.keep | default 7 | int) }}
      {{- $job := dict "root" . "name" "backup" "args" (list "vedette-member" "backup") "env" $env "claim" $claim "resources" $backup.resources "restartPolicy" "Never" }}
      template: {{- include "vedette.jobPod" $job | nindent 8 }}
{{- if not ($backup.persistence).existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "vedette.metadata" (list . "-backup" "backup") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with ($backup.persistence).storageClass }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources: {requests: {storage: {{ ($backup.persistence).size | default "16Gi" | quote }}}}
---
# Many storage classes bind a claim only for its first pod. Without this one, `helm --wait` would wait for the first backup.
apiVersion: batch/v1
kind: Job
metadata: {{- include "vedette.metadata" (list . (printf "-bind-%s" (include "vedette.revision" .)) "backup") | nindent 2 }}
spec:
  template: {{- include "vedette.jobPod" (dict "root" . "name" "bind" "args" (list "test" "-w" "/data") "claim" $claim) | nindent 4 }}
{{- end }}
{{- end }}
