// Proves that a correct answer keeps its score if the user checks at once, or has tested it from a Pod.
import { expect } from 'vitest';
import { describeFindings } from '#app/proofs/scriptProof.ts';
import type { CheckClientSpec } from '#practice/labs/checks/client.ts';
import type { CheckSpec } from '#practice/labs/checks/kind.ts';
import type { TrafficSpec } from '#practice/labs/checks/traffic/spec.ts';
import type { Lab } from '#practice/labs/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import type { Property } from '../../explore/property.ts';
import { getTask, listScriptedTaskIds } from '../../tasks/catalog.ts';
import { createRunsOf } from '../../tasks/runs.ts';

function expectSolved(id: string, seed: number, toScript: (lab: Lab) => string): void {
  const runs = createRunsOf(id, seed);
  const run = runs.fork();
  runScript(run.cluster, toScript(runs.lab));

  expect(describeFindings(run.grade()), runs.lab.id).toEqual([]);
}

/** Removes the Verify step, and the waits before it. */
function cutAfterLastChange({ solution }: Lab): string {
  const lines = solution.replace(/^# Verify(?!.*^# Verify).*/ms, '').split('\n');
  const last = lines.findLastIndex((line) => !/^(#|sleep \d+$|kubectl (wait|rollout status) |$)/.test(line));

  return `${lines.slice(0, last + 1).join('\n')}\n`;
}

export const immediateCheck: Property = {
  name: 'immediate-check',
  seconds: 1,
  listSubjects: listScriptedTaskIds,
  examples: [['ts-control-plane-certs-expired', 0]],
  run: (id, seed) => expectSolved(id, seed, cutAfterLastChange),
};

type ClientCheck = CheckSpec & { traffic?: TrafficSpec } & {
  [list in 'tries' | 'lookups']?: { from: CheckClientSpec }[];
};

/** The flags of `kubectl run` for each client that the checks select by label. */
function listClientFlags({ checks }: Lab): string[] {
  const clients = checks.flatMap(({ traffic, tries = [], lookups = [] }: ClientCheck) => [
    ...(traffic?.allow ?? []).map(({ from }) => [from?.namespace, from?.pods]),
    ...[...tries, ...lookups].map(({ from: { namespace, selector, labels = {} } }) => [
      namespace,
      selector ?? String(Object.entries(labels).map((label) => label.join('='))),
    ]),
  ]);

  return [...new Set(clients.flatMap(([space, labels]) => (space && labels ? `-n ${space} -l '${labels}'` : [])))];
}

/** One Pod has completed, and one keeps running. */
const leaveClientPods = (lab: Lab): string =>
  [
    lab.solution,
    ...listClientFlags(lab).flatMap((flags, i) => [
      `kubectl run a-test-${i} ${flags} --image=busybox:1.37 --restart=Never -- true`,
      `kubectl run a-shell-${i} ${flags} --image=busybox:1.37 -- sleep 1d`,
    ]),
    'sleep 30',
  ].join('\n');

export const clientPods: Property = {
  name: 'client-pods',
  seconds: 2,
  listSubjects: () => listScriptedTaskIds().filter((id) => listClientFlags(getTask(id).load(2)).length > 0),
  examples: [['sn-netpol-egress-cidr', 0]],
  run: (id, seed) => expectSolved(id, seed, leaveClientPods),
};
