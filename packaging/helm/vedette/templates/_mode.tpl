{{/*
The release's mode. Without a value, it is that of the installed StatefulSets, or nodes for a new installation. It fails if there is
evidence of an earlier installation whose mode is unknown. The result replaces the empty value, so that the lookups run once.
*/}}
{{- define "vedette.mode" -}}
{{- if not .Values.mode -}}
  {{- $installed := include "vedette.installedMode" . -}}
  {{- $hint := "Set mode to the one that it had; the default was sentinel before it became nodes" -}}
  {{- if not $installed -}}
    {{- if .Release.IsUpgrade -}}
      {{- fail (printf "cannot find this release's StatefulSets, so its mode is unknown. %s. For a dry run, use --dry-run=server" $hint) -}}
    {{- else if include "vedette.hasVolume" (list . "") -}}
      {{- fail (printf "the volume data-%s-0 is left from an earlier installation. %s" (include "vedette.name" .) $hint) -}}
    {{- end -}}
  {{- end -}}
  {{- $_ := set .Values "mode" ($installed | default "nodes") -}}
{{- end -}}
{{- .Values.mode -}}
{{- end }}

{{/* The mode of the installed StatefulSets. Empty if there are none, or without access to the cluster, as in `helm template`. */}}
{{- define "vedette.installedMode" -}}
{{- $name := include "vedette.name" . -}}
{{- range dig "spec" "template" "spec" "containers" list (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) -}}
  {{- if eq .name "server" -}}
    {{- $role := index .args 1 -}}
    {{- if ne $role "server" -}}
      {{- eq $role "node" | ternary "nodes" $role -}}
    {{- else -}}
      {{- with lookup "apps/v1" "StatefulSet" $.Release.Namespace (printf "%s-sentinel" $name) -}}
        {{- toJson .spec.template.spec.containers | contains "\"MUST_VOTE\"" | ternary "quorum" "sentinel" -}}
      {{- else -}}
        {{- has $.Values.mode (list "sentinel" "quorum") | ternary $.Values.mode "" | required (printf "the StatefulSet %s-sentinel is missing. Set mode to sentinel or quorum, whichever this release has" $name) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Not empty if the claim of a StatefulSet's first pod exists. Argument: (list $ name-suffix). */}}
{{- define "vedette.hasVolume" -}}
{{- $root := first . -}}
{{- if lookup "v1" "PersistentVolumeClaim" $root.Release.Namespace (printf "data-%s%s-0" (include "vedette.name" $root) (last .)) }}yes{{ end -}}
{{- end }}

{{/* Fails if the mode contradicts the installed StatefulSets or the kept volumes. Only sentinel and quorum are interchangeable. */}}
{{- define "vedette.requireSameMode" -}}
{{- $mode := include "vedette.mode" . -}}
{{- $installed := include "vedette.installedMode" . -}}
{{- $sentinels := include "vedette.hasSentinels" . -}}
{{- if $installed -}}
  {{- if not (or (eq $mode $installed) (and $sentinels (has $installed (list "sentinel" "quorum")))) -}}
    {{- fail (printf "this release cannot change to %s mode without losing data. Set mode=%s, or install a new release and import the data" $mode $installed) -}}
  {{- end -}}
{{- else if and (not $sentinels) (include "vedette.hasVolume" (list . "")) (include "vedette.hasVolume" (list . "-sentinel")) -}}
  {{- fail (printf "the kept volumes have sentinels, so they cannot be used in %s mode. Set mode to sentinel or quorum, or install under another name and import the data" $mode) -}}
{{- end -}}
{{- end }}

{{/*
The init container of a node, as a list item. `helm template | kubectl apply` has neither lookups nor hooks, and renders nodes mode by
default. Only the other modes write /data/redis.conf. A rolling update stops at the first pod that fails this check.
*/}}
{{- define "vedette.modeContainer" -}}
- name: check-mode
  args:
    - sh
    - -c
    - |
      [ -e /data/redis.conf ] || exit 0
      echo "This volume is from a release in another mode, which cannot change to nodes mode. Its data is unchanged."
      echo "Apply the chart again with the mode that the release had (sentinel if it set none), and delete this pod."
      exit 1
  resources: {{- toYaml .Values.sidecar.resources | nindent 4 }}
  terminationMessagePolicy: FallbackToLogsOnError
  {{- include "vedette.container" . | nindent 2 }}
{{- end }}

{{/* Not empty if clients must use the cluster protocol. */}}
{{- define "vedette.isSharded" -}}
{{- if or .Values.server.shards (eq (include "vedette.mode" .) "cluster") }}yes{{ end -}}
{{- end }}
