{{- if (.Values.zone).nodeLabel }}
{{- $name := include "vedette.name" . }}
{{- $suffix := printf ".%s.zone" .Release.Namespace }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "vedette.metadata" (list . "-zone" "zone") | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {{- include "vedette.metadata" (list . $suffix "zone") | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {{- include "vedette.metadata" (list . $suffix "zone") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}{{ $suffix }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-zone, namespace: {{ .Release.Namespace | quote }}}
  {{- if include "vedette.labelsMaster" . }}
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace | quote }}}
  {{- end }}
{{- end }}
