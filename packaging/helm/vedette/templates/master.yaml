{{- $name := include "vedette.name" . }}
{{- if and .Values.masterService.enabled (not (include "vedette.isSharded" .)) }}
# The current master, for clients without Sentinel support.
apiVersion: v1
kind: Service
metadata:
  {{- include "vedette.metadata" (list . "-master" "server") | nindent 2 }}
  {{- with .Values.masterService.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.masterService.type }}
  selector:
    {{- include "vedette.selector" (list . "server") | nindent 4 }}
    {{- if include "vedette.labelsMaster" . }}
    vedette.dev/role: master
    {{- end }}
  ports:
    - {name: redis, port: 6379{{ if eq (include "vedette.mode" .) "nodes" }}, targetPort: master{{ end }}}
{{- end }}
{{- if include "vedette.labelsMaster" . }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "vedette.metadata" (list . "" "server") | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- include "vedette.metadata" (list . "" "server") | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [patch]
    resourceNames:
      {{- range until (int .Values.server.replicas) }}
      - {{ $name }}-{{ . }}
      {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- include "vedette.metadata" (list . "" "server") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}}
{{- end }}
