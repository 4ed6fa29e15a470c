// Tests nerdctl, the Docker-compatible CLI for the same containerd containers.
import { expect, it } from 'vitest';
import { bornOnce } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it("shows Kubernetes' containers and images in their namespace", async () => {
  const user = new TerminalDriver(bornOnce('kubeadm'));
  await user.type('ssh node01');
  await user.type('sudo -i');
  const lines = [
    'nerdctl ps',
    'nerdctl -n k8s.io ps',
    'nerdctl -n k8s.io images | cut -c1-57',
    'nerdctl pull -q busybox && nerdctl images -q | wc -l',
    'nerdctl -n k8s.io kill k8s://kube-system/kube-proxy-7brl4/kube-proxy',
    "nerdctl -n k8s.io ps -a | awk '/Exited/ {print $NF}'",
    'nerdctl ps --size',
    'nerdctl stop nobody',
  ];
  const screen = await user.session(lines);
  expect(screen.replace(/ +\n/g, '\n').replaceAll(/\u001b\[\d*m/g, '')).toBe(`root@node01:~# nerdctl ps
CONTAINER ID    IMAGE    COMMAND    CREATED    STATUS    PORTS    NAMES
root@node01:~# nerdctl -n k8s.io ps
CONTAINER ID    IMAGE                                 COMMAND                   CREATED              STATUS    PORTS    NAMES
857b5227400f    registry.k8s.io/pause:3.10.2          "/pause"                  About an hour ago    Up                 k8s://kube-system/kube-proxy-7brl4
df322f1dc0be    registry.k8s.io/kube-proxy:v1.36.2    "/usr/local/bin/kube…"    About an hour ago    Up                 k8s://kube-system/kube-proxy-7brl4/kube-proxy
root@node01:~# nerdctl -n k8s.io images | cut -c1-57
REPOSITORY                    TAG        IMAGE ID
registry.k8s.io/pause         3.10.2     d05fa34ce191
registry.k8s.io/kube-proxy    v1.36.2    5e70ff2e605f
root@node01:~# nerdctl pull -q busybox && nerdctl images -q | wc -l
docker.io/library/busybox:latest
1
root@node01:~# nerdctl -n k8s.io kill k8s://kube-system/kube-proxy-7brl4/kube-proxy
k8s://kube-system/kube-proxy-7brl4/kube-proxy
root@node01:~# nerdctl -n k8s.io ps -a | awk '/Exited/ {print $NF}'
k8s://kube-system/kube-proxy-7brl4/kube-proxy
root@node01:~# nerdctl ps --size
FATA[0000] unknown flag: --size
root@node01:~# nerdctl stop nobody
FATA[0000] no such container: nobody
`);
});
