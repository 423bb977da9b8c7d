{{- $name := include "vedette.name" . }}
{{- if include "vedette.isSharded" . }}
# The first contact for cluster clients: any ready server.
apiVersion: v1
kind: Service
metadata: {{- include "vedette.metadata" (list . "-client" "server") | nindent 2 }}
spec:
  selector: {{- include "vedette.selector" (list . "server") | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
{{- end }}
{{- if eq (include "vedette.mode" .) "cluster" }}
---
# Creates, finishes or extends the cluster. It is not a hook: with --wait, hooks run only once the servers are ready, and
# those are ready only once they have joined.
apiVersion: batch/v1
kind: Job
metadata: {{- include "vedette.metadata" (list . (printf "-create-%s" (include "vedette.revision" .)) "create") | nindent 2 }}
spec:
  # An attempt can fail while a rolling update restarts the servers.
  backoffLimit: 20
  {{- $env := dict "REBALANCE" (ne (toString .Values.cluster.rebalance) "false") "RETRY_SECONDS" 10 }}
  template: {{- include "vedette.jobPod" (dict "root" . "name" "create" "args" (list "vedette-member" "create-cluster") "env" $env) | nindent 4 }}
---
# This name resolves while that Job runs, so that the shrink hook can wait for it without access to the API.
# It must not publish unready addresses: Kubernetes can keep that of a completed pod.
apiVersion: v1
kind: Service
metadata: {{- include "vedette.metadata" (list . "-create" "create") | nindent 2 }}
spec:
  clusterIP: None
  selector:
    vedette.dev/client-of: {{ $name }}
    vedette.dev/job: create
  ports:
    - {name: unused, port: 6379}
{{- end }}
