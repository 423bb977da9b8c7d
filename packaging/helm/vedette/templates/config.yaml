{{- $name := include "vedette.name" . }}
{{- if and (has (include "vedette.mode" .) (list "nodes" "quorum" "cluster")) (not .Values.server.persistence.enabled) }}
{{- fail (printf "%s mode needs server.persistence.enabled, because each server stores its identity" (include "vedette.mode" .)) }}
{{- end }}
{{- if and (has (include "vedette.mode" .) (list "nodes" "quorum")) (lt (int .Values.server.replicas) 3) }}
{{- fail (printf "%s mode needs server.replicas of at least 3, or no write is accepted while one server is down" (include "vedette.mode" .)) }}
{{- end }}
{{- if and (eq (include "vedette.mode" .) "cluster") .Values.cluster.writeQuorum (lt (int .Values.cluster.replicasPerShard) 2) }}
{{- fail "cluster.writeQuorum needs cluster.replicasPerShard of at least 2, or no write is accepted while one server is down" }}
{{- end }}
{{- if and (eq (include "vedette.mode" .) "nodes") (regexMatch "(?im)^[\\s\"']*(aclfile|user[\\s\"']+default)[\\s\"']" .Values.server.config) }}
{{- fail "in nodes mode, an aclfile or a 'user default' line would replace the chart's password. Use 'user' lines for other users, or 'vedette group set-user'" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "vedette.metadata" (list . "" "config") | nindent 2 }}
data:
  # The master address, host names and passwords are added at each start.
  redis.conf: | {{- include "vedette.redisConf" . | nindent 4 }}
  {{- with .Values.server.shards }}
  shards: "{{ int . }}"
  {{- end }}
  {{- if include "vedette.hasSentinels" . }}
  sentinel.conf: | {{- include "vedette.sentinelConf" . | nindent 4 }}
  {{- end }}
{{- if and (include "vedette.hasBus" .) (ne (include "vedette.mode" .) "nodes") }}
  cluster.xml: |
    <hazelcast xmlns="http://www.hazelcast.com/schema/config">
      <cluster-name>{{ $name }}</cluster-name>
      <properties>
        <property name="hazelcast.partition.count">31</property>
      </properties>
      <network>
        <port port-count="1">5701</port>
        <join>
          <auto-detection enabled="false"/>
          <kubernetes enabled="true">
            <service-dns>{{ $name }}-cluster</service-dns>
          </kubernetes>
        </join>
      </network>
    </hazelcast>
---
# Servers, sentinels and the console find one another through this Service.
apiVersion: v1
kind: Service
metadata: {{- include "vedette.metadata" (list . "-cluster" "bus") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: {{ $name }}
  ports:
    - {name: hazelcast, port: 5701}
    - {name: event-bus, port: 5711}
{{- end }}
