import { quickChecksOf } from '#app/proofs/scriptProof.ts';
import { type Property, pick } from '../../explore/property.ts';
import { getTask, listScriptedTaskIds } from '../../tasks/catalog.ts';
import { createProofRuns } from './learner.ts';
import { runRecorded } from './recordedRun.ts';

export const review: Property = {
  name: 'review',
  seconds: 2,
  listSubjects: listScriptedTaskIds,
  examples: [
    ['st-rebind-released', 0],
    ['ts-containerd-masked', 0],
    ['gen-rbac/audit', 0],
  ],
  run(id, seed) {
    const lab = getTask(id).load(seed);
    const runs = createProofRuns(lab);
    const solved = runRecorded(lab, runs.fork(), lab.solution);
    solved.expectNoSlips();
    solved.expectRetries();
    const run = runs.fork();
    const mistaken = runRecorded(lab, run, pick(Object.values(lab.wrong), seed >> 4), true);
    // A review grades every change, so it gets a slow check only if no other one fails.
    const quick = run.listFailures(quickChecksOf(lab.checks));
    mistaken.expectExplained(quick.length > 0 ? quick : run.listFailures().slice(0, 1));
  },
};
