{{- $shards := int .Values.server.shards }}
{{- $pods := int .Values.server.replicas }}
{{- range dig "spec" "template" "spec" "containers" list (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "vedette.name" .)) }}
{{- if and (eq .name "server") (ne (has "--shards=$(SHARDS)" .args) (gt $shards 0)) }}
{{- fail "server.shards cannot change from or to 0. Install a new release, and import the data" }}
{{- end }}
{{- end }}
{{- if $shards }}
{{- if ne (include "vedette.mode" .) "nodes" }}
{{- fail "server.shards needs mode=nodes. Cluster mode has cluster.shards" }}
{{- else if gt $pods (mul 3 $shards) }}
{{- fail (printf "%d shards have %d copies, which leaves some of the %d pods without a server. Raise server.shards" $shards (mul 3 $shards) $pods) }}
{{- else if gt (mul 3 $shards) (mul 32 $pods) }}
{{- fail (printf "%d shards have %d copies, and a pod runs at most 32. Raise server.replicas" $shards (mul 3 $shards)) }}
{{- end }}
# Tells the group its number of shards, and ends when it has that many. The group moves the slots itself.
apiVersion: batch/v1
kind: Job
metadata: {{- include "vedette.metadata" (list . (printf "-shards-%s" (include "vedette.revision" .)) "shards") | nindent 2 }}
spec:
  # An attempt fails while the pods start.
  backoffLimit: 20
  {{- $args := list "vedette" "group" "set" "shards" (toString $shards) "--password-file=/secrets/password" }}
  {{- $args = append $args (printf "--node=%s" (include "vedette.nodeHosts" (list . 3) | replace " " ",")) }}
  {{- if .Values.tls.enabled }}
  {{- $args = concat $args (list "--tls" "--cacert=/tls/ca.crt" "--cert=/tls/tls.crt" "--key=/tls/tls.key") }}
  {{- end }}
  template: {{- include "vedette.jobPod" (dict "root" . "name" "shards" "args" $args) | nindent 4 }}
{{- end }}
