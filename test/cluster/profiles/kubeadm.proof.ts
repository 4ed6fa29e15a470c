// Tests the initial state of a kubeadm cluster as an administrator sees it.
import { beforeAll, expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';
import { version } from '../../versions.ts';

let user: TerminalDriver;

beforeAll(() => {
  user = new TerminalDriver(initialClusterState('kubeadm'));
});

it('has one control plane node, two workers, and only objects created by kubeadm', async () => {
  expect(await user.type('kubectl get nodes -o wide')).toBe(`candidate@base:~$ kubectl get nodes -o wide
NAME           STATUS   ROLES           AGE   VERSION   INTERNAL-IP   EXTERNAL-IP   OS-IMAGE                         KERNEL-VERSION             CONTAINER-RUNTIME
controlplane   Ready    control-plane   75m   v${version}   172.30.1.2    <none>        Debian GNU/Linux 12 (bookworm)   6.18.44-fc-v3296 (amd64)   containerd://2.2.0
node01         Ready    <none>          75m   v${version}   172.30.2.2    <none>        Debian GNU/Linux 12 (bookworm)   6.18.44-fc-v3296 (amd64)   containerd://2.2.0
node02         Ready    <none>          75m   v${version}   172.30.2.3    <none>        Debian GNU/Linux 12 (bookworm)   6.18.44-fc-v3296 (amd64)   containerd://2.2.0
`);
  expect(
    await user.type(
      "kubectl get pods -A --sort-by=.status.podIP -o custom-columns='NAME:.metadata.name,NODE:.spec.nodeName,IP:.status.podIP' | sed 's/-[^- ]*-[^- ]\\{5\\} /-... /'",
    ),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl get pods -A --sort-by=.status.podIP -o custom-columns='NAME:.metadata.name,NODE:.spec.nodeName,IP:.status.podIP' | sed 's/-[^- ]*-[^- ]\\{5\\} /-... /'
    NAME                                   NODE           IP
    coredns-...               controlplane   10.244.0.2
    coredns-...               controlplane   10.244.0.3
    etcd-controlplane                      controlplane   172.30.1.2
    kube-apiserver-controlplane            controlplane   172.30.1.2
    kube-controller-manager-controlplane   controlplane   172.30.1.2
    kube-...                       controlplane   172.30.1.2
    kube-scheduler-controlplane            controlplane   172.30.1.2
    kube-...                       node01         172.30.2.2
    kube-...                       node02         172.30.2.3
    "
  `);
  expect(
    await user.type('kubectl get storageclasses,ingressclasses,crds,secrets,leases -A -o name'),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl get storageclasses,ingressclasses,crds,secrets,leases -A -o name
    secret/bootstrap-token-abcdef
    lease.coordination.k8s.io/controlplane
    lease.coordination.k8s.io/node01
    lease.coordination.k8s.io/node02
    lease.coordination.k8s.io/apiserver-ivtlveyukuyrha5ia44unn7io4
    lease.coordination.k8s.io/kube-controller-manager
    lease.coordination.k8s.io/kube-scheduler
    "
  `);
  expect(await user.type('kubectl get cm -A')).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl get cm -A
    NAMESPACE         NAME                                                   DATA   AGE
    default           kube-root-ca.crt                                       1      75m
    kube-node-lease   kube-root-ca.crt                                       1      75m
    kube-public       cluster-info                                           2      75m
    kube-public       kube-root-ca.crt                                       1      75m
    kube-system       coredns                                                1      75m
    kube-system       extension-apiserver-authentication                     6      75m
    kube-system       kube-apiserver-legacy-service-account-token-tracking   1      75m
    kube-system       kube-proxy                                             2      75m
    kube-system       kube-root-ca.crt                                       1      75m
    kube-system       kubeadm-config                                         1      75m
    kube-system       kubelet-config                                         1      75m
    "
  `);
  expect(await user.type('kubectl top nodes')).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl top nodes
    error: Metrics API not available
    "
  `);
});

