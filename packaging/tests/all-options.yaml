# Values that turn on the optional parts of the chart.
server:
  podLabels: {team: server}
  priorityClassName: high
  topologySpreadConstraints: &spread [{topologyKey: topology.kubernetes.io/zone}]
  extraVolumes: &volumes [{name: extra, emptyDir: {}}]
  extraVolumeMounts: &mounts [{name: extra, mountPath: /extra}]
sentinel:
  podLabels: {team: sentinel}
  priorityClassName: high
  topologySpreadConstraints: *spread
  extraVolumes: *volumes
  extraVolumeMounts: *mounts
console:
  podLabels: {team: console}
  priorityClassName: high
  extraVolumes: *volumes
  extraVolumeMounts: *mounts
jobs:
  podLabels: {team: jobs}
  podAnnotations: {sidecar.istio.io/inject: "false"}
zone: {nodeLabel: topology.kubernetes.io/zone}
backup: {enabled: true, timeZone: Etc/UTC}
