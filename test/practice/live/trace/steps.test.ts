// Tests the steps derived from etcd's history of writes and their authors.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import type { Cluster } from '#cluster/index.ts';
import { describeStepAction, describeStepActor, describeStepReason } from '#practice/live/trace/describeStep.ts';
import { buildClusterDiagram } from '#practice/live/trace/diagram.ts';
import { TraceStepCache } from '#practice/live/trace/steps.ts';
import { maskDiagram } from '../../../masks.ts';
import { createKubectlTerminal } from '../../../node/containers/clusterSession.ts';

const words = loadTranslations('en');

const maskLines = (lines: readonly string[]): string[] => maskDiagram(lines.join('\n')).split('\n');

/** Returns the non-minor steps, formatted as in the step list. */
const stepLines = (steps: TraceStepCache, cluster: Cluster): string[] =>
  steps
    .of(cluster)
    .flatMap((step) => (step.isMinor ? [] : [`${describeStepActor(step, words)}: ${describeStepAction(step, words)}`]))
    .map(maskDiagram);

it('traces a Deployment from the command to its Pods and back', () => {
  const { type, cluster, pass } = createKubectlTerminal();
  const steps = new TraceStepCache();
  expect(stepLines(steps, cluster)).toEqual([]);
  type('create deployment hello --image=nginx');
  expect(stepLines(steps, cluster)).toEqual([
    'you: create deployment hello',
    'deployment controller: create replicaset hello-##########',
    'replicaset controller: create pod hello-…-AAAAA',
    'scheduler: bind pod hello-…-AAAAA to node01',
    'kubelet on node01: start pod hello-…-AAAAA, pull nginx',
  ]);
  pass(20);
  type('delete deployment hello');
  pass(20);
  expect(stepLines(steps, cluster).slice(5)).toEqual([
    'kubelet on node01: pod hello-…-AAAAA is ready',
    'replicaset controller: replicaset hello-##########: 1 of 1 ready',
    'deployment controller: deployment hello: 1 of 1 ready',
    'you: delete deployment hello',
    'garbage collector: delete replicaset hello-##########',
    'garbage collector: delete pod hello-…-AAAAA',
    'kubelet on node01: pod hello-…-AAAAA has stopped',
    'kubelet on node01: remove pod hello-…-AAAAA',
  ]);
  expect(describeStepReason(steps.of(cluster)[0] as never, words)).toMatch(/^This is your request\./);
  // A new observer sees the same steps.
  expect(stepLines(new TraceStepCache(), cluster)).toEqual(stepLines(steps, cluster));
  // The list drops steps when etcd compacts its history, and when the cluster is replaced.
  pass(900);
  expect([stepLines(steps, cluster), cluster.state.server.writes]).toEqual([[], []]);
});

it('shows rejected requests and the stage that rejected them', () => {
  const { type, cluster } = createKubectlTerminal();
  type('create deployment web --image=nginx --as=jane');
  type('get secrets --as=jane');
  type('create deployment Web --image=nginx');
  const steps = new TraceStepCache().of(cluster);
  expect(stepLines(new TraceStepCache(), cluster)).toEqual([
    'you as jane: rejected: create deployment web',
    'you as jane: rejected: list secrets',
    'you: rejected: create deployment Web',
  ]);
  const { server, etcd, watchers } = buildClusterDiagram(cluster, steps.slice(0, 1), words);
  expect([server.lines, etcd.lines]).toEqual([
    ['authn ✓  authz ×', 'POST deployments/web'],
    [`revision ${cluster.state.etcd.revision}`],
  ]);
  expect(watchers.some(({ isNotified }) => isNotified)).toBe(false);
  expect(steps.map((step) => describeStepReason(step, words).split(': ').slice(0, 2).join(': '))).toEqual([
    'The user is authenticated, but no RBAC rule allows this request: deployments.apps is forbidden',
    'The user is authenticated, but no RBAC rule allows this request: secrets is forbidden',
    'The request is authorized, but it failed validation or admission control: Deployment.apps "Web" is invalid',
  ]);
});

it('draws the acting component, the notified watchers, and pending work', () => {
  const { type, cluster } = createKubectlTerminal();
  type('create deployment hello --image=nginx --replicas=2');
  const steps = new TraceStepCache().of(cluster);
  const bind = steps.findIndex(({ kind }) => kind === 'bind');
  const { client: you, server, etcd, watchers } = buildClusterDiagram(cluster, steps.slice(0, bind + 1), words);
  expect(etcd.lines[0]).toBe(`revision ${steps[bind]?.revision}`);
  expect([you.lines, server.lines, etcd.lines.slice(1)].map(maskLines)).toEqual([
    ['(done)'],
    ['authn ✓  authz ✓  admission ✓', 'POST pods/hello-…-AAAAA/binding'],
    ['/registry/pods/default/hello-##########-AAAAA'],
  ]);
  expect(
    watchers.map(({ title, isActive: acts, isNotified: isTold, lines }) => [
      title,
      acts ? 'acts' : isTold ? 'is told' : '',
      ...maskLines(lines),
    ]),
  ).toEqual([
    [
      'controller-manager',
      'is told',
      'replicaset: 2 pods',
      'deployment: 1 replicaset',
      '▼ replicaset, taint-eviction, attachdetach',
    ],
    ['scheduler', 'acts', 'AAAAA → node01', 'BBBBB  Pending'],
    ['controlplane', '', 'kubelet', 'containerd  6 Pods', 'kube-proxy  3 svc'],
    ['node01', 'is told', 'kubelet', 'containerd  4 Pods', 'kube-proxy  3 svc'],
    ['node02', '', 'kubelet', 'containerd  4 Pods', 'kube-proxy  3 svc'],
  ]);
});

it('has text for every kind of step', () => {
  const source = readFileSync(`${import.meta.dirname}/../../../../src/practice/live/trace/stepKinds.ts`, 'utf8');
  const kinds = [...source.matchAll(/name: '(\w+)'(?:,\s+why: '(\w+)')?/g)].map(([, name, why = name]) => [name, why]);
  expect(kinds.length).toBeGreaterThan(30);
  for (const [name, why] of kinds)
    expect([words.format(`parts.what.${name}`, { count: 2 }), words.format(`parts.why.${why}`)]).not.toContain('');
});