it('has the kubeadm and kubelet files at the standard paths with the correct permissions', async () => {
  expect(await user.type('ssh controlplane sudo ls -lR --time-style=+ /etc/kubernetes')).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh controlplane sudo ls -lR --time-style=+ /etc/kubernetes
    /etc/kubernetes:
    total 44
    -rw------- 1 root root 5638  admin.conf
    -rw------- 1 root root 5658  controller-manager.conf
    -rw------- 1 root root 1974  kubelet.conf
    drwxr-xr-x 2 root root 4096  manifests
    drwxr-xr-x 3 root root 4096  pki
    -rw------- 1 root root 5606  scheduler.conf
    -rw------- 1 root root 5658  super-admin.conf

    /etc/kubernetes/manifests:
    total 16
    -rw------- 1 root root 2592  etcd.yaml
    -rw------- 1 root root 3944  kube-apiserver.yaml
    -rw------- 1 root root 3229  kube-controller-manager.yaml
    -rw------- 1 root root 1726  kube-scheduler.yaml

    /etc/kubernetes/pki:
    total 60
    -rw-r--r-- 1 root root 1123  apiserver-etcd-client.crt
    -rw------- 1 root root 1679  apiserver-etcd-client.key
    -rw-r--r-- 1 root root 1131  apiserver-kubelet-client.crt
    -rw------- 1 root root 1675  apiserver-kubelet-client.key
    -rw-r--r-- 1 root root 1289  apiserver.crt
    -rw------- 1 root root 1679  apiserver.key
    -rw-r--r-- 1 root root 1107  ca.crt
    -rw------- 1 root root 1679  ca.key
    drwxr-xr-x 2 root root 4096  etcd
    -rw-r--r-- 1 root root 1123  front-proxy-ca.crt
    -rw------- 1 root root 1675  front-proxy-ca.key
    -rw-r--r-- 1 root root 1119  front-proxy-client.crt
    -rw------- 1 root root 1675  front-proxy-client.key
    -rw------- 1 root root 1679  sa.key
    -rw------- 1 root root  451  sa.pub

    /etc/kubernetes/pki/etcd:
    total 32
    -rw-r--r-- 1 root root 1094  ca.crt
    -rw------- 1 root root 1679  ca.key
    -rw-r--r-- 1 root root 1123  healthcheck-client.crt
    -rw------- 1 root root 1679  healthcheck-client.key
    -rw-r--r-- 1 root root 1208  peer.crt
    -rw------- 1 root root 1675  peer.key
    -rw-r--r-- 1 root root 1208  server.crt
    -rw------- 1 root root 1675  server.key
    "
  `);
  expect(
    await user.type('ssh node02 sudo ls -lA --time-style=+ /etc/kubernetes /var/lib/kubelet /var/lib/kubelet/pki'),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh node02 sudo ls -lA --time-style=+ /etc/kubernetes /var/lib/kubelet /var/lib/kubelet/pki
    /etc/kubernetes:
    total 12
    -rw------- 1 root root 1943  kubelet.conf
    drwxr-xr-x 2 root root 4096  manifests
    drwxr-xr-x 2 root root 4096  pki

    /var/lib/kubelet:
    total 64
    -rw------- 1 root root   35  actuated_pods_state
    -rw------- 1 root root   35  allocated_pods_state
    drwx------ 2 root root 4096  checkpoints
    -rw-r--r-- 1 root root 1163  config.yaml
    -rw------- 1 root root   62  cpu_manager_state
    drwxr-xr-x 2 root root 4096  device-plugins
    -rw------- 1 root root  139  dra_manager_state
    drwx------ 4 root root 4096  image_manager
    -rw-r--r-- 1 root root   71  instance-config.yaml
    -rw-r--r-- 1 root root   24  kubeadm-flags.env
    -rw------- 1 root root   61  memory_manager_state
    drwxr-xr-x 2 root root 4096  pki
    drwxr-x--- 2 root root 4096  plugins
    drwxr-x--- 2 root root 4096  plugins_registry
    drwxr-x--- 2 root root 4096  pod-resources
    drwxr-x--- 2 root root 4096  pods

    /var/lib/kubelet/pki:
    total 12
    -rw------- 1 root root 1098  kubelet-client-2026-03-02-08-45-00.pem
    lrwxrwxrwx 1 root root   59  kubelet-client-current.pem -> /var/lib/kubelet/pki/kubelet-client-2026-03-02-08-45-00.pem
    -rw-r--r-- 1 root root 2298  kubelet.crt
    -rw------- 1 root root 1679  kubelet.key
    "
  `);
  expect(
    await user.type(
      'ssh node02 "cat /etc/cni/net.d/*; cat /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/instance-config.yaml"',
    ),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh node02 "cat /etc/cni/net.d/*; cat /var/lib/kubelet/kubeadm-flags.env /var/lib/kubelet/instance-config.yaml"
    {
      "cniVersion": "1.0.0",
      "name": "bridge",
      "plugins": [
        {"type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true, "mtu": 1500,
         "ipam": {"type": "host-local", "ranges": [[{"subnet": "10.244.2.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
        {"type": "portmap", "capabilities": {"portMappings": true}}
      ]
    }
    KUBELET_KUBEADM_ARGS=""
    containerRuntimeEndpoint: "unix:///var/run/containerd/containerd.sock"
    "
  `);
  expect(
    await user.type("ssh node02 sudo cat /etc/kubernetes/kubelet.conf | sed 's/data: .*/data: .../'"),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ ssh node02 sudo cat /etc/kubernetes/kubelet.conf | sed 's/data: .*/data: .../'
    apiVersion: v1
    clusters:
    - cluster:
        certificate-authority-data: ...
        server: https://172.30.1.2:6443
      name: default-cluster
    contexts:
    - context:
        cluster: default-cluster
        namespace: default
        user: default-auth
      name: default-context
    current-context: default-context
    kind: Config
    users:
    - name: default-auth
      user:
        client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem
        client-key: /var/lib/kubelet/pki/kubelet-client-current.pem
    "
  `);
});
