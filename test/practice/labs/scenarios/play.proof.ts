// Playing Killercoda scenarios: steps, the environment, and the scripts with their limits.
import { describe, expect, it } from 'vitest';
import { currentRelease } from '#releases/index.ts';
import { bakery, play, writeScenario } from './fixture.ts';

const terminalAdvice = 'Run `cka-lab ssh controlplane` to open the terminal, and';

describe('a scenario', () => {
  it('is played from the introduction to the closing page', { tags: ['nightly'] }, async () => {
    const { page, check, type, session, store } = play(bakery);
    expect(page()).toBe(`The oven is ready.

Open a bakery

The bakery opens at six.
It has one oven.

Step 1 of 2: Scale the oven

List the Pods with \`k get pods -o name\`, and scale the Deployment \`oven\`.

Deployment  Replicas
oven        2

▸ Solution (run \`cka-lab hint\`)

${terminalAdvice} \`cka-lab check\` to complete the step.
`);
    expect(await type('whoami; pwd; bake rolls; false; echo $-')).toMatch(
      /^root\n\/srv\/bakery\nBaking rolls with rye\n[^e]+\n$/,
    );
    expect(check()).toBe('oven has 1 replicas\nStep 1 of 2 failed: verify1.sh exited with status 1.\n');
    expect(session.hint().text).toBe('**Solution**\n\n```bash\nkubectl scale deployment oven --replicas=2\n```');
    await type('k scale deployment oven --replicas=2');
    expect(check()).toBe(`oven has 2 replicas
Step 1 of 2 passed.

Still using rye.

Open a bakery

Step 2 of 2: Look around

Wait with \`sleep 600\`, or stop waiting:

  bake bread
  pwd

Then open the shop (http://172.30.1.2:30080).

${terminalAdvice} \`cka-lab check\` to complete the step.
`);
    expect(await type('pwd; k get configmap inspected')).toBe(
      '/tmp\nError from server (NotFound): configmaps "inspected" not found\n',
    );
    expect(check()).toBe(`Step 2 of 2 has no check and is complete.

Open a bakery

Finished

The bakery is open.

${terminalAdvice} \`cka-lab stop\` to return to the sandbox cluster.
`);
    session.stop();
    expect(store.readProgress()).toEqual({ labs: {}, attempts: [], drills: [], exams: [], played: [bakery] });
  });

  it('is not completed if a step was skipped, and restarts at the beginning', () => {
    const { session, page } = play(writeScenario({ 'verify.sh': 'false' }));
    session.skipStep();
    expect(page()).toContain('\nFinished, with 1 of 1 skipped\n');
    expect(session.completedScenarios()).toEqual([]);
    expect(() => session.skipStep()).toThrow('There are no more steps.');
    expect(session.reset().steps).toMatchObject({ page: 1, skipped: [] });
  });
});

describe('the environment', () => {
  const taints = "k get nodes -o jsonpath='{range .items[*]}{.metadata.name}:{.spec.taints[*].effect} {end}'";

  it('has two schedulable nodes, the files of the platform, and no metrics-server', async () => {
    const files = { 'background.sh': 'echo out; echo err >&2; bash /ks/wait-init.sh', 'assets/note': 'hello\n' };
    const assets = { host02: [{ file: 'note', target: '/opt/notes/', chmod: '600' }] };
    const { type, setup } = play(writeScenario(files, { assets }, 'kubernetes-kubeadm-2nodes-rapid'));
    expect(setup()).toBe('');
    expect(await type(taints)).toBe('controlplane: node01: ');
    expect(
      await type(`pwd; ssh node01 'hostname; stat -c %a /opt/notes/note'; k get storageclass -o name
        ls -a /ks | grep finished; cat /etc/killercoda/host /var/log/killercoda/*; k top nodes`),
    ).toBe(`/root
node01
600
storageclass.storage.k8s.io/local-path
.initfinished
.k8sfinished
http://172.30.1.2:PORT
err
out
error: Metrics API not available
`);
  });

  it('runs the current release, and leaves placeholders in the scenario alone', async () => {
    const { type, setup } = play(writeScenario({ 'foreground.sh': 'echo __K8S_VERSION__' }));
    expect(setup()).toBe('__K8S_VERSION__');
    expect(await type('kubelet --version')).toContain(`Kubernetes v${currentRelease.name}.`);
  });

  it('taints the control plane node for a scenario that removes the taint', async () => {
    const text = '`kubectl taint node controlplane node-role.kubernetes.io/control-plane:NoSchedule-`{{exec}}';
    const { type } = play(writeScenario({ 'step.md': text }, {}, 'kubernetes-kubeadm-2nodes'));
    expect(await type(taints)).toBe('controlplane:NoSchedule node01: ');
  });

  it('leaves a marker in /ks to the script that creates it', () => {
    const { setup } = play(
      writeScenario({
        'background.sh': 'sleep 30; echo done > /tmp/state; touch /ks/.initfinished',
        'foreground.sh': 'while [ ! -f /ks/.initfinished ]; do :; done; clear; cat /tmp/state',
      }),
    );
    expect(setup()).toBe('done');
  });
});

