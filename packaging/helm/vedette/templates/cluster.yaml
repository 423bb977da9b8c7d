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
# Joins the servers into a cluster, unless they already form one.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "vedette.metadata" (list . "-create" "create") | nindent 2 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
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
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
          {{- include "vedette.container" . | nindent 10 }}
      volumes:
        {{- include "vedette.volumes" . | nindent 8 }}
        - name: data
          emptyDir: {}
{{- end }}
