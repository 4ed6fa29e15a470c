#!/usr/bin/env bash
# Runs a real etcd, kube-apiserver, kube-controller-manager and kube-scheduler on 127.0.0.1 for the duration of a command:
#   start.sh COMMAND [ARGUMENT...]
# The command gets KUBECONFIG, a real kubectl on its PATH, and the CONTROL_PLANE_ variables below. PORT (default 26443)
# and the next two ports are used. The programs are installed once from conda-forge, with micromamba.
set -euo pipefail
[ $# -gt 0 ] || { sed -n '2,5s/^# //p' "$0" >&2; exit 2; }
tools=${XDG_CACHE_HOME:-$HOME/.cache}/real-control-plane
if [ ! -x "$tools/bin/kubectl" ]; then
  command -v micromamba >/dev/null || { echo 'micromamba is required to install the control plane.' >&2; exit 2; }
  micromamba create -y -q -p "$tools" -c conda-forge kubernetes-server kubernetes-client etcd >&2
fi

dir=$(mktemp -d) port=${PORT:-26443} pids=()
trap 'kill -9 "${pids[@]}" 2>/dev/null || true; wait 2>/dev/null || true; rm -rf "$dir"' EXIT
start() { "$@" >"$dir/$1.log" 2>&1 & pids+=($!); }
export PATH=$tools/bin:$PATH KUBECONFIG=$dir/admin.conf KUBECACHEDIR=$dir/cache CONTROL_PLANE_DIRECTORY=$dir
export CONTROL_PLANE_ETCD=http://127.0.0.1:$((port + 1))
token=$(openssl rand -hex 16)

# The command deletes keys from etcd, so it must never reach one that was already running.
for each in "$port" $((port + 1)) $((port + 2)); do
  if (exec 3<>"/dev/tcp/127.0.0.1/$each") 2>/dev/null; then echo "Port $each is in use. Set PORT." >&2; exit 2; fi
done

echo "$token,admin,admin,system:masters" >"$dir/tokens.csv"
openssl genrsa -out "$dir/sa.key" 2048 2>/dev/null
kubectl config set-cluster real --server "https://127.0.0.1:$port" --certificate-authority "$dir/apiserver.crt" >/dev/null
kubectl config set-credentials admin --token "$token" >/dev/null
kubectl config set-context real --cluster real --user admin >/dev/null
kubectl config use-context real >/dev/null

start etcd --data-dir "$dir/etcd" --listen-client-urls "$CONTROL_PLANE_ETCD" --advertise-client-urls "$CONTROL_PLANE_ETCD" \
  --listen-peer-urls "http://127.0.0.1:$((port + 2))" --unsafe-no-fsync --max-txn-ops 10000
start kube-apiserver --etcd-servers "$CONTROL_PLANE_ETCD" --cert-dir "$dir" --bind-address 127.0.0.1 --secure-port "$port" \
  --advertise-address 127.0.0.1 --endpoint-reconciler-type none --token-auth-file "$dir/tokens.csv" \
  --authorization-mode Node,RBAC --allow-privileged --service-cluster-ip-range 10.96.0.0/12 \
  --service-account-key-file "$dir/sa.key" --service-account-signing-key-file "$dir/sa.key" \
  --service-account-issuer https://kubernetes.default.svc.cluster.local
for _ in $(seq 120); do
  kubectl get --raw /readyz >/dev/null 2>&1 && break
  kill -0 "${pids[@]}" 2>/dev/null || break
  sleep 1
done
kubectl get --raw /readyz >/dev/null 2>&1 || { tail -n 3 "$dir/etcd.log" "$dir/kube-apiserver.log" >&2; exit 1; }

# Without the node lifecycle controller, nodes stay Ready although they have no kubelet.
start kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false \
  --controllers '*,-node-lifecycle-controller' --service-account-private-key-file "$dir/sa.key" \
  --root-ca-file "$dir/apiserver.crt" --pvclaimbinder-sync-period 1s --kube-api-qps 200 --kube-api-burst 200
start kube-scheduler --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false
for _ in $(seq 60); do kubectl get serviceaccount default -n kube-system >/dev/null 2>&1 && break; sleep 1; done
"$@"
