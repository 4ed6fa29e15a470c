// Tests what images inherit from their base system, chroot to a node, and the node image's web server.
import { beforeAll, expect, test } from 'vitest';
import { rootShell } from '../commands/rootShell.ts';

let type: (line: string) => Promise<string>;
const server = `const http = require('http');
const port = process.env.PORT || 3000;
http.createServer((req, res) => {
  res.writeHead(201, {'Content-Type': 'application/json'});
  res.end(JSON.stringify({ path: req.url, text: 'from ' + require('os').hostname() }));
}).listen(port, () => console.log(\`listening on \${port}\`));`;

beforeAll(async () => {
  type = await rootShell('standard', 'controlplane');
  await type('kubectl run cache --image=redis; kubectl run small --image=redis:alpine');
  await type(`kubectl run api --image=node:20-alpine -- -e "$(echo ${btoa(server)} | base64 -d)"`);
  await type('kubectl debug node/node01 --image=ubuntu --profile=sysadmin -- sleep 1d; sleep 40');
  await type('debugger=$(kubectl get pods -o name | grep node-debugger)');
});

test('each image has the package manager of its distribution', async () => {
  expect(await type("for pod in cache small; do kubectl exec $pod -- sh -c 'which apt-get || which apk'; done")).toBe(
    '/usr/bin/apt-get\n/usr/bin/apk\n',
  );
});

test('a program that is installed in a container but not simulated says so', async () => {
  expect(await type("kubectl exec cache -- sh -c 'apt-get install -y git >/dev/null; git status; echo $?'")).toBe(
    'cka-lab: git in this image is not simulated. This is a limit of the lab.\n1\n',
  );
});

test("sh is dash on Debian, whose echo expands escapes and has no -e, unlike bash's", async () => {
  expect(await type(`for shell in sh bash; do kubectl exec cache -- $shell -c 'echo "a\\tb"; echo -e c'; done`)).toBe(
    'a\tb\n-e c\na\\tb\nc\n',
  );
});

test("chroot to the node's root finds the node's programs", async () => {
  const onNode = 'kubectl exec $debugger -- chroot /host';
  expect(await type(`${onNode} sh -c 'crictl ps --name debugger -q | wc -l; systemctl stop cron'`)).toBe('1\n');
  expect(await type(`${onNode} systemctl is-active cron 2>/dev/null`)).toBe('inactive\n');
  expect(await type(`${onNode} systemctl restart kubelet && ${onNode} systemctl is-active kubelet`)).toBe('active\n');
});

test('node serves a minimal http server', async () => {
  expect(
    await type(
      'kubectl logs api; curl -s -w " %{http_code}\\n" $(kubectl get pod api -o jsonpath={.status.podIP}):3000/a',
    ),
  ).toBe('listening on 3000\n{"path":"/a","text":"from api"} 201\n');
});

test('node says that other JavaScript is not simulated', async () => {
  expect(await type(`kubectl exec api -- node -e 'for (const a of [1]) console.log(a)'`)).toBe(
    'cka-lab: this JavaScript is not simulated. This is a limit of the lab. node runs only console.log calls and an http server with one fixed response.\ncommand terminated with exit code 1\n',
  );
});

test('kubeadm refuses to choose between two container runtimes', async () => {
  const url =
    'https://github.com/Mirantis/cri-dockerd/releases/download/v0.3.21/cri-dockerd_0.3.21.3-0.debian-bookworm_amd64.deb';
  await type(`wget -qO c.deb ${url}; dpkg -i c.deb; systemctl enable --now cri-docker.socket`);
  expect(
    await type(
      'systemctl is-active cri-docker.socket; kubeadm config images pull --kubernetes-version $(kubeadm version -o short) 2>&1 | head -1',
    ),
  ).toBe(
    "active\nerror: found multiple CRI endpoints on the host. Please define which one do you wish to use by setting the 'criSocket' field in the kubeadm configuration file: unix:///var/run/containerd/containerd.sock, unix:///var/run/cri-dockerd.sock\n",
  );
});

test('nginx -T writes every configuration file to standard output', async () => {
  await type('kubectl run web --image=nginx; sleep 20');
  expect(await type("kubectl exec web -- nginx -T 2>/dev/null | grep '^# configuration file'")).toBe(
    ['nginx.conf', 'mime.types', 'conf.d/default.conf']
      .map((name) => `# configuration file /etc/nginx/${name}:\n`)
      .join(''),
  );
});

test('the cgroup files of a container follow a resize', async () => {
  const resources = (memory: string) =>
    `{"spec":{"containers":[{"name":"sized","image":"busybox","args":["sleep","1d"],"resources":{"limits":{"memory":"${memory}"},"requests":{"memory":"32Mi"}}}]}}`;
  await type(`kubectl run sized --image=busybox --overrides='${resources('64Mi')}'; sleep 20`);
  await type(`kubectl patch pod sized --subresource resize -p '${resources('128Mi')}'; sleep 5`);
  expect(await type('kubectl exec sized -- cat /sys/fs/cgroup/memory.max')).toBe('134217728\n');
});

test('a container that waits for a file exits after kubectl exec creates it', async () => {
  await type("kubectl run waiter --restart=Never --image=busybox -- sh -c 'until [ -f /tmp/go ]; do sleep 2; done'");
  await type('sleep 60; kubectl exec waiter -- touch /tmp/go; sleep 10');
  expect(await type('kubectl get pod waiter -o jsonpath=\'{.status.phase}{"\\n"}\'')).toBe('Succeeded\n');
});
