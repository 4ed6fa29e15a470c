// Tests package listings from dpkg-query and apt, and the line ending of an API server response.
import { expect, it } from 'vitest';
import { earlierPatches, latestPatch, version } from '../../versions.ts';
import { openRootShell } from './kubeadm/rootShell.ts';

it('shows packages in a custom format', async () => {
  const lines = [
    "dpkg-query -W kubeadm 'kubec*'; dpkg-query -W -f='${Package} is ${Version}\\n' kubelet",
    "dpkg-query -f '${db:Status-Abbrev}${Package}\\n' -W | grep kubeadm; dpkg-query -W nope; echo $?",
    'curl -sk https://172.30.1.2:6443/readyz/etcd | tail -n 1; echo',
  ];
  expect(await (await openRootShell('controlplane')).session(lines)).toBe(`root@controlplane:~# ${lines[0]}
kubeadm	${version}-1.1
kubectl	${version}-1.1
kubelet is ${version}-1.1
root@controlplane:~# ${lines[1]}
hi kubeadm
dpkg-query: no packages found matching nope
1
root@controlplane:~# ${lines[2]}
}
`);
});

it('lists packages as apt does', async () => {
  const lines = [
    "apt list 'kubead*' --installed 2> /dev/null",
    'apt list -a kubeadm | tail -n +2',
    'apt policy kubeadm 2> /dev/null | head -n 3',
  ];
  expect(await (await openRootShell('controlplane')).session(lines)).toBe(`root@controlplane:~# ${lines[0]}
Listing... Done
kubeadm/unknown,now ${version}-1.1 amd64 [installed,upgradable to: ${latestPatch}-1.1]
root@controlplane:~# ${lines[1]}

WARNING: apt does not have a stable CLI interface. Use with caution in scripts.

kubeadm/unknown ${latestPatch}-1.1 amd64 [upgradable from: ${version}-1.1]
kubeadm/unknown,now ${version}-1.1 amd64 [installed,upgradable to: ${latestPatch}-1.1]
${earlierPatches.map((patch) => `kubeadm/unknown ${patch}-1.1 amd64\n`).join('')}
root@controlplane:~# ${lines[2]}
kubeadm:
  Installed: ${version}-1.1
  Candidate: ${latestPatch}-1.1
`);
});
