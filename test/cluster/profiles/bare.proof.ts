// Tests that the commands from the installation page and the kubeadm guide turn three bare hosts into a cluster.
import { beforeAll, expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { currentRelease } from '#releases/index.ts';
import { TerminalDriver } from '../../terminalUser.ts';
import { latestPatch, minor, packageVersions } from '../../versions.ts';

/** Copied verbatim from the documentation. */
const preparation = [
  'sudo swapoff -a',
  "sudo sed -i '/ swap /d;/\\tswap\\t/d' /etc/fstab",
  "printf 'overlay\\nbr_netfilter\\n' | sudo tee /etc/modules-load.d/k8s.conf && sudo modprobe -a overlay br_netfilter",
  'cat <<EOF | sudo tee /etc/sysctl.d/k8s.conf\nnet.ipv4.ip_forward = 1\nEOF',
  'sudo sysctl --system',
  'sudo apt-get update && sudo apt-get install -y containerd',
  "sudo mkdir -p /etc/containerd && containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/' | sudo tee /etc/containerd/config.toml",
  'sudo systemctl restart containerd',
  'sudo apt-get install -y apt-transport-https ca-certificates curl gpg',
  'sudo mkdir -p -m 755 /etc/apt/keyrings',
];
const source = `echo 'deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v${minor}/deb/ /' | sudo tee /etc/apt/sources.list.d/kubernetes.list`;
const key = `curl -fsSL https://pkgs.k8s.io/core:/stable:/v${minor}/deb/Release.key | sudo gpg --dearmor -o /etc/apt/keyrings/kubernetes-apt-keyring.gpg`;
const packages = [
  'sudo apt-get update',
  'sudo apt-get install -y kubelet kubeadm kubectl',
  'sudo apt-mark hold kubelet kubeadm kubectl',
  'sudo systemctl enable --now kubelet',
];

let driver: TerminalDriver;
const type = async (...lines: string[]): Promise<string> =>
  (await driver.session(lines)).replaceAll(/^\w+@\w+:~\$ .*\n/gm, '');

beforeAll(() => {
  driver = new TerminalDriver(
    Cluster.settled({ profile: 'bare', release: currentRelease, now: Date.parse('2026-12-02T10:00:00Z') }),
  );
});

it('bare hosts get the Kubernetes packages and become a cluster', async () => {
  // Has no Kubernetes binaries, and rejects a package repository whose key is missing.
  await driver.type('ssh n1');
  expect(
    await type('kubeadm version; crictl ps; systemctl is-active containerd', source, 'sudo apt-get update'),
  ).toBe(`-bash: kubeadm: command not found
-bash: crictl: command not found
inactive
deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v${minor}/deb/ /
Err:1 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  InRelease
  The following signatures couldn't be verified because the public key is not available: NO_PUBKEY 234654DA9A296436
Reading package lists... Done
W: GPG error: https://pkgs.k8s.io/core:/stable:/v${minor}/deb  InRelease: The following signatures couldn't be verified because the public key is not available: NO_PUBKEY 234654DA9A296436
E: The repository 'https://pkgs.k8s.io/core:/stable:/v${minor}/deb  InRelease' is not signed.
`);

  // Becomes a control plane node, and the second host joins it.
  await type('sudo rm /etc/apt/sources.list.d/kubernetes.list', ...preparation, key, source);
  expect(await type(...packages)).toBe(`Hit:1 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  InRelease
Reading package lists... Done
Reading package lists... Done
Building dependency tree... Done
Reading state information... Done
The following additional packages will be installed:
  cri-tools kubernetes-cni
The following NEW packages will be installed:
  cri-tools kubeadm kubectl kubelet kubernetes-cni
0 upgraded, 5 newly installed, 0 to remove and 0 not upgraded.
Get:1 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  kubernetes-cni ${packageVersions['kubernetes-cni']}
Get:2 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  cri-tools ${packageVersions['cri-tools']}
Get:3 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  kubelet ${latestPatch}-1.1
Get:4 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  kubeadm ${latestPatch}-1.1
Get:5 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  kubectl ${latestPatch}-1.1
Preparing to unpack .../kubernetes-cni_${packageVersions['kubernetes-cni']}_amd64.deb ...
Unpacking kubernetes-cni (${packageVersions['kubernetes-cni']}) ...
Preparing to unpack .../cri-tools_${packageVersions['cri-tools']}_amd64.deb ...
Unpacking cri-tools (${packageVersions['cri-tools']}) ...
Preparing to unpack .../kubelet_${latestPatch}-1.1_amd64.deb ...
Unpacking kubelet (${latestPatch}-1.1) ...
Preparing to unpack .../kubeadm_${latestPatch}-1.1_amd64.deb ...
Unpacking kubeadm (${latestPatch}-1.1) ...
Preparing to unpack .../kubectl_${latestPatch}-1.1_amd64.deb ...
Unpacking kubectl (${latestPatch}-1.1) ...
Setting up kubernetes-cni (${packageVersions['kubernetes-cni']}) ...
Setting up cri-tools (${packageVersions['cri-tools']}) ...
Setting up kubelet (${latestPatch}-1.1) ...
Setting up kubeadm (${latestPatch}-1.1) ...
Setting up kubectl (${latestPatch}-1.1) ...
kubelet set on hold.
kubeadm set on hold.
kubectl set on hold.
`);
  await type(
    'sudo kubeadm init --pod-network-cidr=10.244.0.0/16',
    'mkdir -p $HOME/.kube && sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config && sudo chown $(id -u):$(id -g) $HOME/.kube/config',
  );
  await type('kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml');
  const join = await type('sudo kubeadm token create --print-join-command');
  await type('exit', 'ssh n2', ...preparation, key, source, ...packages, `sudo ${join.trim()}`, 'exit');
  expect(
    await type('ssh n1 "sleep 60; kubectl get nodes; kubectl get pods -A --no-headers | grep -vc Running"'),
  ).toBe(`NAME   STATUS   ROLES           AGE   VERSION
n1     Ready    control-plane   81s   v${latestPatch}
n2     Ready    <none>          61s   v${latestPatch}
0
`);
});
