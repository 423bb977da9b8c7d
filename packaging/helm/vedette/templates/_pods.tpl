{{/* The part of a pod's spec that all pods share. Argument: (list $ the component's values). */}}
{{- define "vedette.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 999
  runAsGroup: 999
  fsGroup: 999
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with (first .).Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with (last .).priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
{{- with (last .).nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with (last .).tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* Argument: (list $ component). */}}
{{- define "vedette.antiAffinity" -}}
{{- $values := (first .).Values -}}
affinity:
  podAntiAffinity:
    {{- if eq ($values.antiAffinity | default (ternary "preferred" "required" (eq (include "vedette.mode" (first .)) "cluster"))) "required" }}
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {{- include "vedette.selector" . | nindent 12 }}
    {{- else }}
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- include "vedette.selector" . | nindent 14 }}
    {{- end }}
{{- end }}

{{/* The part that all containers share. It ends with the list of mounts, which the caller may extend. */}}
{{- define "vedette.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: data, mountPath: /data}
  - {name: tmp, mountPath: /tmp}
  - {name: config, mountPath: /config, readOnly: true}
  - {name: secrets, mountPath: /secrets, readOnly: true}
  {{- if .Values.tls.enabled }}
  - {name: tls, mountPath: /tls, readOnly: true}
  {{- end }}
{{- end }}

{{/* The volumes of vedette.container, except for data. */}}
{{- define "vedette.volumes" -}}
- name: tmp
  emptyDir: {}
- name: config
  configMap: {name: {{ include "vedette.name" . }}}
- name: secrets
  projected:
    defaultMode: 0440
    sources:
      - secret:
          name: {{ include "vedette.authSecret" . }}
          items: [{key: {{ .Values.auth.existingSecretKey | quote }}, path: password}]
      {{- if include "vedette.hasBus" . }}
      - secret:
          name: {{ .Values.clusterSecret.existingSecret | default (printf "%s-cluster" (include "vedette.name" .)) }}
          items: [{key: {{ .Values.clusterSecret.existingSecretKey | quote }}, path: cluster-secret}]
      {{- end }}
{{- if .Values.tls.enabled }}
- name: tls
  secret:
    secretName: {{ required "tls.enabled needs tls.existingSecret" .Values.tls.existingSecret }}
    defaultMode: 0440
{{- end }}
{{- end }}

{{/* The environment of vedette-member. Argument: (list $ name-of-the-StatefulSet port). */}}
{{- define "vedette.memberEnv" -}}
{{- $root := first . -}}
- name: POD
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
- name: NAMESPACE
  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
- {name: NAME, value: "$(POD).{{ index . 1 }}.$(NAMESPACE).svc"}
- {name: PORT, value: "{{ last . }}"}
- {name: PASSWORD_FILE, value: /secrets/password}
{{- if $root.Values.tls.enabled }}
- {name: TLS_DIR, value: /tls}
{{- end }}
{{- if include "vedette.hasSentinels" $root }}
- {name: MASTER_NAME, value: {{ $root.Values.sentinel.masterName | quote }}}
- name: SENTINELS
  value: {{ include "vedette.hosts" (list (printf "%s-sentinel" (include "vedette.name" $root)) $root.Values.sentinel.replicas) }}
{{- end }}
{{- end }}

{{/* The environment that a server has in every mode. */}}
{{- define "vedette.serverEnv" -}}
{{ include "vedette.zoneEnv" . }}
- {name: PEER_WAIT_SECONDS, value: "{{ div .Values.server.terminationGracePeriodSeconds 2 }}"}
{{- with .Values.server.javaOptions }}
- {name: VEDETTE_JAVA_OPTS, value: {{ . | quote }}}
{{- end }}
{{- end }}

{{/* The arguments for joining the Hazelcast cluster, as list items. */}}
{{- define "vedette.busArgs" -}}
- --cluster-config
- /config/cluster.xml
{{ include "vedette.busKeyArgs" . }}
{{- end }}

{{- define "vedette.busKeyArgs" -}}
- --cluster-secret-file
- /secrets/cluster-secret
{{- if .Values.tls.enabled }}
- --cluster-cert-file
- /tls/tls.crt
- --cluster-key-file
- /tls/tls.key
- --cluster-ca-cert-file
- /tls/ca.crt
{{- end }}
{{- end }}

{{- define "vedette.probes" -}}
startupProbe:
  exec: {command: [vedette-member, alive]}
  periodSeconds: 5
  timeoutSeconds: 7
  # Startup includes waiting for the other members.
  failureThreshold: 120
livenessProbe:
  exec: {command: [vedette-member, alive]}
  periodSeconds: 20
  timeoutSeconds: 7
  failureThreshold: 6
readinessProbe:
  exec: {command: [vedette-member, ready]}
  periodSeconds: 5
  timeoutSeconds: 7
{{- end }}

{{/* Argument: the persistence values. */}}
{{- define "vedette.claim" -}}
volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      {{- with .storageClass }}
      storageClassName: {{ . | quote }}
      {{- end }}
      resources: {requests: {storage: {{ .size | quote }}}}
{{- end }}

{{/* Argument: (list $ name-suffix component). */}}
{{- define "vedette.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "vedette.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "vedette.selector" . | nindent 6 }}
{{- end }}

{{/* Argument: the podLabels value. */}}
{{- define "vedette.podLabels" -}}
{{- range $label, $_ := . }}
{{- if or (has $label (list "app.kubernetes.io/name" "app.kubernetes.io/component")) (hasPrefix "vedette.dev/" $label) }}
{{- fail (printf "podLabels cannot set %s, because the chart selects pods by it" $label) }}
{{- end }}
{{- end }}
{{- toYaml . }}
{{- end }}

{{/* Argument: (list $ constraints component). A constraint without a selector applies to the component's pods. */}}
{{- define "vedette.topologySpread" -}}
{{- $selector := dict "matchLabels" (include "vedette.selector" . | fromYaml) -}}
topologySpreadConstraints:
  {{- range index . 1 }}
  {{- $constraint := merge (deepCopy .) (dict "maxSkew" 1 "whenUnsatisfiable" "DoNotSchedule") }}
  {{- list (set $constraint "labelSelector" (.labelSelector | default $selector)) | toYaml | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The environment from which a server or sentinel gets its zone. */}}
{{- define "vedette.zoneEnv" -}}
{{- if (.Values.zone).nodeLabel -}}
- {name: ZONE_FILE, value: /tmp/zone}
{{- else -}}
- name: ZONE
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
{{- end }}
{{- end }}

{{/* An init container, as a list item. */}}
{{- define "vedette.zoneContainer" -}}
- name: zone
  args: [vedette-member, zone]
  env:
    - name: NODE
      valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
    - {name: ZONE_LABEL, value: {{ .Values.zone.nodeLabel | quote }}}
    {{- include "vedette.zoneEnv" . | nindent 4 }}
  resources: {{- toYaml .Values.sidecar.resources | nindent 4 }}
  {{- include "vedette.container" . | nindent 2 }}
    - {name: api, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
{{- end }}

{{- define "vedette.apiVolume" -}}
# The main container never gets the API token.
- name: api
  projected:
    sources:
      - serviceAccountToken: {path: token}
      - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
{{- end }}
