# Generated from packaging/helm/vedette by generate.sh. Create the Secrets first; see docs/operating/kubernetes.md.
# This is sentinel mode, in which a failover may lose writes. For a new installation, use nodes/.
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: vedette
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: config
    app.kubernetes.io/instance: vedette
data:
  # The master address, host names and passwords are added at each start.
  redis.conf: |
    appendonly yes
    min-replicas-to-write 1
    min-replicas-max-lag 5
    metrics-port 9121
    metrics-bind 0.0.0.0
  sentinel.conf: |
    # vedette-member adds the master address, host names and passwords.
  cluster.xml: |
    <hazelcast xmlns="http://www.hazelcast.com/schema/config">
      <cluster-name>vedette</cluster-name>
      <properties>
        <property name="hazelcast.partition.count">31</property>
      </properties>
      <network>
        <port port-count="1">5701</port>
        <join>
          <auto-detection enabled="false"/>
          <kubernetes enabled="true">
            <service-dns>vedette-cluster</service-dns>
          </kubernetes>
        </join>
      </network>
    </hazelcast>
---
# Servers, sentinels and the console find one another through this Service.
apiVersion: v1
kind: Service
metadata:
  name: vedette-cluster
  labels:
    app.kubernetes.io/name: vedette
    app.kubernetes.io/component: bus
    app.kubernetes.io/instance: vedette
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: vedette
  ports:
    - {name: hazelcast, port: 5701}
    - {name: event-bus, port: 5711}
