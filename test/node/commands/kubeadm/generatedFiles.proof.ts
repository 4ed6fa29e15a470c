// Tests the files and objects that kubeadm writes: with --dry-run, with user patches, and with component
// configurations.
import { expect, it } from 'vitest';
import { expectMasked } from '../../../masks.ts';
import { version } from '../../../versions.ts';
import { openRootShell } from './rootShell.ts';

it('a dry run writes files to a temporary directory and prints the API changes', { tags: ['nightly'] }, async () => {
  const lines = [
    `kubeadm reset -f > /dev/null 2>&1; kubeadm init --dry-run --kubernetes-version v${version} > dry`,
    `grep '^.dryrun' dry | cut -d' ' -f1-6 | sort | uniq -c; grep -A18 'on resource "rolebindings"' dry | head -n 20`,
    'ls -A /var/lib/kubelet /etc/kubernetes/manifests; ls /etc/kubernetes/tmp/*',
    'kubeadm reset --dry-run | head -n 8',
  ];
  expectMasked(
    await (await openRootShell('node02')).session(lines),
  ).toBe(`root@node02:~# kubeadm reset -f > /dev/null 2>&1; kubeadm init --dry-run --kubernetes-version v${version} > dry
W0302 10:00:00.000434  310 constants.go:631] Using dry-run directory /etc/kubernetes/tmp/kubeadm-init-dryrun<suffix1>. To override it, set the environment variable KUBEADM_INIT_DRYRUN_DIR
root@node02:~# grep '^.dryrun' dry | cut -d' ' -f1-6 | sort | uniq -c; grep -A18 'on resource "rolebindings"' dry | head -n 20
     30 [dryrun] Attached object:
      1 [dryrun] Please examine the "/etc/kubernetes/tmp/kubeadm-init-dryrun<suffix1>" directory
      3 [dryrun] Real object does not exist.
      1 [dryrun] Resource name "bootstrap-token-<suffix2>", namespace "kube-system"
      1 [dryrun] Resource name "coredns", namespace "kube-system"
      2 [dryrun] Resource name "node02", namespace ""
      1 [dryrun] The certificates or kubeconfig files
      1 [dryrun] Would make sure the kubelet
     28 [dryrun] Would perform action CREATE on
      3 [dryrun] Would perform action GET on
      1 [dryrun] Would perform action LIST on
      1 [dryrun] Would perform action PATCH on
      1 [dryrun] Would write file "/etc/kubernetes/manifests/etcd.yaml" with
      1 [dryrun] Would write file "/etc/kubernetes/manifests/kube-apiserver.yaml" with
      1 [dryrun] Would write file "/etc/kubernetes/manifests/kube-controller-manager.yaml" with
      1 [dryrun] Would write file "/etc/kubernetes/manifests/kube-scheduler.yaml" with
      1 [dryrun] Would write file "/var/lib/kubelet/config.yaml" with
      1 [dryrun] Would write file "/var/lib/kubelet/kubeadm-flags.env" with
      1 [dryrun] Wrote certificates, kubeconfig files and
[dryrun] Would perform action CREATE on resource "rolebindings" in API group "rbac.authorization.k8s.io/v1"
[dryrun] Attached object:
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubeadm:nodes-kubeadm-config
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kubeadm:nodes-kubeadm-config
subjects:
- kind: Group
  name: system:bootstrappers:kubeadm:default-node-token
- kind: Group
  name: system:nodes

[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster
[dryrun] Would perform action CREATE on resource "configmaps" in API group "core/v1"
--
root@node02:~# ls -A /var/lib/kubelet /etc/kubernetes/manifests; ls /etc/kubernetes/tmp/*
/etc/kubernetes/manifests:

/var/lib/kubelet:
admin.conf                    controller-manager.conf       kube-scheduler.yaml
apiserver-etcd-client.crt     etcd                          kubeadm-flags.env
apiserver-etcd-client.key     etcd.yaml                     kubelet.conf
apiserver-kubelet-client.crt  front-proxy-ca.crt            sa.key
apiserver-kubelet-client.key  front-proxy-ca.key            sa.pub
apiserver.crt                 front-proxy-client.crt        scheduler.conf
apiserver.key                 front-proxy-client.key        super-admin.conf
ca.crt                        instance-config.yaml
ca.key                        kube-apiserver.yaml
config.yaml                   kube-controller-manager.yaml
root@node02:~# kubeadm reset --dry-run | head -n 8
W0302 10:00:00.000118     319 removeetcdmember.go:105] [reset] No kubeadm config, using etcd pod spec to get data directory
[preflight] Running pre-flight checks
[dryrun] Would stop the kubelet service
[dryrun] Would unmount mounted directories in "/var/lib/kubelet"
[dryrun] Would remove Kubernetes-managed containers
[dryrun] Would delete contents of directories: [/etc/kubernetes/manifests /etc/kubernetes/pki]
[dryrun] Would delete files: [/etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf]

The reset process does not perform cleanup of CNI plugin configuration,
`);
});

