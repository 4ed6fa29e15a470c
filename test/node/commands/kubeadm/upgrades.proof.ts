// Tests host package management and the cluster upgrade that starts with it.
import { expect, it } from 'vitest';
import {
  earlierPatches,
  imageTags,
  latestPatch,
  minor,
  nextMinor,
  previousMinor,
  previousPatches,
  version,
} from '../../../versions.ts';
import { openRootShell } from './rootShell.ts';

it('holds, installs and removes packages', async () => {
  const lines = [
    'apt-mark showhold; apt-mark unhold kubelet; apt-mark hold kubelet kubeadm',
    "dpkg -l kubeadm kubelet | awk '/^[hi]/{print $1, $2, $3}'",
    'apt-cache policy kubeadm',
    `apt-get install -y kubeadm=${latestPatch}-1.1 2>&1 | tail -n 2`,
    `apt-get install -y kubeadm='${nextMinor}.*'; apt-get install -y kubeadmin`,
    'apt-get install -y --allow-change-held-packages kubeadm kubelet | tail -n 4; kubeadm version -o short; kubelet --version',
    'ssh controlplane kubectl get node node01 --no-headers; systemctl restart kubelet; ssh controlplane kubectl get node node01 --no-headers',
    `sed -i s/v${minor}/v${previousMinor}/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-cache madison kubeadm | head -n 2`,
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
hi kubeadm ${version}-1.1
hi kubelet ${version}-1.1
root@node01:~# apt-cache policy kubeadm
kubeadm:
  Installed: ${version}-1.1
  Candidate: ${latestPatch}-1.1
  Version table:
     ${latestPatch}-1.1 500
        500 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  Packages
 *** ${version}-1.1 500
        500 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  Packages
        100 /var/lib/dpkg/status
${earlierPatches.map((patch) => `     ${patch}-1.1 500\n        500 https://pkgs.k8s.io/core:/stable:/v${minor}/deb  Packages\n`).join('')}root@node01:~# apt-get install -y kubeadm=${latestPatch}-1.1 2>&1 | tail -n 2
1 upgraded, 0 newly installed, 0 to remove and 2 not upgraded.
E: Held packages were changed and -y was used without --allow-change-held-packages.
root@node01:~# apt-get install -y kubeadm='${nextMinor}.*'; apt-get install -y kubeadmin
Reading package lists... Done
Building dependency tree... Done
Reading state information... Done
E: Version '${nextMinor}.*' for 'kubeadm' was not found
Reading package lists... Done
Building dependency tree... Done
Reading state information... Done
E: Unable to locate package kubeadmin
root@node01:~# apt-get install -y --allow-change-held-packages kubeadm kubelet | tail -n 4; kubeadm version -o short; kubelet --version
Preparing to unpack .../kubelet_${latestPatch}-1.1_amd64.deb ...
Unpacking kubelet (${latestPatch}-1.1) over (${version}-1.1) ...
Setting up kubeadm (${latestPatch}-1.1) ...
Setting up kubelet (${latestPatch}-1.1) ...
v${latestPatch}
Kubernetes v${latestPatch}
root@node01:~# ssh controlplane kubectl get node node01 --no-headers; systemctl restart kubelet; ssh controlplane kubectl get node node01 --no-headers
node01   Ready   <none>   75m   v${version}
node01   Ready   <none>   75m   v${latestPatch}
root@node01:~# sed -i s/v${minor}/v${previousMinor}/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-cache madison kubeadm | head -n 2
Hit:1 https://pkgs.k8s.io/core:/stable:/v${previousMinor}/deb  InRelease
Reading package lists... Done
   kubeadm | ${previousPatches[0]}-1.1 | https://pkgs.k8s.io/core:/stable:/v${previousMinor}/deb  Packages
   kubeadm | ${previousPatches[1]}-1.1 | https://pkgs.k8s.io/core:/stable:/v${previousMinor}/deb  Packages
root@node01:~# apt-get remove -y kubeadm | tail -n 1; kubeadm version
Removing kubeadm (${latestPatch}-1.1) ...
-bash: kubeadm: command not found
`);
});

it('fails the health checks without a scheduler, and skips the Job without a schedulable node', async () => {
  const user = await openRootShell('controlplane');
  const plan = 'kubeadm upgrade plan 2>&1 | grep -e ERROR -e WARNING -e skipped | sed -E "s/^W.*] //; s/[0-9]{13}/N/"';
  const lines = [
    `${plan}; kubectl get jobs -n kube-system --no-headers | awk '{print $2}'; sleep 25; kubectl get jobs -n kube-system`,
    `mv /etc/kubernetes/manifests/kube-scheduler.yaml .; sleep 30; ${plan}`,
    'kubeadm upgrade plan --ignore-preflight-errors=CreateJob,StaticPodManifest &> /dev/null; echo $?',
    `kubectl cordon -l kubernetes.io/os > /dev/null; ${plan}`,
  ];
  expect((await user.session(lines)).replace(/^root@.*\n/gm, '')).toBe(`Complete
No resources found in kube-system namespace.
\t[ERROR CreateJob]: Job "upgrade-health-check-N" in the namespace "kube-system" did not complete in 15s: no condition of type Complete
\t[ERROR StaticPodManifest]: manifest files not found: [/etc/kubernetes/manifests/kube-scheduler.yaml]
0
The preflight check "CreateJob" was skipped because there are no schedulable Nodes in the cluster.
\t[ERROR StaticPodManifest]: manifest files not found: [/etc/kubernetes/manifests/kube-scheduler.yaml]
`);
});

it('upgrades a control plane node to the next patch release', { tags: ['nightly'] }, async () => {
  const lines = [
    `kubeadm upgrade apply v${latestPatch} -y 2>&1 | tail -n 6`,
    `apt-get install -y --allow-change-held-packages kubeadm > /dev/null; kubeadm upgrade plan v${latestPatch} | sed -n '/^COMPONENT/,/^$/p'`,
    `cp /etc/kubernetes/pki/apiserver.crt old.crt; kubeadm upgrade apply v${latestPatch} -y 2>&1 | grep -e success -e SUCCESS`,
    'cmp -s old.crt /etc/kubernetes/pki/apiserver.crt || kubectl version | grep Server',
    'kubectl get pods -n kube-system -l \\!job-name -o custom-columns=I:.spec.containers[0].image --no-headers | sort | uniq -c',
    "kubectl get node controlplane --no-headers | awk '{print $2, $NF}'",
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# kubeadm upgrade apply v${latestPatch} -y 2>&1 | tail -n 6
error: error execution phase preflight: the version argument is invalid due to these errors:

	- Specified version to upgrade to "v${latestPatch}" is higher than the kubeadm version "v${version}". Upgrade kubeadm first using the tool you used to install kubeadm

Can be bypassed if you pass the --force flag
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# apt-get install -y --allow-change-held-packages kubeadm > /dev/null; kubeadm upgrade plan v${latestPatch} | sed -n '/^COMPONENT/,/^$/p'
COMPONENT   NODE           CURRENT   TARGET
kubelet     controlplane   v${version}   v${latestPatch}
kubelet     node01         v${version}   v${latestPatch}
kubelet     node02         v${version}   v${latestPatch}

COMPONENT                 NODE           CURRENT   TARGET
kube-apiserver            controlplane   v${version}   v${latestPatch}
kube-controller-manager   controlplane   v${version}   v${latestPatch}
kube-scheduler            controlplane   v${version}   v${latestPatch}
kube-proxy                               ${version}    v${latestPatch}
CoreDNS                                  ${imageTags.coredns}   ${imageTags.coredns}
etcd                      controlplane   ${imageTags.etcd}   ${imageTags.etcd}

root@controlplane:~# cp /etc/kubernetes/pki/apiserver.crt old.crt; kubeadm upgrade apply v${latestPatch} -y 2>&1 | grep -e success -e SUCCESS
[upgrade/staticpods] Component "etcd" upgraded successfully!
[upgrade/staticpods] Component "kube-apiserver" upgraded successfully!
[upgrade/staticpods] Component "kube-controller-manager" upgraded successfully!
[upgrade/staticpods] Component "kube-scheduler" upgraded successfully!
[upgrade/control-plane] The control plane instance for this node was successfully upgraded!
[upgrade/kubeconfig] The kubeconfig files for this node were successfully upgraded!
[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "v${latestPatch}".
root@controlplane:~# cmp -s old.crt /etc/kubernetes/pki/apiserver.crt || kubectl version | grep Server
Server Version: v${latestPatch}
root@controlplane:~# kubectl get pods -n kube-system -l \\!job-name -o custom-columns=I:.spec.containers[0].image --no-headers | sort | uniq -c
      2 registry.k8s.io/coredns/coredns:${imageTags.coredns}
      1 registry.k8s.io/etcd:${imageTags.etcd}
      1 registry.k8s.io/kube-apiserver:v${latestPatch}
      1 registry.k8s.io/kube-controller-manager:v${latestPatch}
      3 registry.k8s.io/kube-proxy:v${version}
      1 registry.k8s.io/kube-scheduler:v${latestPatch}
root@controlplane:~# kubectl get node controlplane --no-headers | awk '{print $2, $NF}'
Ready v${version}
`);
});
