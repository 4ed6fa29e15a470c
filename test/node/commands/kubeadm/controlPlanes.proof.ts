// Tests adding and removing a control plane node with an etcd member.
import { it } from 'vitest';
import { expectMasked } from '../../../masks.ts';
import { version } from '../../../versions.ts';
import { openRootShell } from './rootShell.ts';

it('a worker rejoins as a control plane node', async () => {
  const lines = [
    'kubectl delete node node01; ssh node01 kubeadm reset -f > /dev/null 2>&1',
    'K=$(kubeadm init phase upload-certs --upload-certs 2>/dev/null | tail -n 1); kubeadm token create --print-join-command --certificate-key $K > /root/join; ssh node01 "$(cat join)" 2>&1 | tail -n 11',
    "kubectl -n kube-system get configmap kubeadm-config -o yaml | sed 's/^    controllerManager: {}/    controlPlaneEndpoint: 172.30.1.2:6443\\n&/' | kubectl apply -f - 2>/dev/null",
    'ssh node01 "$(sed \'s/..$/00/\' join)" 2>&1 | tail -n 3',
    'ssh node01 "$(cat join) --ignore-preflight-errors=all" 2>/dev/null | grep -v \'^.certs\\|^.preflight\'; sleep 30',
    "kubectl get nodes --no-headers; kubectl -n kube-system get pods -l tier=control-plane --no-headers | awk '{print $1, $2}'",
    "E='--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key'; etcdctl $E member list | cut -d, -f2-",
    'kubectl -s https://172.30.2.2:6443 get nodes --no-headers | wc -l; ssh node01 grep initial-cluster /etc/kubernetes/manifests/etcd.yaml',
    'ssh node01 kubeadm reset -f | head -n 4; etcdctl $E member list | cut -d, -f2-; kubectl delete node node01; kubectl get nodes --no-headers',
  ];
  expectMasked(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# kubectl delete node node01; ssh node01 kubeadm reset -f > /dev/null 2>&1
node "node01" deleted
root@controlplane:~# K=$(kubeadm init phase upload-certs --upload-certs 2>/dev/null | tail -n 1); kubeadm token create --print-join-command --certificate-key $K > /root/join; ssh node01 "$(cat join)" 2>&1 | tail -n 11
error: error execution phase preflight: 
One or more conditions for hosting a new control plane instance is not satisfied.

unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.


To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubectl -n kube-system get configmap kubeadm-config -o yaml | sed 's/^    controllerManager: {}/    controlPlaneEndpoint: 172.30.1.2:6443\\n&/' | kubectl apply -f - 2>/dev/null
configmap/kubeadm-config configured
root@controlplane:~# ssh node01 "$(sed 's/..$/00/' join)" 2>&1 | tail -n 3
[download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace
error: error execution phase control-plane-prepare/download-certs: error downloading certs: error decoding secret data with provided key: cipher: message authentication failed
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# ssh node01 "$(cat join) --ignore-preflight-errors=all" 2>/dev/null | grep -v '^.certs\\|^.preflight'; sleep 30
[download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace
[download-certs] Saving the certificates to the folder: "/etc/kubernetes/pki"
[kubeconfig] Generating kubeconfig files
[kubeconfig] Using kubeconfig folder "/etc/kubernetes"
[kubeconfig] Writing "admin.conf" kubeconfig file
[kubeconfig] Writing "controller-manager.conf" kubeconfig file
[kubeconfig] Writing "scheduler.conf" kubeconfig file
[control-plane] Using manifest folder "/etc/kubernetes/manifests"
[control-plane] Creating static Pod manifest for "kube-apiserver"
[control-plane] Creating static Pod manifest for "kube-controller-manager"
[control-plane] Creating static Pod manifest for "kube-scheduler"
[check-etcd] Checking that the etcd cluster is healthy
[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/instance-config.yaml"
[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"
[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"
[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"
[kubelet-start] Starting the kubelet
[etcd] Announced new etcd member joining to the existing etcd cluster
[etcd] Creating static Pod manifest for "etcd"
[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s
[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s
[kubelet-check] The kubelet is healthy after <duration>
[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap
[mark-control-plane] Marking the node node01 as control-plane by adding the labels: [node-role.kubernetes.io/control-plane node.kubernetes.io/exclude-from-external-load-balancers]
[mark-control-plane] Marking the node node01 as control-plane by adding the taints [node-role.kubernetes.io/control-plane:NoSchedule]
[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s
[control-plane-check] Checking kube-apiserver at https://172.30.2.2:6443/livez
[control-plane-check] Checking kube-controller-manager at https://127.0.0.1:10257/healthz
[control-plane-check] Checking kube-scheduler at https://127.0.0.1:10259/livez
[control-plane-check] kube-scheduler is healthy after <duration>
[control-plane-check] kube-controller-manager is healthy after <duration>
[control-plane-check] kube-apiserver is healthy after <duration>

This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
* A new etcd member was added to the local/stacked etcd cluster.

To start administering your cluster from this node, you need to run the following as a regular user:

	mkdir -p $HOME/.kube
	sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
	sudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

root@controlplane:~# kubectl get nodes --no-headers; kubectl -n kube-system get pods -l tier=control-plane --no-headers | awk '{print $1, $2}'
controlplane   Ready   control-plane   75m   v${version}
node01         Ready   control-plane   30s   v${version}
node02         Ready   <none>          75m   v${version}
etcd-controlplane 1/1
etcd-node01 1/1
kube-apiserver-controlplane 1/1
kube-apiserver-node01 1/1
kube-controller-manager-controlplane 1/1
kube-controller-manager-node01 1/1
kube-scheduler-controlplane 1/1
kube-scheduler-node01 1/1
root@controlplane:~# E='--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key'; etcdctl $E member list | cut -d, -f2-
 started, controlplane, https://172.30.1.2:2380, https://172.30.1.2:2379, false
 started, node01, https://172.30.2.2:2380, https://172.30.2.2:2379, false
root@controlplane:~# kubectl -s https://172.30.2.2:6443 get nodes --no-headers | wc -l; ssh node01 grep initial-cluster /etc/kubernetes/manifests/etcd.yaml
3
    - --initial-cluster=controlplane=https://172.30.1.2:2380,node01=https://172.30.2.2:2380
    - --initial-cluster-state=existing
root@controlplane:~# ssh node01 kubeadm reset -f | head -n 4; etcdctl $E member list | cut -d, -f2-; kubectl delete node node01; kubectl get nodes --no-headers
[reset] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[reset] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.
[preflight] Running pre-flight checks
[reset] Deleted contents of the etcd data directory: /var/lib/etcd
 started, controlplane, https://172.30.1.2:2380, https://172.30.1.2:2379, false
node "node01" deleted
controlplane   Ready   control-plane   75m   v${version}
node02         Ready   <none>          75m   v${version}
`);
});

it("a joining control plane node uses the cluster's certificate directory", { tags: ['nightly'] }, async () => {
  const ages = [/(?<= )\d+(?=s {3}v)/g];
  const user = await openRootShell('controlplane');
  await user.session([
    'kubeadm reset -f > /dev/null 2>&1; ssh node01 kubeadm reset -f > /dev/null 2>&1; export KUBECONFIG=/etc/kubernetes/admin.conf',
    'kubeadm init --cert-dir /etc/kubernetes/own --control-plane-endpoint 172.30.1.2:6443 --upload-certs 2>&1 | grep -m 1 -A 2 "kubeadm join" > join',
  ]);
  expectMasked(
    await user.session([
      'ssh node01 "$(cat join)" 2>&1 | grep "folder:\\|Dir"; ssh node01 ls /etc/kubernetes/pki; sleep 30; kubectl get nodes --no-headers',
    ]),
    ...ages,
  ).toBe(`root@controlplane:~# ssh node01 "$(cat join)" 2>&1 | grep "folder:\\|Dir"; ssh node01 ls /etc/kubernetes/pki; sleep 30; kubectl get nodes --no-headers
[download-certs] Saving the certificates to the folder: "/etc/kubernetes/own"
[certs] Using certificateDir folder "/etc/kubernetes/own"
ca.crt
controlplane   Ready   control-plane   <n>s   v${version}
node01         Ready   control-plane   <n>s   v${version}
`);
});
