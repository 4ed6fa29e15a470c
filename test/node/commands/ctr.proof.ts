// Tests ctr, containerd's client. Images pulled into another containerd namespace are invisible to Kubernetes.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it('imports an image archive into the k8s.io namespace', async () => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  const lines = [
    'ssh node01',
    'sudo -i',
    'ctr images pull docker.io/library/busybox:1.36 | tail -n 1 | cut -f 1',
    'ctr images ls -q; crictl images -q | wc -l',
    'ctr images export /tmp/box.tar docker.io/library/busybox:1.36',
    'ctr -n k8s.io images import /tmp/box.tar | head -n 1',
    "crictl images | awk '/busybox/ {print $1, $2}'",
    'ctr -n k8s.io images rm docker.io/library/busybox:1.36',
    'crictl images | grep busybox',
    'ctr namespaces ls -q; ctr namespaces rm k8s.io',
    'ctr images pull busybox',
  ];
  const screen = await user.session(lines);
  expect(screen.replace(/[ \t]+\n/g, '\n')).toBe(`candidate@base:~$ ssh node01
candidate@node01:~$ sudo -i
root@node01:~# ctr images pull docker.io/library/busybox:1.36 | tail -n 1 | cut -f 1
Pulling from OCI Registry (docker.io/library/busybox:1.36)
root@node01:~# ctr images ls -q; crictl images -q | wc -l
docker.io/library/busybox:1.36
2
root@node01:~# ctr images export /tmp/box.tar docker.io/library/busybox:1.36
root@node01:~# ctr -n k8s.io images import /tmp/box.tar | head -n 1
docker.io/library/busybox:1.36          	saved
root@node01:~# crictl images | awk '/busybox/ {print $1, $2}'
docker.io/library/busybox 1.36
root@node01:~# ctr -n k8s.io images rm docker.io/library/busybox:1.36
docker.io/library/busybox:1.36
root@node01:~# crictl images | grep busybox
root@node01:~# ctr namespaces ls -q; ctr namespaces rm k8s.io
default
k8s.io
ctr: unable to delete k8s.io: namespace "k8s.io" must be empty, but it still has images, blobs, snapshots on "overlayfs" snapshotter: failed precondition
root@node01:~# ctr images pull busybox
ctr: failed to resolve reference "busybox": object required
`);
});
