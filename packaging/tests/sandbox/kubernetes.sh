#!/bin/bash
# Starts a Kubernetes cluster of one node in the sandbox, with the images and a default storage class.
set -euo pipefail
here=$(dirname "$0")
# shellcheck source=packaging/tests/sandbox/daemons.sh
. "$here/daemons.sh"
node=10.88.0.1 pods=10.88.0.0/16 services=10.96.0.0/16
login=--kubeconfig=.kube/config

ip link add cni0 address 02:00:00:00:00:01 up type bridge # Otherwise its MAC address changes as pods come and go.
ip address add $node/16 dev cni0
ip route add $services dev cni0
sysctl -q net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
install -D -t /run/cni-config "$here/pods.conflist"

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=sandbox \
  -addext subjectAltName=IP:$node,IP:10.96.0.1 -keyout key -out certificate 2> openssl.log
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" > tokens
{
  kubectl config set-cluster sandbox --server=https://$node:6443 --certificate-authority=certificate --embed-certs
  kubectl config set-credentials admin --token="$token"
  kubectl config set-context sandbox --cluster=sandbox --user=admin
  kubectl config use-context sandbox
} > /dev/null

daemon etcd --unsafe-no-fsync
daemon kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=$node --service-cluster-ip-range=$services \
  --tls-cert-file=certificate --tls-private-key-file=key --token-auth-file=tokens --authorization-mode=RBAC \
  --service-account-key-file=certificate --service-account-signing-key-file=key --service-account-issuer=https://$node:6443 \
  --kubelet-preferred-address-types=InternalIP
start_containerd
for archive in images/*; do ctr --namespace=k8s.io images import "$archive" > /dev/null; done
await kubectl get --raw=/readyz

daemon kube-controller-manager $login --leader-elect=false --secure-port=0 --root-ca-file=certificate \
  --flex-volume-plugin-dir=/var/lib/kubelet/volume-plugins
daemon kube-scheduler $login --leader-elect=false --secure-port=0
daemon kubelet $login --config="$here/kubelet.yaml" --node-ip=$node --max-open-files="$(ulimit -Hn)"
daemon coredns -conf "$here/Corefile"
await kubectl get node sandbox
# The last two flags leave the machine's settings alone.
daemon kube-proxy $login --proxy-mode=iptables --cluster-cidr=$pods --conntrack-max-per-core=0 --oom-score-adj=0

{
  cat << END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  # No volume is used twice.
  for volume in /var/lib/volumes/volume-{1..100}; do
    mkdir -p "$volume"
    cat << END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ${volume##*/}}
spec:
  storageClassName: local
  capacity: {storage: 16Gi}
  accessModes: [ReadWriteOnce]
  local: {path: $volume}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
END
  done
} | kubectl create --filename=- > /dev/null
await kubectl wait --for=condition=Ready node/sandbox
echo "Kubernetes is ready after $SECONDS s."
