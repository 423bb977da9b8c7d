# nodes:      recommended. Three pods behind one Service, for any client. No acknowledged write is lost in a failover.
# standalone: one server.
# sentinel:   a master, replicas and sentinels. A failover may lose the latest writes.
# quorum:     the same, but a write is acknowledged only when it survives a failover.
# cluster:    several shards, each a master with replicas.
# Default: nodes for a new installation. An installed release keeps its mode, which can change only between sentinel and quorum.
# Set it for a reinstallation over kept volumes, and with tools that only run `helm template`, which cannot see the installed mode.
mode: ""

# The prefix of all object names. Default: the release name, followed by "-vedette" unless it contains that.
fullnameOverride: ""

# The cluster's DNS domain. Nodes mode needs it for the pods' full host names.
clusterDomain: cluster.local

# With true, an upgrade restarts no server or sentinel; a pod gets the changes when you delete it.
pauseRollout: false

image:
  repository: vedette
  tag: ""  # default: the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: []

# The password of servers and sentinels. Without an existing Secret or a value, the chart generates one and keeps it.
auth:
  existingSecret: ""
  existingSecretKey: password
  password: ""

# The secret that authenticates the event bus, with the same three sources. Not used in standalone mode.
clusterSecret:
  existingSecret: ""
  existingSecretKey: cluster-secret
  value: ""

tls:
  enabled: false
  # A Secret with tls.crt, tls.key and ca.crt. The certificate must allow both server and client authentication.
  existingSecret: ""
  # Whether clients need a certificate: "yes", "no" or "optional".
  authClients: "yes"

server:
  # The number of servers in nodes, sentinel and quorum mode, including the master.
  replicas: 3
  # Nodes mode only. Above 0, the pods form a Redis Cluster with this many shards of three copies each, for cluster clients.
  # An upgrade changes the number, but not from or to 0.
  shards: 0
  # Lines for redis.conf, which override the chart's. They cannot change the default user's password.
  config: ""
  javaOptions: ""
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  persistence:
    # false keeps the data only for the lifetime of the pod. Nodes, quorum and cluster mode need true.
    enabled: true
    size: 4Gi
    storageClass: ""
  # Includes the failover and the final snapshot. For up to half of it, a stopping pod waits for another that is down.
  terminationGracePeriodSeconds: 300
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  podLabels: {}
  priorityClassName: ""
  # Only topologyKey is required. The defaults are maxSkew 1, DoNotSchedule and a selector for these pods.
  topologySpreadConstraints: []
  # Further volumes of the pod, and their mounts in the main container.
  extraVolumes: []
  extraVolumeMounts: []

# Nodes mode uses only masterName and downAfterMilliseconds.
sentinel:
  replicas: 3
  masterName: mymaster
  # By default, nodes replace a lost master within a second, and separate sentinels wait 5000 ms.
  downAfterMilliseconds: null
  resources:
    requests: {cpu: 100m, memory: 384Mi}
    limits: {memory: 384Mi}
  # The volume holds the sentinel's votes, so it is not optional.
  persistence:
    size: 64Mi
    storageClass: ""
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  podLabels: {}
  priorityClassName: ""
  topologySpreadConstraints: []
  extraVolumes: []
  extraVolumeMounts: []

cluster:
  # Raising either of these adds the new pods to the cluster. Lowering one drains the surplus pods first.
  shards: 3
  replicasPerShard: 1
  # An upgrade that adds a shard gives all shards equal shares of the slots. With false, a new shard gets none.
  rebalance: true
  # Turns quorum mode on in every shard. Needs at least two replicas per shard: with one, the writes of a shard
  # stop when either of its pods is down.
  writeQuorum: false

# "required" keeps servers on different nodes, and sentinels too. "preferred" also runs on fewer nodes than pods.
# Default: required, but preferred in cluster mode.
antiAffinity: ""

zone:
  # The node label that becomes the availability-zone of servers and sentinels, usually topology.kubernetes.io/zone.
  # It needs a ClusterRole to read nodes, which the chart creates. Default: the pod's own topology.kubernetes.io/zone label.
  nodeLabel: ""

# An admission policy that refuses to remove undrained pods by `kubectl scale`, or by a rollback to an older chart.
# Needs Kubernetes 1.30, and permission to create cluster-wide objects.
scaleDownPolicy:
  enabled: false

# A CronJob that writes verified backups to a volume.
backup:
  enabled: false
  schedule: "0 3 * * *"
  timeZone: ""
  # The number of backups to keep. The volume needs space for one more.
  keep: 7
  # Ends a stuck backup, which would block the later ones.
  activeDeadlineSeconds: 21600
  # Default: 100m CPU and 256Mi. Memory use depends on the largest value.
  resources: {}
  persistence:
    # Without it, the chart creates the claim NAME-backup, which `helm uninstall` keeps.
    existingClaim: ""
    size: 16Gi
    storageClass: ""

# The pods of all Jobs, including backups. They have the servers' nodeSelector, tolerations and priorityClassName.
jobs:
  podLabels: {}
  podAnnotations: {}

# The Service NAME-master, which always leads to the current master. With sentinels, a sidecar labels the master's pod,
# so the chart creates a Role that may patch the server pods. Not used in cluster mode.
masterService:
  enabled: true
  type: ClusterIP
  annotations: {}

# Applies a changed password without a restart, and labels the master. Not used in nodes mode.
sidecar:
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 64Mi}

metrics:
  # Port 9121 of each server, behind the Service NAME-metrics.
  enabled: true
  # Needs the Prometheus Operator. With the console, it scrapes that instead, which also covers the sentinels.
  # In nodes mode, it scrapes every node.
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}

# In nodes mode, each node has a console, and only enabled, allowedHosts and extraArgs apply.
console:
  enabled: true
  # Host names under which browsers reach it, besides the Service's and localhost.
  allowedHosts: []
  extraArgs: []
  resources:
    requests: {cpu: 100m, memory: 384Mi}
    limits: {memory: 384Mi}
  # Users, the audit log and the history.
  persistence:
    size: 1Gi
    storageClass: ""
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  podLabels: {}
  priorityClassName: ""
  extraVolumes: []
  extraVolumeMounts: []

podDisruptionBudget:
  enabled: true

networkPolicy:
  # Only the release's own pods can reach the Hazelcast, event-bus and cluster ports.
  enabled: true
  # NetworkPolicy peers that may reach the client ports, the metrics port and the console. An empty list allows everyone.
  clients: []
  metrics: []
  console: []
