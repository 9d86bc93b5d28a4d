# One Kubernetes node without a registry, for inside.sh. `docker save IMAGE | ctr -n k8s.io images import -` loads an image.
POD_RANGE=10.244.0.0/24
SERVICE_RANGE=10.78.0.0/24

start_api_server() {
  local token
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >/run/tokens.csv
  openssl ecparam -name prime256v1 -genkey -noout -out /run/accounts.key
  cat >"$KUBECONFIG" <<END
apiVersion: v1
kind: Config
current-context: test
contexts: [{ name: test, context: { cluster: test, user: admin } }]
clusters: [{ name: test, cluster: { server: "https://$NODE_ADDRESS:6443", certificate-authority: /run/certs/apiserver.crt } }]
users: [{ name: admin, user: { token: "$token" } }]
END
  daemon etcd --data-dir /run/etcd
  daemon kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir /run/certs --token-auth-file /run/tokens.csv \
    --advertise-address "$NODE_ADDRESS" --service-cluster-ip-range "$SERVICE_RANGE" \
    --service-account-{,signing-}key-file=/run/accounts.key --service-account-issuer test \
    --kubelet-preferred-address-types InternalIP
  wait_until kubectl get --raw /readyz
}

start_containerd() {
  mkdir /run/pod-network
  cat >/run/pod-network/bridge.conf <<END
{
  "cniVersion": "0.4.0", "name": "pods", "type": "bridge", "bridge": "pods", "isDefaultGateway": true,
  "hairpinMode": true, "ipam": { "type": "host-local", "subnet": "$POD_RANGE" }
}
END
  cat >/run/containerd.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "docker.io/library/pause:latest"
restrict_oom_score_adj = true
cni = { conf_dir = "/run/pod-network", bin_dir = "/usr/lib/cni" }
END
  daemon containerd --config /run/containerd.toml
  wait_until ctr version
}

start_node() {
  tar -c -C /usr/bin catatonit | docker import --change 'ENTRYPOINT ["/catatonit", "-P"]' - pause >/dev/null
  docker save pause | ctr -n k8s.io images import - >/dev/null
  # Without a fixed address, the bridge would take another one whenever a pod leaves.
  ip link add pods address 02:00:00:00:00:01 type bridge
  ip link set pods up
  ip route add "$SERVICE_RANGE" dev pods
  echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables
  daemon kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
  daemon kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
  daemon kubelet --kubeconfig "$KUBECONFIG" --node-ip "$NODE_ADDRESS" --cgroups-per-qos=false \
    --enforce-node-allocatable= --fail-swap-on=false --oom-score-adj 0 --eviction-hard= --image-gc-high-threshold 100 \
    --cluster-dns "$NODE_ADDRESS" --cluster-domain cluster.local --resolv-conf=
  wait_until kubectl wait --for=condition=Ready node/node1
  # The size of the connection table belongs to the whole machine, and 0 leaves it alone.
  daemon kube-proxy --kubeconfig "$KUBECONFIG" --cluster-cidr "$POD_RANGE" --conntrack-max-per-core 0 --oom-score-adj 0
  start_dns
  create_volume first
  create_volume second
}

start_dns() {
  cat >/run/Corefile <<END
. {
  bind $NODE_ADDRESS
  kubernetes cluster.local {
    kubeconfig $KUBECONFIG test
  }
}
END
  daemon coredns -conf /run/Corefile
  wait_until getent hosts kubernetes.default.svc.cluster.local
}

# Like a new disk, it belongs to root and has a lost+found.
create_volume() {
  mkdir -p "/var/lib/volumes/$1"
  mkdir -m 700 "/var/lib/volumes/$1/lost+found"
  kubectl create -f - >/dev/null <<END
apiVersion: v1
kind: PersistentVolume
metadata: { name: $1 }
spec:
  capacity: { storage: 100Gi }
  accessModes: [ReadWriteOnce]
  local: { path: /var/lib/volumes/$1 }
  nodeAffinity:
    required:
      nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: Exists }] }]
END
}
