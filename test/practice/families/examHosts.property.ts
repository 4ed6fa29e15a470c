// The solution of a generated task of any shape agrees with its text, and works with the hostnames of an exam.
import { expect } from 'vitest';
import { ProofRuns } from '#app/proofs/runs.ts';
import type { ProofOptions } from '#app/proofs/scriptProof.ts';
import { type GeneratedOptions, parseGeneratedId } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import { declaredReleaseOf, drawValues } from '#practice/labs/index.ts';
import { labForTask, nameClusterHosts, withTaskHosts } from '#practice/session/exams/hosts.ts';
import { prepareLabCluster } from '#practice/session/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import type { Property } from '../../explore/property.ts';
import { fillFirstValues, getTask, listTaskIds } from '../../tasks/catalog.ts';
import { listFailedProofs, listProofsOfKind } from '../../tasks/lab.ts';
import { initialClusterState } from '../labs/learner.ts';
import { listContradictions } from './statedValues.ts';

const host = 'cka5248';

const onTaskHost: ProofOptions = {
  run: ({ cluster }, text) =>
    runScript(cluster, text, { shells: [{ host, user: 'candidate', cwd: '/home/candidate' }] }).stderr,
};

/** Prepares the task as an exam does, with hosts such as `cka5248-node01`. */
function prepareAsExamTask(options: GeneratedOptions): ProofRuns {
  const template = generateTask(options);
  const task = {
    n: 1,
    host,
    hostnames: nameClusterHosts(fillFirstValues(template), host),
    values: drawValues(template, 0),
  };
  const lab = labForTask(template, task);
  const state = withTaskHosts(initialClusterState(lab.profile, declaredReleaseOf(lab)), { tasks: [task] }, task);
  return new ProofRuns(lab, prepareLabCluster(lab, state));
}

export const examHosts: Property = {
  name: 'exam-hosts',
  seconds: 0.5,
  listSubjects: () => listTaskIds('goal'),
  examples: 'all',
  run(id, seed) {
    const lab = getTask(id).load(seed);
    expect(listContradictions(lab), lab.id).toEqual([]);
    const runs = prepareAsExamTask(parseGeneratedId(lab.id)!);
    expect(listFailedProofs(runs, listProofsOfKind(runs, 'solution'), onTaskHost), lab.id).toEqual([]);
  },
};
