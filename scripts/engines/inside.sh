# The first process in the namespaces of scripts/with-cluster. It starts the engine and runs the command.
set -euo pipefail
[ $$ = 1 ] || { echo "run scripts/with-cluster instead" >&2 && exit 2; }
home=$1 work=$2 engine=$3
source "$(dirname "$0")/packages.sh"
source "$(dirname "$0")/kubernetes.sh"
NODE_ADDRESS=10.77.0.1

daemon() { "$@" >"/var/log/$1.log" 2>&1 </dev/null & }

wait_until() {
  local deadline=$((SECONDS + 180))
  until "$@" >/var/log/waiting.log 2>&1; do
    if [ "$SECONDS" -gt "$deadline" ]; then
      echo "the engine does not start, because this keeps failing: $*" >&2
      tail -n 5 /var/log/*.log >&2
      exit 1
    fi
    sleep 1
  done
}

isolate() {
  mount -t tmpfs tmpfs /run
  mkdir "$work"/{lib,log,tmp}
  mount --bind "$work/lib" /var/lib
  mount --bind "$work/log" /var/log
  export PATH=$home/debian/usr/bin:$home/conda/bin:$PATH:/usr/sbin:$home/debian/bin TMPDIR=$work/tmp
  export KUBECONFIG=/run/kubeconfig KUBECACHEDIR=/run/kubecache DOCKER_CONFIG=/run/docker-client
  unset DOCKER_{HOST,CONTEXT,TLS_VERIFY,CERT_PATH} {HTTP,HTTPS,ALL}_PROXY {http,https,all}_proxy
  mkdir -p "$DOCKER_CONFIG/cli-plugins"
  ln -s "$home/conda/bin/docker-compose" "$DOCKER_CONFIG/cli-plugins"
  hostname node1
  ip link set lo up
  ip address add "$NODE_ADDRESS/32" dev lo
}

# Docker and the kubelet would change these for the whole machine, so they get copies. The network's are our own.
protect_kernel_settings() {
  mount --bind /proc/sys /proc/sys
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,ro /proc/sys
  for key in vm/{overcommit_memory,panic_on_oom} kernel/{panic,panic_on_oops,keys/root_maxkeys,keys/root_maxbytes}; do
    cat "/proc/sys/$key" >"/run/${key//\//.}"
    mount --bind "/run/${key//\//.}" "/proc/sys/$key"
  done
}

# A new mount shows only this namespace's control groups.
remount_control_groups() {
  local target type options
  while read -r target type options; do
    umount "$target"
    mount -t "$type" -o "$options" "$type" "$target"
  done <<<"$(findmnt --raw --noheadings --types cgroup,cgroup2 --output TARGET,FSTYPE,FS-OPTIONS)"
  if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
    mkdir /sys/fs/cgroup/init
    echo 1 >/sys/fs/cgroup/init/cgroup.procs
    sed -E 's/(\w+)/+\1/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
  fi
}

prepare_for_containers() {
  overlay_packages "$work" "$home/debian" usr etc opt
  for name in ip{,6}tables{,-save,-restore}; do ln -sf xtables-nft-multi "/usr/sbin/$name"; done
  rm -f /etc/resolv.conf
  echo "nameserver $NODE_ADDRESS" >/etc/resolv.conf
  protect_kernel_settings
  remount_control_groups
  echo 1 >/proc/sys/net/ipv4/ip_forward
}

start_docker() {
  echo '{}' >/run/daemon.json
  daemon dockerd --config-file /run/daemon.json "$@"
  wait_until docker version
}

isolate
case $engine in
  api)
    start_api_server
    ;;
  compose)
    prepare_for_containers
    start_docker
    ;;
  kubernetes)
    prepare_for_containers
    start_containerd
    start_docker --containerd /run/containerd/containerd.sock --bridge none --iptables=false
    start_api_server
    start_node
    ;;
esac
# This shell stays the first process, because that one has to reap the containers' orphans.
"${@:4}"
exit
