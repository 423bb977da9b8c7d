apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
clusterDNS: [10.88.0.1]
clusterDomain: cluster.local
resolvConf: ""
# Only the sandbox can reach this address.
address: 10.88.0.1
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
# Change nothing on the machine.
protectKernelDefaults: true
oomScoreAdj: 0
volumePluginDir: /var/lib/kubelet/volume-plugins
# A nearly full disk must cost neither images nor pods.
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}
