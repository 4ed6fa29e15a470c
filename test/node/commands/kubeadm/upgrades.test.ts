// Tests host package management and the cluster upgrade that starts with it.
import { expect, it } from 'vitest';
import { openRootShell } from './rootShell.ts';

it('holds, installs and removes packages', async () => {
  const lines = [
    'apt-mark showhold; apt-mark unhold kubelet; apt-mark hold kubelet kubeadm',
    "dpkg -l kubeadm kubelet | awk '/^[hi]/{print $1, $2, $3}'",
    'apt-cache policy kubeadm',
    'apt-get install -y kubeadm=1.36.3-1.1 2>&1 | tail -n 2',
    "apt-get install -y kubeadm='1.37.*'; apt-get install -y kubeadmin",
    'apt-get install -y --allow-change-held-packages kubeadm kubelet | tail -n 4; kubeadm version -o short; kubelet --version',
    'ssh controlplane kubectl get node node01 --no-headers; systemctl restart kubelet; ssh controlplane kubectl get node node01 --no-headers',
    'sed -i s/v1.36/v1.35/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-cache madison kubeadm | head -n 2',
    'apt-get remove -y kubeadm | tail -n 1; kubeadm version',
  ];
  expect(
    await (await openRootShell('node01')).session(lines),
  ).toBe(`root@node01:~# apt-mark showhold; apt-mark unhold kubelet; apt-mark hold kubelet kubeadm
kubeadm
kubectl
kubelet
Canceled hold on kubelet.
kubeadm was already set on hold.
kubelet set on hold.
root@node01:~# dpkg -l kubeadm kubelet | awk '/^[hi]/{print $1, $2, $3}'
hi kubeadm 1.36.2-1.1
hi kubelet 1.36.2-1.1
root@node01:~# apt-cache policy kubeadm
kubeadm:
  Installed: 1.36.2-1.1
  Candidate: 1.36.3-1.1
  Version table:
     1.36.3-1.1 500
        500 https://pkgs.k8s.io/core:/stable:/v1.36/deb  Packages
 *** 1.36.2-1.1 500
        500 https://pkgs.k8s.io/core:/stable:/v1.36/deb  Packages
        100 /var/lib/dpkg/status
root@node01:~# apt-get install -y kubeadm=1.36.3-1.1 2>&1 | tail -n 2
1 upgraded, 0 newly installed, 0 to remove and 2 not upgraded.
E: Held packages were changed and -y was used without --allow-change-held-packages.
root@node01:~# apt-get install -y kubeadm='1.37.*'; apt-get install -y kubeadmin
Reading package lists... Done
Building dependency tree... Done
Reading state information... Done
E: Version '1.37.*' for 'kubeadm' was not found
Reading package lists... Done
Building dependency tree... Done
Reading state information... Done
E: Unable to locate package kubeadmin
root@node01:~# apt-get install -y --allow-change-held-packages kubeadm kubelet | tail -n 4; kubeadm version -o short; kubelet --version
Preparing to unpack .../kubelet_1.36.3-1.1_amd64.deb ...
Unpacking kubelet (1.36.3-1.1) over (1.36.2-1.1) ...
Setting up kubeadm (1.36.3-1.1) ...
Setting up kubelet (1.36.3-1.1) ...
v1.36.3
Kubernetes v1.36.3
root@node01:~# ssh controlplane kubectl get node node01 --no-headers; systemctl restart kubelet; ssh controlplane kubectl get node node01 --no-headers
node01   Ready   <none>   75m   v1.36.2
node01   Ready   <none>   75m   v1.36.3
root@node01:~# sed -i s/v1.36/v1.35/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-cache madison kubeadm | head -n 2
Hit:1 https://pkgs.k8s.io/core:/stable:/v1.35/deb  InRelease
Reading package lists... Done
   kubeadm | 1.35.6-1.1 | https://pkgs.k8s.io/core:/stable:/v1.35/deb  Packages
   kubeadm | 1.35.5-1.1 | https://pkgs.k8s.io/core:/stable:/v1.35/deb  Packages
root@node01:~# apt-get remove -y kubeadm | tail -n 1; kubeadm version
Removing kubeadm (1.36.3-1.1) ...
-bash: kubeadm: command not found
`);
});

