{{- if and (.Values.scaleDownPolicy).enabled (ne (include "vedette.mode" .) "standalone") }}
{{- $name := include "vedette.name" . }}
{{- $suffix := printf ".%s.scale-down" .Release.Namespace }}
# Older charts and `kubectl scale` run no hook. They do not set the annotation either, which is how this policy recognizes them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {{- include "vedette.metadata" (list . $suffix "shrink") | nindent 2 }}
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ .Release.Namespace | quote }}}
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets, statefulsets/scale]
        resourceNames: [{{ $name }}, {{ $name }}-sentinel]
  variables:
    - {name: replicas, expression: "object.?spec.?replicas.orValue(0)"}
  validations:
    - expression: >-
        variables.replicas == 0 || variables.replicas >= oldObject.?spec.?replicas.orValue(0)
        || object.metadata.?annotations[?'vedette.dev/replicas'].orValue('') == string(variables.replicas)
      message: The pods have not been drained. First lower their number with helm upgrade and the current chart.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {{- include "vedette.metadata" (list . $suffix "shrink") | nindent 2 }}
spec:
  policyName: {{ $name }}{{ $suffix }}
  validationActions: [Deny]
{{- end }}
