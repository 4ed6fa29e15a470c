// Tests `cka-lab why` at the app's prompt, and its key.
import { expect, it } from 'vitest';
import { createLabCommandHandler, sandboxCommands } from '#app/ui/screens/lab/commands.ts';
import type { WhyFunction } from '#app/ui/text/why.ts';
import { stripStyles } from '#app/ui/text/width.ts';
import { sentence, step } from '#practice/why/steps.ts';
import { openTestApp } from './window.tsx';

const text = sentence('scheduling.cordoned', { node: 'node01' });
const answer =
  '1. Node node01 is cordoned.\n     base$ kubectl get nodes\nCause: Node node01 is cordoned.\nWhere: node/node01\n';

function openApp(command = 'kubectl get nodes') {
  const calls: unknown[] = [];
  const openWhy =
    (shell: unknown): WhyFunction =>
    (target, showsAll) => {
      calls.push({ shell, target, showsAll });
      const cause = { text, where: [{ kind: 'Node', name: 'node01' }] };
      return { steps: [step(text, command, '')], cause, state: 'failing', base: 'base' };
    };
  return { calls, ...openTestApp(80, 24, { openWhy }) };
}

it("passes the arguments and the caller's shell from the prompt", () => {
  const { app, calls } = openApp();
  const shell = { host: 'node01', user: 'root', cwd: '/tmp' };
  const handle = createLabCommandHandler(app, sandboxCommands(app));
  expect(handle(['why', '--all', '--', 'curl', '-h'], false, shell)).toEqual({ status: 0, stdout: answer });
  expect(calls).toEqual([{ shell, target: { argv: ['curl', '-h'] }, showsAll: true }]);
  expect(handle(['why', 'pod'], false, shell)).toEqual({
    status: 1,
    stderr: 'cka-lab: Usage: cka-lab why [--all] [--json] [KIND/NAME [-n NAMESPACE] | -- COMMAND]\n',
  });
});

it("wraps at the terminal's width, and never inside a word", () => {
  const { app } = openApp('sudo grep -n image /etc/kubernetes/manifests/kube-apiserver.yaml --color=never');
  const { stdout = '' } = createLabCommandHandler(app, sandboxCommands(app))(['why'], true, undefined, 30);
  expect(stripStyles(stdout)).toBe(`\
1. Node node01 is cordoned.
     base$ sudo grep -n \\
           image \\
           /etc/kubernetes/manifests/kube-apiserver.yaml \\
           --color=never
Cause: Node node01 is
       cordoned.
Where: node/node01
`);
});

it('shows the answer above the terminal of the sandbox after F3', async () => {
  const { app, frame, type } = openApp();
  app.work('sandbox', 'sandbox');
  await type('', '\x1bOR');
  expect(frame()).toContain(`
 × Node node01 is cordoned.
 │   base$ kubectl get nodes
 ● Cause: Node node01 is cordoned.
     Where: node/node01

─ 1 base ─`);
  await type('\x1b[Z');
  expect(frame()).toContain('\ncandidate@base:~$ kubectl get nodes\n');
});