it('upgrades a control plane node to the next patch release', async () => {
  const lines = [
    'kubeadm upgrade apply v1.36.3 -y 2>&1 | tail -n 6',
    "apt-get install -y --allow-change-held-packages kubeadm > /dev/null; kubeadm upgrade plan v1.36.3 | sed -n '/^COMPONENT/,/^$/p'",
    'cp /etc/kubernetes/pki/apiserver.crt old.crt; kubeadm upgrade apply v1.36.3 -y 2>&1 | grep -e success -e SUCCESS',
    'cmp -s old.crt /etc/kubernetes/pki/apiserver.crt || kubectl version | grep Server',
    'kubectl get pods -n kube-system -o custom-columns=I:.spec.containers[0].image --no-headers | sort | uniq -c',
    "kubectl get node controlplane --no-headers | awk '{print $2, $NF}'",
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# kubeadm upgrade apply v1.36.3 -y 2>&1 | tail -n 6
error: error execution phase preflight: the version argument is invalid due to these errors:

	- Specified version to upgrade to "v1.36.3" is higher than the kubeadm version "v1.36.2". Upgrade kubeadm first using the tool you used to install kubeadm

Can be bypassed if you pass the --force flag
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# apt-get install -y --allow-change-held-packages kubeadm > /dev/null; kubeadm upgrade plan v1.36.3 | sed -n '/^COMPONENT/,/^$/p'
COMPONENT   NODE           CURRENT   TARGET
kubelet     controlplane   v1.36.2   v1.36.3
kubelet     node01         v1.36.2   v1.36.3
kubelet     node02         v1.36.2   v1.36.3

COMPONENT                 NODE           CURRENT   TARGET
kube-apiserver            controlplane   v1.36.2   v1.36.3
kube-controller-manager   controlplane   v1.36.2   v1.36.3
kube-scheduler            controlplane   v1.36.2   v1.36.3
kube-proxy                               1.36.2    v1.36.3
CoreDNS                                  v1.14.2   v1.14.2
etcd                      controlplane   3.6.8-0   3.6.8-0

root@controlplane:~# cp /etc/kubernetes/pki/apiserver.crt old.crt; kubeadm upgrade apply v1.36.3 -y 2>&1 | grep -e success -e SUCCESS
[upgrade/staticpods] Component "etcd" upgraded successfully!
[upgrade/staticpods] Component "kube-apiserver" upgraded successfully!
[upgrade/staticpods] Component "kube-controller-manager" upgraded successfully!
[upgrade/staticpods] Component "kube-scheduler" upgraded successfully!
[upgrade/control-plane] The control plane instance for this node was successfully upgraded!
[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!
[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "v1.36.3".
root@controlplane:~# cmp -s old.crt /etc/kubernetes/pki/apiserver.crt || kubectl version | grep Server
Server Version: v1.36.3
root@controlplane:~# kubectl get pods -n kube-system -o custom-columns=I:.spec.containers[0].image --no-headers | sort | uniq -c
      2 registry.k8s.io/coredns/coredns:v1.14.2
      1 registry.k8s.io/etcd:3.6.8-0
      1 registry.k8s.io/kube-apiserver:v1.36.3
      1 registry.k8s.io/kube-controller-manager:v1.36.3
      3 registry.k8s.io/kube-proxy:v1.36.2
      1 registry.k8s.io/kube-scheduler:v1.36.3
root@controlplane:~# kubectl get node controlplane --no-headers | awk '{print $2, $NF}'
Ready v1.36.2
`);
});
