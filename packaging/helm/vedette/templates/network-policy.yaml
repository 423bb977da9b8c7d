{{- if .Values.networkPolicy.enabled }}
{{- $name := include "vedette.name" . }}
# Hazelcast's traffic is not encrypted, so only the members may reach its ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "vedette.metadata" (list . "" "network") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $name }}
    {{- if .Values.server.shards }}
    # A pod's servers, and its master port.
    - ports: [{port: 6379, endPort: 6411}, {port: 26379}]
    {{- else }}
    - ports: [{port: 6379}, {port: 26379}{{ if eq (include "vedette.mode" .) "nodes" }}, {port: 6390}{{ end }}]
    {{- end }}
      {{- with .Values.networkPolicy.clients }}
      from:
        {{- toYaml . | nindent 8 }}
        - podSelector:
            matchLabels:
              vedette.dev/client-of: {{ $name }}
      {{- end }}
    {{- if .Values.metrics.enabled }}
    - ports: [{port: 9121}]
      {{- with .Values.networkPolicy.metrics }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- if .Values.console.enabled }}
    - ports: [{port: 8080}]
      {{- with .Values.networkPolicy.console }}
      from: {{- toYaml (concat . $.Values.networkPolicy.metrics) | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}
