// Tests kubeadm init, join and reset.
import { expect, it } from 'vitest';
import { version } from '../../../versions.ts';
import { openRootShell } from './rootShell.ts';

it('a worker leaves and rejoins', async () => {
  const lines = [
    'kubeadm join 172.30.1.2:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification',
    'echo n | kubeadm reset 2>&1 | tail -n 2',
    'kubeadm reset -f > reset.txt; grep Delet reset.txt; ls -A /var/lib/kubelet; systemctl is-active kubelet; crictl ps -q',
    'kubeadm join 172.30.1.2:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification 2>&1 | tail -n 2',
    'ssh controlplane kubectl delete node node02; kubeadm reset -f > /dev/null 2>&1',
    "kubeadm join 172.30.1.2:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash sha256:$(openssl x509 -pubkey -noout -in <(ssh controlplane cat /etc/kubernetes/pki/ca.crt) | openssl rsa -pubin -outform der 2>/dev/null | sha256sum | cut -d' ' -f1) 2>/dev/null | sed 's/after .*/after .../'",
    "ssh controlplane kubectl get node node02 --no-headers; ssh controlplane kubectl get csr --no-headers | awk '{print $3, $4, $NF}'",
  ];
  expect(
    await (await openRootShell('node02')).session(lines),
  ).toBe(`root@node02:~# kubeadm join 172.30.1.2:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification
[preflight] Running pre-flight checks
[preflight] Some fatal errors occurred:
	[ERROR FileAvailable--etc-kubernetes-kubelet.conf]: /etc/kubernetes/kubelet.conf already exists
	[ERROR Port-10250]: Port 10250 is in use
	[ERROR FileAvailable--etc-kubernetes-pki-ca.crt]: /etc/kubernetes/pki/ca.crt already exists
[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\`
error: error execution phase preflight: preflight checks failed
To see the stack trace of this error execute with --v=5 or higher
root@node02:~# echo n | kubeadm reset 2>&1 | tail -n 2
[reset] Are you sure you want to proceed? [y/N]: error: error execution phase preflight: won't proceed; the user didn't answer (Y|y) in order to continue
To see the stack trace of this error execute with --v=5 or higher
root@node02:~# kubeadm reset -f > reset.txt; grep Delet reset.txt; ls -A /var/lib/kubelet; systemctl is-active kubelet; crictl ps -q
W0302 10:00:00.000118     319 removeetcdmember.go:105] [reset] No kubeadm config, using etcd pod spec to get data directory
[reset] Deleted contents of the etcd data directory: /var/lib/etcd
[reset] Deleting contents of directories: [/etc/kubernetes/manifests /var/lib/kubelet /etc/kubernetes/pki]
[reset] Deleting files: [/etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf]
inactive
root@node02:~# kubeadm join 172.30.1.2:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification 2>&1 | tail -n 2
error: error execution phase kubelet-start: a Node with name "node02" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node
To see the stack trace of this error execute with --v=5 or higher
root@node02:~# ssh controlplane kubectl delete node node02; kubeadm reset -f > /dev/null 2>&1
node "node02" deleted
root@node02:~# kubeadm join 172.30.1.2:6443 --token abcdef.0123456789abcdef --discovery-token-ca-cert-hash sha256:$(openssl x509 -pubkey -noout -in <(ssh controlplane cat /etc/kubernetes/pki/ca.crt) | openssl rsa -pubin -outform der 2>/dev/null | sha256sum | cut -d' ' -f1) 2>/dev/null | sed 's/after .*/after .../'
[preflight] Running pre-flight checks
[preflight] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[preflight] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/instance-config.yaml"
[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"
[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"
[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"
[kubelet-start] Starting the kubelet
[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s
[kubelet-check] The kubelet is healthy after ...
[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap

This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

root@node02:~# ssh controlplane kubectl get node node02 --no-headers; ssh controlplane kubectl get csr --no-headers | awk '{print $3, $4, $NF}'
node02   Ready   <none>   0s    v${version}
kubernetes.io/kube-apiserver-client-kubelet system:bootstrap:abcdef Approved,Issued
`);
});