it('applies patches to generated files', async () => {
  const lines = [
    "mkdir -p p/more; printf 'spec:\\n  containers:\\n  - name: kube-apiserver\\n    resources:\\n      requests:\\n        memory: 99Mi\\n' > p/kube-apiserver0.yaml",
    `echo '[{"op": "add", "path": "/metadata/labels/hey", "value": "you"}]' > p/etcd+json.json; echo 'maxPods: 42' > p/more/kubeletconfiguration+merge.yaml`,
    'touch p/kube-scheduler.yaml; echo > p/notes.txt; echo a: 1 > p/nobody.yaml',
    `printf 'apiVersion: kubeadm.k8s.io/v1beta4\\nkind: InitConfiguration\\npatches: {directory: p}\\n---\\napiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\nkubernetesVersion: v${version}\\n' > v.yaml`,
    'kubeadm init phase control-plane apiserver --config v.yaml; grep -B3 99Mi /etc/kubernetes/manifests/kube-apiserver.yaml',
    'kubeadm init phase etcd local --config v.yaml | tail -n 1; kubeadm init phase kubelet-start --config v.yaml | grep patches..App',
    'grep hey /etc/kubernetes/manifests/etcd.yaml; grep maxPods /var/lib/kubelet/config.yaml',
    "echo b: 1 > p/etcd+x.yaml; kubeadm init phase etcd local --config v.yaml; sed -i 's/: p}/: q}/' v.yaml; kubeadm init phase etcd local --config v.yaml",
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# mkdir -p p/more; printf 'spec:\\n  containers:\\n  - name: kube-apiserver\\n    resources:\\n      requests:\\n        memory: 99Mi\\n' > p/kube-apiserver0.yaml
root@controlplane:~# echo '[{"op": "add", "path": "/metadata/labels/hey", "value": "you"}]' > p/etcd+json.json; echo 'maxPods: 42' > p/more/kubeletconfiguration+merge.yaml
root@controlplane:~# touch p/kube-scheduler.yaml; echo > p/notes.txt; echo a: 1 > p/nobody.yaml
root@controlplane:~# printf 'apiVersion: kubeadm.k8s.io/v1beta4\\nkind: InitConfiguration\\npatches: {directory: p}\\n---\\napiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\nkubernetesVersion: v${version}\\n' > v.yaml
root@controlplane:~# kubeadm init phase control-plane apiserver --config v.yaml; grep -B3 99Mi /etc/kubernetes/manifests/kube-apiserver.yaml
[control-plane] Creating static Pod manifest for "kube-apiserver"
[patches] Reading patches from path "p"
[patches] Ignoring empty file: "kube-scheduler.yaml"
[patches] Ignoring file "nobody.yaml": unknown target, must be one of [etcd kube-apiserver kube-controller-manager kube-scheduler kubeletconfiguration corednsdeployment kubeproxydaemonset]
[patches] Ignoring file "notes.txt": the file extension must be one of [json yaml]
[patches] Found the following patch files: [etcd+json.json kube-apiserver0.yaml kubeletconfiguration+merge.yaml]
[patches] Ignored the following files: [kube-scheduler.yaml nobody.yaml notes.txt]
[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kube-apiserver"
    resources:
      requests:
        cpu: 250m
        memory: 99Mi
root@controlplane:~# kubeadm init phase etcd local --config v.yaml | tail -n 1; kubeadm init phase kubelet-start --config v.yaml | grep patches..App
[patches] Applied patch of type "application/json-patch+json" to target "etcd"
[patches] Applied patch of type "application/merge-patch+json" to target "kubeletconfiguration"
[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"
root@controlplane:~# grep hey /etc/kubernetes/manifests/etcd.yaml; grep maxPods /var/lib/kubelet/config.yaml
    hey: you
maxPods: 42
root@controlplane:~# echo b: 1 > p/etcd+x.yaml; kubeadm init phase etcd local --config v.yaml; sed -i 's/: p}/: q}/' v.yaml; kubeadm init phase etcd local --config v.yaml
[etcd] Creating static Pod manifest for local etcd in "/etc/kubernetes/manifests"
[patches] Reading patches from path "p"
error: error execution phase etcd/local: unknown or missing patch type after '+', must be one of [json merge strategic]
To see the stack trace of this error execute with --v=5 or higher
[etcd] Creating static Pod manifest for local etcd in "/etc/kubernetes/manifests"
[patches] Reading patches from path "q"
error: error execution phase etcd/local: could not list patch files for path "q": lstat q: no such file or directory
To see the stack trace of this error execute with --v=5 or higher
`);
});

it('preserves custom kubelet, kube-proxy and CoreDNS configuration', { tags: ['nightly'] }, async () => {
  const lines = [
    'for n in node01 node02; do ssh $n kubeadm reset -f; done > /dev/null 2>&1; kubeadm reset -f > /dev/null 2>&1',
    `printf 'apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\nkubernetesVersion: v${version}\\nnetworking:\\n  podSubnet: 10.5.0.0/16\\n---\\napiVersion: kubelet.config.k8s.io/v1beta1\\nkind: KubeletConfiguration\\nmaxPods: 17\\n---\\napiVersion: kubeproxy.config.k8s.io/v1alpha1\\nkind: KubeProxyConfiguration\\nmode: nftables\\n' > own.yaml`,
    'kubeadm init --config own.yaml | tail -n 1 | cut -c 2-32; export KUBECONFIG=/etc/kubernetes/admin.conf',
    "kubectl -n kube-system get configmap kubelet-config kube-proxy -o yaml | grep 'maxPods\\|mode: n\\|clusterCIDR\\|hash'; grep maxPods /var/lib/kubelet/config.yaml",
    "kubectl -n kube-system get configmap coredns -o yaml | sed 's/cache 30/cache 60/' | kubectl replace -f -; kubectl -n kube-system scale deployment coredns --replicas 3",
    `kubeadm upgrade apply v${version} --yes > /dev/null 2>&1; kubectl -n kube-system get configmap coredns kube-proxy -o yaml | grep 'cache\\|mode: n'`,
    `kubectl -n kube-system get deployment coredns -o jsonpath='{.spec.replicas}{"\\n"}'`,
    "kubectl -n kube-system get configmap kubeadm-config -o yaml | sed 's/^    apiServer: {}/    apiServer: {extraArgs: {v: 2}}/' | kubectl replace -f -",
    `kubeadm upgrade apply v${version} --yes 2>&1 | tail -n 2`,
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# for n in node01 node02; do ssh $n kubeadm reset -f; done > /dev/null 2>&1; kubeadm reset -f > /dev/null 2>&1
root@controlplane:~# printf 'apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\nkubernetesVersion: v${version}\\nnetworking:\\n  podSubnet: 10.5.0.0/16\\n---\\napiVersion: kubelet.config.k8s.io/v1beta1\\nkind: KubeletConfiguration\\nmaxPods: 17\\n---\\napiVersion: kubeproxy.config.k8s.io/v1alpha1\\nkind: KubeProxyConfiguration\\nmode: nftables\\n' > own.yaml
root@controlplane:~# kubeadm init --config own.yaml | tail -n 1 | cut -c 2-32; export KUBECONFIG=/etc/kubernetes/admin.conf
--discovery-token-ca-cert-hash 
root@controlplane:~# kubectl -n kube-system get configmap kubelet-config kube-proxy -o yaml | grep 'maxPods\\|mode: n\\|clusterCIDR\\|hash'; grep maxPods /var/lib/kubelet/config.yaml
      maxPods: 17
      clusterCIDR: 10.5.0.0/16
      mode: nftables
maxPods: 17
root@controlplane:~# kubectl -n kube-system get configmap coredns -o yaml | sed 's/cache 30/cache 60/' | kubectl replace -f -; kubectl -n kube-system scale deployment coredns --replicas 3
configmap/coredns replaced
deployment.apps/coredns scaled
root@controlplane:~# kubeadm upgrade apply v${version} --yes > /dev/null 2>&1; kubectl -n kube-system get configmap coredns kube-proxy -o yaml | grep 'cache\\|mode: n'
          cache 60 {
      mode: nftables
root@controlplane:~# kubectl -n kube-system get deployment coredns -o jsonpath='{.spec.replicas}{"\\n"}'
3
root@controlplane:~# kubectl -n kube-system get configmap kubeadm-config -o yaml | sed 's/^    apiServer: {}/    apiServer: {extraArgs: {v: 2}}/' | kubectl replace -f -
configmap/kubeadm-config replaced
root@controlplane:~# kubeadm upgrade apply v${version} --yes 2>&1 | tail -n 2
error: [upgrade] FATAL: failed to decode cluster configuration data: json: cannot unmarshal object into Go struct field APIServer.apiServer.extraArgs of type []v1beta4.Arg
To see the stack trace of this error execute with --v=5 or higher
`);
});

it('uses the given node name regardless of the hostname', async () => {
  const user = await openRootShell('controlplane');
  await user.type(
    'kubectl delete node node01; ssh node01 kubeadm reset -f > /dev/null 2>&1; ssh node01 "$(kubeadm token create --print-join-command) --node-name forge-2" > /dev/null 2>&1; sleep 25',
  );
  await user.type(`kubectl run anvil --image=nginx --overrides='{"spec":{"nodeName":"forge-2"}}'; sleep 20`);
  const ready = "--no-headers | awk '{print $1, $2}'";
  const steps: [line: string, screen: string][] = [
    [
      `kubectl get nodes ${ready}; ssh node01 "hostname; cat /var/lib/kubelet/kubeadm-flags.env"`,
      'controlplane Ready\nforge-2 Ready\nnode02 Ready\nnode01\nKUBELET_KUBEADM_ARGS="--hostname-override=forge-2"\n',
    ],
    [
      'kubectl exec anvil -- hostname; kubectl logs anvil | grep -c notice; curl -s $(kubectl get pod anvil -o jsonpath={.status.podIP}) | grep -c nginx',
      'anvil\n8\n6\n',
    ],
    [
      `ssh node01 systemctl stop kubelet; sleep 60; kubectl get node forge-2 ${ready}; ssh node01 systemctl start kubelet; sleep 5; kubectl get node forge-2 ${ready}`,
      'forge-2 NotReady\nforge-2 Ready\n',
    ],
  ];
  for (const [line, screen] of steps) expect((await user.type(line)).replace(/^[^\n]*\n/, ''), line).toBe(screen);
});
