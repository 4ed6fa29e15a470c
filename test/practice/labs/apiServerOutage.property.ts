// Proves the solutions that replace the API server's Pod with the outage of tests and exams, and that an edit is graded
// no worse during the outage than after it.
import { expect } from 'vitest';
import { readIncidentCatalog, readLabs } from '#app/content/labs.ts';
import { ProofRuns } from '#app/proofs/runs.ts';
import { proveWalkthrough, typingSpeeds } from '#app/proofs/walkthrough/index.ts';
import { setSlowApiServer } from '#cluster/apiServerOutage.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import type { Property } from '../../explore/property.ts';
import { getTask, listTaskIds } from '../../tasks/catalog.ts';
import { createRunsOf } from '../../tasks/runs.ts';

const replacesApiServer = (script: string): boolean =>
  /(sed|mv|cp) [^#]*kube-apiserver\.yaml|kubeadm (init|upgrade apply)|--control-plane\b/.test(script);

/** Returns the script up to its first wait after an edit of the manifest. */
const cutAtWait = (script: string): string | undefined =>
  /^.*?\bsed [^#]*kube-apiserver\.yaml.*?\n(?= *(sleep|until) )/s.exec(script)?.[0];

function prove(quick: ProofRuns): void {
  const { lab, start } = quick;
  const state = copyClusterState(start.state);
  setSlowApiServer(state.hosts, true);
  const slow = new ProofRuns(lab, { ...start, state });
  const listFailures = (runs: ProofRuns, script: string): string[] => {
    const run = runs.fork();
    runScript(run.cluster, script);
    return run.listFailures().map(({ id }) => id);
  };
  expect(listFailures(slow, lab.solution)).toEqual([]);
  const walkthroughs = typingSpeeds.slice(0, 1).map((speed) => proveWalkthrough(slow, speed));
  expect(walkthroughs.flatMap(({ passed, details }) => (passed ? [] : details))).toEqual([]);
  const edit = cutAtWait(lab.solution);
  if (edit === undefined) return;
  const expected = listFailures(quick, `${edit}sleep 90`);
  for (const seconds of [0, 12])
    expect(listFailures(slow, `${edit}sleep ${seconds}`), `${seconds} s`).toEqual(expected);
}

/** Only some tasks of a goal replace the API server. */
const findSeed = (id: string, first: number): number | undefined =>
  Array.from({ length: 30 }, (_, i) => first + i * 101).find((seed) =>
    replacesApiServer(getTask(id).load(seed).solution),
  );

export const apiServerOutage: Property = {
  name: 'api-server-outage',
  seconds: 8,
  listSubjects: () => [
    ...readLabs().flatMap(({ id, solution }) => (replacesApiServer(solution) ? id : [])),
    ...readIncidentCatalog().faults.flatMap(({ id, repair }) => (replacesApiServer(repair) ? id : [])),
    ...listTaskIds('goal').filter((id) => /^gen-(cluster|services)\//.test(id) && findSeed(id, 0) !== undefined),
  ],
  examples: [['ts-apiserver-bad-plugin', 0]],
  run: (id, seed) => prove(createRunsOf(id, findSeed(id, seed) ?? seed)),
};