it("a new cluster does not trust the old cluster's credentials", async () => {
  const lines = [
    `sysctl -w net.ipv4.ip_forward=0; kubeadm reset -f > /dev/null; kubeadm init --kubernetes-version v${version}`,
    `sysctl -w net.ipv4.ip_forward=1; kubeadm init --kubernetes-version v${version} --service-cidr 10.100.0.0/16 --token zzzzzz.0123456789abcdef | grep -e certs -e kubelet-finalize -e token`,
    "KUBECONFIG=/etc/kubernetes/admin.conf kubectl get nodes,services,csr -A --no-headers | awk '{print $1, $2, $3, $4}'",
    'kubectl get nodes 2>&1 | tail -n 1',
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# sysctl -w net.ipv4.ip_forward=0; kubeadm reset -f > /dev/null; kubeadm init --kubernetes-version v${version}
net.ipv4.ip_forward = 0
[init] Using Kubernetes version: v${version}
[preflight] Running pre-flight checks
[preflight] Some fatal errors occurred:
	[ERROR FileContent--proc-sys-net-ipv4-ip_forward]: /proc/sys/net/ipv4/ip_forward contents are not set to 1
[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\`
error: error execution phase preflight: preflight checks failed
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# sysctl -w net.ipv4.ip_forward=1; kubeadm init --kubernetes-version v${version} --service-cidr 10.100.0.0/16 --token zzzzzz.0123456789abcdef | grep -e certs -e kubelet-finalize -e token
net.ipv4.ip_forward = 1
[certs] Using certificateDir folder "/etc/kubernetes/pki"
[certs] Generating "ca" certificate and key
[certs] Generating "apiserver" certificate and key
[certs] apiserver serving cert is signed for DNS names [controlplane kubernetes kubernetes.default kubernetes.default.svc kubernetes.default.svc.cluster.local] and IPs [10.100.0.1 172.30.1.2]
[certs] Generating "apiserver-kubelet-client" certificate and key
[certs] Generating "front-proxy-ca" certificate and key
[certs] Generating "front-proxy-client" certificate and key
[certs] Generating "etcd/ca" certificate and key
[certs] Generating "etcd/server" certificate and key
[certs] etcd/server serving cert is signed for DNS names [controlplane localhost] and IPs [172.30.1.2 127.0.0.1 ::1]
[certs] Generating "etcd/peer" certificate and key
[certs] etcd/peer serving cert is signed for DNS names [controlplane localhost] and IPs [172.30.1.2 127.0.0.1 ::1]
[certs] Generating "etcd/healthcheck-client" certificate and key
[certs] Generating "apiserver-etcd-client" certificate and key
[certs] Generating "sa" key and public key
[upload-certs] Skipping phase. Please see --upload-certs
[bootstrap-token] Using token: zzzzzz.0123456789abcdef
[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles
[bootstrap-token] Configured RBAC rules to allow Node Bootstrap tokens to get nodes
[bootstrap-token] Configured RBAC rules to allow Node Bootstrap tokens to post CSRs in order for nodes to get long term certificate credentials
[bootstrap-token] Configured RBAC rules to allow the csrapprover controller automatically approve CSRs from a Node Bootstrap Token
[bootstrap-token] Configured RBAC rules to allow certificate rotation for all node client certificates in the cluster
[bootstrap-token] Configured RBAC rules to allow the API server kubelet client certificate to access the kubelet API
[bootstrap-token] Creating the "cluster-info" ConfigMap in the "kube-public" namespace
[kubelet-finalize] Updating "/etc/kubernetes/kubelet.conf" to point to a rotatable kubelet client certificate and key
kubeadm join 172.30.1.2:6443 --token zzzzzz.0123456789abcdef \\
	--discovery-token-ca-cert-hash sha256:2172071143ac205f4bf21f4ba1cf878662acf1f9f5f7c45f655b24db529d6e06 
root@controlplane:~# KUBECONFIG=/etc/kubernetes/admin.conf kubectl get nodes,services,csr -A --no-headers | awk '{print $1, $2, $3, $4}'
node/controlplane Ready control-plane 1s
default service/kubernetes ClusterIP 10.100.0.1
kube-system service/kube-dns ClusterIP 10.100.0.10
certificatesigningrequest.certificates.k8s.io/csr-twxfr 1s kubernetes.io/kube-apiserver-client-kubelet system:node:controlplane
root@controlplane:~# kubectl get nodes 2>&1 | tail -n 1
Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")
`);
});

it('individual phases recreate missing files', async () => {
  const lines = [
    'rm /etc/kubernetes/pki/apiserver.* /etc/kubernetes/manifests/kube-scheduler.yaml',
    `kubeadm init phase certs apiserver --kubernetes-version v${version} --apiserver-cert-extra-sans lab.example.com`,
    `kubeadm init phase control-plane scheduler --kubernetes-version v${version}; kubeadm init phase kubeconfig all --kubernetes-version v${version}`,
    `kubeadm init phase certs apiserver --cert-dir /tmp/none --kubernetes-version v${version}`,
    `kubeadm init phase addon; kubeadm init --skip-phases nonsense --kubernetes-version v${version}`,
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# rm /etc/kubernetes/pki/apiserver.* /etc/kubernetes/manifests/kube-scheduler.yaml
root@controlplane:~# kubeadm init phase certs apiserver --kubernetes-version v${version} --apiserver-cert-extra-sans lab.example.com
[certs] Generating "apiserver" certificate and key
[certs] apiserver serving cert is signed for DNS names [controlplane kubernetes kubernetes.default kubernetes.default.svc kubernetes.default.svc.cluster.local lab.example.com] and IPs [10.96.0.1 172.30.1.2]
root@controlplane:~# kubeadm init phase control-plane scheduler --kubernetes-version v${version}; kubeadm init phase kubeconfig all --kubernetes-version v${version}
[control-plane] Creating static Pod manifest for "kube-scheduler"
[kubeconfig] Using kubeconfig folder "/etc/kubernetes"
[kubeconfig] Using existing kubeconfig file: "/etc/kubernetes/admin.conf"
[kubeconfig] Using existing kubeconfig file: "/etc/kubernetes/super-admin.conf"
[kubeconfig] Using existing kubeconfig file: "/etc/kubernetes/kubelet.conf"
[kubeconfig] Using existing kubeconfig file: "/etc/kubernetes/controller-manager.conf"
[kubeconfig] Using existing kubeconfig file: "/etc/kubernetes/scheduler.conf"
root@controlplane:~# kubeadm init phase certs apiserver --cert-dir /tmp/none --kubernetes-version v${version}
error: error execution phase certs/apiserver: couldn't load CA certificate ca: couldn't load ca certificate authority from /tmp/none
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubeadm init phase addon; kubeadm init --skip-phases nonsense --kubernetes-version v${version}
Install required addons for passing conformance tests

Usage:
  kubeadm init phase addon [flags]
  kubeadm init phase addon [command]

Available Commands:
  all         Install all the addons
  coredns     Install the CoreDNS addon to a Kubernetes cluster
  kube-proxy  Install the kube-proxy addon to a Kubernetes cluster

Flags:
  -h, --help   help for addon

Global Flags:
      --rootfs string        The path to the 'real' host root filesystem. This will cause kubeadm to chroot into the provided path.
  -v, --v Level              number for the log level verbosity
      --vmodule moduleSpec   comma-separated list of pattern=N settings for file-filtered logging

Use "kubeadm init phase addon [command] --help" for more information about a command.
error: 
error: subcommand is required
To see the stack trace of this error execute with --v=5 or higher
[init] Using Kubernetes version: v${version}
error: invalid phase name: nonsense
To see the stack trace of this error execute with --v=5 or higher
`);
});
