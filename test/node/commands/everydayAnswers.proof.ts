// Commands that courses use to look around give the real answer, or a notice.
import { beforeAll, expect, it } from 'vitest';
import { version } from '../../versions.ts';
import { rootShell } from './rootShell.ts';

let run: (line: string) => Promise<string>;
const runOn = (node: string, args: string): string =>
  `kubectl run --overrides='{"spec":{"nodeName":"${node}"}}' ${args}`;
const addressOf = (pod: string): string => `$(kubectl get pod ${pod} -o jsonpath={.status.podIP})`;

beforeAll(async () => {
  run = await rootShell('standard', 'controlplane');
  await run(runOn('node01', 'client --image=nicolaka/netshoot -- sleep 1d'));
  await run(`${runOn('node02', 'info --image=stefanprodan/podinfo --port=9898 --expose')}; sleep 30`);
});

it('traces a route from a container', async () => {
  const line = `ip=${addressOf('info')}; kubectl exec client -- traceroute -nq1 $ip | sed "s/$ip/POD/g; s/  [0-9.]* ms//"`;
  expect(await run(line)).toMatchInlineSnapshot(`
    "traceroute to POD (POD), 30 hops max, 46 byte packets
     1  10.244.1.1
     2  *
     3  POD
    "
  `);
});

it('reports a program only if the real image has it', async () => {
  expect(await run('kubectl exec client -- mtr info')).toMatchInlineSnapshot(`
    "cka-lab: mtr in this image is not simulated. This is a limit of the lab.
    command terminated with exit code 1
    "
  `);
  expect(await run("kubectl exec info -- sh -c 'arping; mtr'")).toMatchInlineSnapshot(`
    "cka-lab: arping in this image is not simulated. This is a limit of the lab.
    sh: mtr: not found
    command terminated with exit code 127
    "
  `);
});

it('reports a path only if the real application serves it', async () => {
  const get = (path: string): Promise<string> => run(`kubectl exec client -- curl -s info:9898${path}`);
  expect(await get('/api/info')).toBe(await get('/'));
  expect(await get('/metrics')).toMatchInlineSnapshot(`
    "cka-lab: the path /metrics of this image is not simulated. This is a limit of the lab. Use the path /.
    "
  `);
  expect(await get('/other')).toBe('404 page not found\n');
});

it('gives a recreated Pod the next address', async () => {
  const create = `${runOn('node02', 'again --image=nginx')} >/dev/null; kubectl wait pod/again --for=condition=Ready --timeout=2m >/dev/null; echo ${addressOf('again')} | cut -d. -f4`;
  const first = Number(await run(create));
  await run('kubectl delete pod again');
  expect(await run(create)).toBe(`${first + 1}\n`);
});

it('has the standard CNI plugins and kernel limits', async () => {
  expect(await run('ls /opt/cni/bin | xargs; cat /proc/sys/kernel/pid_max')).toMatchInlineSnapshot(`
    "bandwidth bridge dhcp dummy firewall flannel host-device host-local ipvlan loopback macvlan portmap ptp sbr static tap tuning vlan vrf
    4194304
    "
  `);
});

it('prints the help of an add-on', async () => {
  expect(await run('kubectl -n kube-system exec deploy/coredns -- /coredns -h')).toMatchInlineSnapshot(`
    "Usage of coredns:
      -conf
      -dns.port
      -h
      -help
      -p
      -pidfile
      -plugins
      -quiet
      -version
    cka-lab: the full help of coredns is not simulated. This is a limit of the lab. Only the names of its flags are listed.
    "
  `);
});

it('marks the values of a stand-in chart', async () => {
  expect(
    await run('helm show values podinfo --repo https://stefanprodan.github.io/podinfo | head -1'),
  ).toMatchInlineSnapshot(`
    "# cka-lab: this is a small stand-in for the podinfo chart. The real chart's values, images and objects differ.
    "
  `);
});

it('logs the address of the API server', async () => {
  const type = await rootShell('solo', 'controlplane');
  const log = 'crictl logs $(crictl ps -q --name kube-apiserver) 2>&1 | cut -d] -f2-';
  expect(await type(log)).toBe(` Version: v${version}\n Serving securely on [::]:6443\n`);
  await type('sed -i s/secure-port=6443/secure-port=6444/ /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 25');
  expect(await type(log)).toBe(` Version: v${version}\n Serving securely on [::]:6444\n`);
});

it('reports Docker as the runtime behind cri-dockerd', async () => {
  const type = await rootShell('solo', 'controlplane');
  const url =
    'https://github.com/Mirantis/cri-dockerd/releases/download/v0.3.21/cri-dockerd_0.3.21.3-0.debian-bookworm_amd64.deb';
  await type(
    `apt-get update; apt-get install -y docker.io; wget -qO c.deb ${url}; dpkg -i c.deb; systemctl start docker cri-docker`,
  );
  expect(await type('crictl -r unix:///run/cri-dockerd.sock version')).toBe(
    'Version:  0.1.0\nRuntimeName:  docker\nRuntimeVersion:  20.10.24\nRuntimeApiVersion:  v1\n',
  );
});
