{{/*
The annotations of a StatefulSet. Argument: (list $ name count rendered-pod-template).

It fails if the upgrade would stop a ready pod while another is down. A rolling update goes from the highest number down, and waits
only for the pods that it has replaced. So it is safe, and may be the repair, if no ready pod comes before an unready one.
*/}}
{{- define "vedette.rolloutAnnotations" -}}
{{- $root := first . -}}
{{- $name := index . 1 -}}
{{- $count := int (index . 2) -}}
{{- $checksum := list (last . | fromYaml) (include "vedette.updateStrategy" $root) | toJson | sha256sum -}}
{{- $live := lookup "apps/v1" "StatefulSet" $root.Release.Namespace $name -}}
{{- if and $live (not $root.Values.pauseRollout) (ne $checksum (dig "metadata" "annotations" "checksum/pods" "" $live)) -}}
  {{- $down := list -}}
  {{- range $i := until (min $count $live.spec.replicas | int) -}}
    {{- $pod := printf "%s-%d" $name $i -}}
    {{- if not (lookup "v1" "Pod" $root.Release.Namespace $pod | include "vedette.isReady") -}}
      {{- $down = append $down $pod -}}
    {{- else if $down -}}
      {{- fail (printf "refusing to restart %s while %s is not ready. Wait for it, or repair it. If this upgrade is the repair, add --set pauseRollout=true, delete the unready pods, and then upgrade with pauseRollout=false" $pod (first $down)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
vedette.dev/replicas: "{{ $count }}"
checksum/pods: {{ $checksum }}
{{- end }}

{{/* Not empty if the pod is ready and not terminating. */}}
{{- define "vedette.isReady" -}}
{{- if not (dig "metadata" "deletionTimestamp" "" .) -}}
{{- range dig "status" "conditions" list . }}{{ if and (eq .type "Ready") (eq .status "True") }}yes{{ end }}{{ end -}}
{{- end -}}
{{- end }}

{{- define "vedette.updateStrategy" -}}
{{- if .Values.pauseRollout -}}
updateStrategy: {type: OnDelete, rollingUpdate: null}
{{- else -}}
updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
{{- end -}}
{{- end }}

{{/* Lets the others recognize a restarted pod before the next one stops. Kubernetes 1.34 ignores it with the Parallel policy. */}}
{{- define "vedette.minReadySeconds" -}}
{{- if semverCompare ">= 1.35.0-0" .Capabilities.KubeVersion.Version }}minReadySeconds: 15{{ end -}}
{{- end }}