describe('a setup script', () => {
  it.each([
    [
      'set -ex\n\nkubectl apply -f gone.yaml\necho never',
      'Setup: background.sh, line 3: the script failed with status 1.\n  error: the path "gone.yaml" does not exist',
    ],
    [
      'for n in 1 2; do\n  cat /gone\ndone\ngrep -q x /etc/hostname\nsudo cat /gone || true\ncat /gone 2>/dev/null\necho ok',
      'Setup: background.sh, line 2: a command failed with status 1, and the script continued.\n  cat: /gone: No such file or directory',
    ],
    [
      'set -eo pipefail\necho one\ncat /gone | sort',
      'Setup: background.sh, line 3: the script failed with status 1.\n  cat: /gone: No such file or directory',
    ],
    [
      "trap 'rm -f /tmp/x' EXIT\necho giving up\nexit 3\n",
      'Setup: background.sh, line 3: the script failed with status 3.\n  giving up',
    ],
    [
      'echo one\n\nfi\n',
      "Setup: background.sh, line 3: the script failed with status 2.\n  background.sh: line 3: syntax error near unexpected token `fi'\n  background.sh: line 3: `fi'",
    ],
    [
      'set -e\nname=$(kubectl get pod gone -o name)',
      'Setup: background.sh, line 2: the script failed with status 1.\n  Error from server (NotFound): pods "gone" not found',
    ],
  ])('is reported with the line that failed: %j', (script, report) => {
    expect(play(writeScenario({ 'background.sh': script })).setup()).toBe(report);
  });

  it.each([
    'while true; do :; done',
    'until kubectl get pod never >/dev/null 2>&1; do sleep 5; done',
    'while ! read -r answer; do continue; done',
    'sleep infinity',
    'kubectl get pods --watch >/dev/null 2>&1',
    'kubectl proxy >/dev/null',
    'grow() { [ "$1" -gt 30 ] || { grow $(($1 + 1)); grow $(($1 + 1)); }; }; grow 0',
  ])('is stopped if it never ends: %s', { tags: ['nightly'] }, async (line) => {
    const { setup, type } = play(writeScenario({ 'foreground.sh': `cd /opt\n${line}\n` }));
    expect(setup()).toBe(
      'Setup: foreground.sh, line 2: the script was stopped at the limit of 10 simulated minutes without progress.',
    );
    expect(await type('pwd')).toBe('/opt\n');
  });

  it.each([
    'echo a | sed ":a;ba"',
    'seq 1 300000 > /tmp/list; while true; do sort /tmp/list | sha256sum; done',
    'while true; do kubectl -n kube-system rollout restart deployment/coredns; sleep 2; done',
  ])('is stopped at the limit on work: %s', { tags: ['nightly'] }, (line) => {
    expect(play(writeScenario({ 'background.sh': `exec >/dev/null\n${line}` })).setup()).toBe(
      'Setup: background.sh, line 2: the script was stopped at the limit of 400,000 units of work.',
    );
  });

  it('may leave jobs that end later', async () => {
    const { setup, type } = play(writeScenario({ 'background.sh': '(sleep 60; echo late > /tmp/job) &' }));
    expect(setup()).toBe('');
    expect(await type('cat /tmp/job')).toBe('late\n');
  });

  it("cannot hang the user's terminal through a startup file", async () => {
    const { type } = play(writeScenario({ 'background.sh': "echo 'while :; do sleep 1; done' >> ~/.bashrc" }));
    expect(await type('echo ready')).toBe('ready\n');
  });
});

describe('a verify script', () => {
  it('waits in simulated time', () => {
    const script =
      'kubectl run probe --image=nginx\nkubectl wait --for=condition=Ready pod/probe\nsleep 120\nsleep 1d &';
    expect(play(writeScenario({ 'verify.sh': script })).check()).toMatch(
      /^pod\/probe created\npod\/probe condition met\nStep 1 of 1 passed\.\n/,
    );
  });

  it.each(['while :; do :; done', 'sleep 1h'])('fails at its time limit: %s', (line) => {
    expect(play(writeScenario({ 'verify.sh': `echo checking\n${line}` })).check()).toBe(
      'checking\nStep 1 of 1 failed: verify.sh timed out after 180 seconds.\n',
    );
  });

  it('that needs a missing program says so when it fails', () => {
    expect(play(writeScenario({ 'verify.sh': 'trivy --version 2>/dev/null' })).check()).toBe(
      `Step 1 of 1 failed: verify.sh exited with status 127.
The check may fail even if your solution is correct, because cka-lab does not simulate:
  program trivy (verify.sh)
Run \`cka-lab skip\` to continue with the next step.
`,
    );
  });
});
