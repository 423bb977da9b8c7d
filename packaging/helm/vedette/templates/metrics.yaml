{{- if .Values.metrics.enabled }}
apiVersion: v1
kind: Service
metadata: {{- include "vedette.metadata" (list . "-metrics" "metrics") | nindent 2 }}
spec:
  clusterIP: None
  # A server that is loading or failing must be scraped too.
  publishNotReadyAddresses: true
  selector: {{- include "vedette.selector" (list . "server") | nindent 4 }}
  ports:
    - {name: metrics, port: 9121}
{{- end }}
{{- if .Values.metrics.serviceMonitor.enabled }}
{{- if not (or .Values.metrics.enabled .Values.console.enabled) }}
{{- fail "metrics.serviceMonitor.enabled needs metrics.enabled or console.enabled" }}
{{- end }}
{{- $console := and .Values.console.enabled (not (and (eq (include "vedette.mode" .) "nodes") .Values.metrics.enabled)) }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "vedette.metadata" (list . "" "metrics") | nindent 2 }}
    {{- with .Values.metrics.serviceMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels: {{- include "vedette.selector" (list . (ternary "console" "metrics" $console)) | nindent 6 }}
  endpoints:
    - port: {{ ternary "http" "metrics" $console }}
      interval: {{ .Values.metrics.serviceMonitor.interval }}
      honorLabels: true
{{- end }}
