{{- if eq .Values.mode "cluster" }}
{{- $name := include "vedette.name" . }}
# The first contact for cluster clients: any ready server.
apiVersion: v1
kind: Service
metadata: {{- include "vedette.metadata" (list . "-client" "server") | nindent 2 }}
spec:
  selector: {{- include "vedette.selector" (list . "server") | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
---
# Creates, finishes or extends the cluster. It is not a hook: with --wait, hooks run only once the servers are ready, and
# those are ready only once they have joined. A Job cannot be changed, so each revision has its own.
apiVersion: batch/v1
kind: Job
{{- $revision := list .Release.Revision .Chart.Version .Chart.AppVersion (omit .Values "auth" "clusterSecret") .Values.auth.existingSecret .Values.clusterSecret.existingSecret }}
metadata: {{- include "vedette.metadata" (list . (printf "-create-%s" (toJson $revision | sha256sum | trunc 8)) "create") | nindent 2 }}
spec:
  # An attempt can fail while a rolling update restarts the servers.
  backoffLimit: 20
  template:
    metadata:
      labels:
        # Not the name label, which would make it a Hazelcast member.
        vedette.dev/client-of: {{ $name }}
    spec:
      restartPolicy: OnFailure
      {{- include "vedette.pod" (list . .Values.server) | nindent 6 }}
      containers:
        - name: create
          args: [vedette-member, create-cluster]
          env:
            {{- include "vedette.memberEnv" (list . $name 6379) | nindent 12 }}
            - {name: NODES, value: "{{ include "vedette.hosts" (list $name (include "vedette.serverCount" .)) }}"}
            - {name: REPLICAS, value: "{{ .Values.cluster.replicasPerShard }}"}
            - {name: REBALANCE, value: "{{ ne (toString .Values.cluster.rebalance) "false" }}"}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
          {{- include "vedette.container" . | nindent 10 }}
      volumes:
        {{- include "vedette.volumes" . | nindent 8 }}
        - name: data
          emptyDir: {}
{{- end }}
