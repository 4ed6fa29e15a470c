// Tests nerdctl, the Docker-compatible CLI for the same containerd containers.
import { it } from 'vitest';
import { expectMasked } from '../../masks.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';
import { imageTags, version } from '../../versions.ts';

it("shows Kubernetes' containers and images in their namespace", async () => {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  await user.type('ssh node01');
  await user.type('sudo -i');
  const lines = [
    'nerdctl ps',
    'nerdctl -n k8s.io ps',
    'nerdctl -n k8s.io images | cut -c1-57',
    'nerdctl pull -q busybox && nerdctl images -q | wc -l',
    'nerdctl -n k8s.io kill $(nerdctl -n k8s.io ps | grep -o "k8s:.*/kube-proxy$")',
    "nerdctl -n k8s.io ps -a | awk '/Exited/ {print $NF}'",
    'nerdctl ps --size',
    'nerdctl stop nobody',
  ];
  const screen = await user.session(lines);
  expectMasked(screen.replace(/ +\n/g, '\n').replaceAll(/\u001b\[\d*m/g, '')).toBe(`root@node01:~# nerdctl ps
CONTAINER ID    IMAGE    COMMAND    CREATED    STATUS    PORTS    NAMES
root@node01:~# nerdctl -n k8s.io ps
CONTAINER ID    IMAGE                                 COMMAND                   CREATED              STATUS    PORTS    NAMES
<id1>  registry.k8s.io/pause:${imageTags.pause}  "/pause"  About an hour ago  Up  k8s://kube-system/kube-proxy-<suffix1>
<id2>  registry.k8s.io/kube-proxy:v${version}  "/usr/local/bin/kube…"  About an hour ago  Up  k8s://kube-system/kube-proxy-<suffix1>/kube-proxy
root@node01:~# nerdctl -n k8s.io images | cut -c1-57
REPOSITORY                    TAG        IMAGE ID
registry.k8s.io/pause  ${imageTags.pause}  <id3>
registry.k8s.io/kube-proxy  v${version}  <id4>
root@node01:~# nerdctl pull -q busybox && nerdctl images -q | wc -l
docker.io/library/busybox:latest
1
root@node01:~# nerdctl -n k8s.io kill $(nerdctl -n k8s.io ps | grep -o "k8s:.*/kube-proxy$")
k8s://kube-system/kube-proxy-<suffix1>/kube-proxy
root@node01:~# nerdctl -n k8s.io ps -a | awk '/Exited/ {print $NF}'
k8s://kube-system/kube-proxy-<suffix1>/kube-proxy
root@node01:~# nerdctl ps --size
FATA[0000] unknown flag: --size
root@node01:~# nerdctl stop nobody
FATA[0000] no such container: nobody
`);
});
