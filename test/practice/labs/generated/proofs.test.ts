// Runs the proofs of `cka-lab lab test` on generated tasks, where a warning counts as a failure. `GENERATED_SEEDS=1-200`
// replaces the seeds of all tiers.
import { describe, expect, it } from 'vitest';
import { type LabProof, listProofs } from '#app/proofs/lab.ts';
import { ProofRuns } from '#app/proofs/runs.ts';
import { runScript } from '#practice/session/scripts/userScript.ts';
import type { ProofOptions } from '#app/proofs/scriptProof.ts';
import { labForTask, nameClusterHosts, withTaskHosts } from '#practice/session/exams/hosts.ts';
import {
  declaredReleaseOf,
  drawValues,
  formatGeneratedId,
  type GeneratedOptions,
  generateTask,
  type Lab,
  listTaskFamilies,
  withValues,
} from '#practice/labs/index.ts';
import { prepareLabCluster } from '#practice/session/labs/index.ts';
import { ciTier, fullTier } from '../../../sampling.ts';
import { initialClusterState, sharedRunsOf } from '../learner.ts';
import { runRecorded } from '../recordedRun.ts';
import { readRequestedSeeds, readRotatingSeeds, tasksOfSeeds } from './seeds.ts';

function fillTask(options: GeneratedOptions): Lab {
  const template = generateTask(options);
  return withValues(template, drawValues(template, 0));
}

/** Without `kinds`, it runs every proof. */
function expectProved(runs: ProofRuns, kinds?: readonly LabProof['kind'][], options?: ProofOptions): void {
  const results = listProofs(runs.lab, true)
    .filter(({ kind }) => kinds?.includes(kind) ?? true)
    .flatMap((proof) => [...proof.run(runs, { stopsEarly: true, ...options })]);
  const failures = results
    .filter(({ passed, warnings = [] }) => !passed || warnings.length > 0)
    .map(({ name, points, details, warnings = [] }) => [`${name}: ${points ?? '?'} points`, ...details, ...warnings]);
  expect(results).not.toEqual([]);
  expect(failures, `${outlineOf(runs.lab)}\n`).toEqual([]);
}

const outlineOf = ({ title, task }: Lab): string => `${title}\n${task}`;

const host = 'cka5248';

const onTaskHost: ProofOptions = {
  run: ({ cluster }, text) =>
    runScript(cluster, text, { shells: [{ host, user: 'candidate', cwd: '/home/candidate' }] }).stderr,
};

/** Prepares the task as an exam does, with hosts such as `cka5248-node01`. */
function prepareAsExamTask(options: GeneratedOptions): ProofRuns {
  const template = generateTask(options);
  const task = { n: 1, host, hostnames: nameClusterHosts(fillTask(options), host), values: drawValues(template, 0) };
  const lab = labForTask(template, task);
  const state = withTaskHosts(initialClusterState(lab.profile, declaredReleaseOf(lab)), { tasks: [task] }, task);
  return new ProofRuns(lab, prepareLabCluster(lab, state));
}

const requested = readRequestedSeeds();
const rotating = readRotatingSeeds();

for (const { id } of listTaskFamilies())
  describe(id, () => {
    const fixed = tasksOfSeeds(id, ...(requested ?? [1, 3]));
    for (const options of requested ? [] : fixed.slice(0, 1))
      it(`${formatGeneratedId(options)} is solved`, () => expectProved(sharedRunsOf(fillTask(options)), ['solution']));
    for (const options of fixed.slice(0, 1))
      it(`${formatGeneratedId(options)} has a review without slips, and can be retried`, ciTier, () => {
        const lab = fillTask(options);
        const recorded = runRecorded(lab, sharedRunsOf(lab).fork(), lab.solution);
        recorded.expectNoSlips();
        recorded.expectRetries();
      });
    const cases = [
      ...fixed.map((options) => ({ options, tier: ciTier })),
      ...(requested ? [] : tasksOfSeeds(id, ...rotating)).map((options) => ({ options, tier: fullTier(options.seed) })),
    ];
    for (const { options, tier } of cases) {
      const name = formatGeneratedId(options);
      it(`${name} passes all proofs`, tier, () => expectProved(sharedRunsOf(fillTask(options))));
      it(`${name} works with the hostnames of an exam`, tier, () =>
        expectProved(prepareAsExamTask(options), ['solution'], onTaskHost),
      );
    }
  });
