// Runs the commands that notices recommend. They are read from the source, so that a new notice is tested too.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { getProgramCoverage } from '#cluster/coverage.ts';
import { hostPrograms } from '#lib/unsimulated/names.ts';
import { parseLimitNotice } from '#lib/unsimulated/notice.ts';
import { commandOnHost, traceCommand } from '#practice/diagnosis/why/context.ts';
import { newSandbox } from '../practice/why/sandbox.ts';

const source = new URL('../../src/', import.meta.url);

/** Returns the quoted commands of an advice. One with a placeholder is tested through its notice instead. */
const listCommands = (text: string): string[] =>
  [...text.matchAll(/(?:\b(?:[Rr]un|[Uu]se|with|or) |= `)"([a-z][^"$\n]*)"/g)].map(([, command = '']) => command);

/** The operands that the user has to add. */
const operands: Readonly<Record<string, string>> = {
  'crictl inspectp': '$(sudo crictl pods -q | head -1)',
  'helm show values': 'oci://registry-1.docker.io/bitnamicharts/nginx',
  'kubectl apply -k': 'app',
  'kubectl config set-context --current --namespace': 'default',
  'kubectl config use-context': '$(kubectl config current-context)',
  'kubectl debug': 'stress --image=busybox --profile=general',
  'kubectl debug -it': 'node/node01 --image=busybox --profile=general <<< "chroot /host crictl --version"',
  'kubectl kustomize': 'app',
  'kubectl top': 'nodes',
  'systemctl cat': 'kubelet',
  'systemctl status': 'kubelet',
};

/** The commands that are typed in a container or on another host. */
const elsewhere: Readonly<Record<string, string>> = {
  'show dbs': 'kubectl exec mongo -- mongosh --eval "show dbs"',
  'shutdown -r now': 'ssh node02 sudo shutdown -r now; sleep 180; ssh node02 uptime -p | grep "^up [0-3] min"',
  stress: 'kubectl exec stress -- stress --cpu 1 --timeout 1',
};

function openControlPlane() {
  const cluster = newSandbox();
  cluster.state.isSandbox = true;
  const run = (line: string) => traceCommand(cluster, commandOnHost('controlplane', line));
  const follow = (command: string): void => {
    const asRoot = command
      .replace('COLUMNS', 'pid,comm')
      .replace(/^(crictl|systemctl)/, 'sudo $&')
      .replace(/^apt-get/, 'sudo $& -y');
    const { status, output } = run(elsewhere[command] ?? `${asRoot} ${operands[command] ?? ''}`);
    expect.soft(status, `${command}\n${output}`).toBe(0);
    expect.soft(output, command).not.toMatch(/^cka-lab:/m);
  };
  return { run, follow };
}

it('recommends only commands that work', () => {
  const commands = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => readFileSync(new URL(path, source), 'utf8'))
    .filter((text) => /formatLimitNotice|reportUnsimulated|export const hostPrograms/.test(text))
    .flatMap(listCommands);
  expect(commands).toEqual(expect.arrayContaining(Object.keys({ ...operands, ...elsewhere })));
  const { run, follow } = openControlPlane();
  run(`mkdir app; echo 'configMapGenerator: [{name: a}]' > app/kustomization.yaml; sudo apt-get update
    kubectl run mongo --image=mongo; kubectl run stress --image=registry.k8s.io/e2e-test-images/resource-consumer:1.13; sleep 90`);
  // The tests in test/app run the commands of cka-lab, which are typed on the user's computer.
  for (const command of new Set(commands)) if (!command.startsWith('cka-lab ')) follow(command);
});

it('recommends only programs that exist', () => {
  const lists = hostPrograms.flatMap(
    ([, advice]) => /^(?:Use|Run) (?!the )([\w-]+(?:(?:,| or) [\w-]+)*)/.exec(advice)?.[1] ?? [],
  );
  const programs = lists.flatMap((list) => list.split(/, | or /));
  expect(programs).toContain('vmstat');
  expect(programs.filter((name) => getProgramCoverage(name) !== 'simulated')).toEqual([]);
});

it.each([
  'wget https://github.com/containernetworking/plugins/releases/download/v1.5.0/cni-plugins-linux-amd64-v1.5.0.tgz',
  'helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric --version 1.6.2',
  'helm install eg oci://docker.io/envoyproxy/gateway-helm --version v1.2.0',
  'helm repo add flannel https://flannel-io.github.io/flannel/',
  'sudo apt-get install helm',
  'ssh vagrant@node01',
])('recommends a substitute for %s', (line) => {
  const { run, follow } = openControlPlane();
  const advice = run(line).output.split('\n').map(parseLimitNotice).find(Boolean)?.alternative ?? '';
  expect(advice).toMatchSnapshot();
  expect(listCommands(advice)).toHaveLength(1);
  for (const command of listCommands(advice)) follow(command);
});
