// Proves the solutions that replace the API server's Pod with the outage of tests and exams, and that an edit is graded
// no worse during the outage than after it.
import { expect, it } from 'vitest';
import { readIncidentCatalog, readLabs } from '#app/content/labs.ts';
import { ProofRuns } from '#app/proofs/runs.ts';
import { proveWalkthrough, typingSpeeds } from '#app/proofs/walkthrough/index.ts';
import { setSlowApiServer } from '#cluster/apiServerOutage.ts';
import { findGoal } from '#practice/families/goalSeeds.ts';
import { drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { generateTask } from '#practice/families/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { fullTier, sampleByName } from '../../../sampling.ts';
import { tasksOfSeeds } from '../../families/seeds.ts';
import { createIncidentWith, createRuns } from '../incidents/proof.ts';
import { sharedRunsOf } from '../learner.ts';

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

const fill = (template: Lab): Lab => withValues(template, drawValues(template, 0));

const labs = readLabs().filter(({ solution }) => replacesApiServer(solution));
const tierOf = sampleByName(
  labs.map(({ id }) => id),
  ['ts-apiserver-bad-plugin'],
);

for (const lab of labs) it(lab.id, tierOf(lab.id), () => prove(sharedRunsOf(fill(lab))));

for (const { id } of readIncidentCatalog().faults.filter(({ repair }) => replacesApiServer(repair)))
  it(`the fault ${id}`, fullTier(id), () => prove(createRuns(createIncidentWith(id))));

const tasksByGoal = new Map(
  ['gen-cluster', 'gen-services']
    .flatMap((family) => tasksOfSeeds(family, 1, 150))
    .map((options) => [`${options.family}/${findGoal(options).id}`, generateTask(options)] as const)
    .filter(([, { solution }]) => replacesApiServer(solution)),
);

for (const [goal, task] of tasksByGoal) it(goal, fullTier(goal), () => prove(sharedRunsOf(fill(task))));
