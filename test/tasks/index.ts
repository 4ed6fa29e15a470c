// Proves a task with all of its scripts, from one setup.

import { expect, it } from 'vitest';
import { coreFaults } from '#practice/families/core.ts';
import { currentRelease, releases } from '#releases/index.ts';
import { chooseRelease } from '../chooseRelease.ts';
import { expectSentences } from '../practice/why/sentences.ts';
import { listScriptedTaskIds, type Task, type TaskKind, tasks } from './catalog.ts';
import { expectSavedDiagnosis, tasksDiagnosedInCi } from './diagnoses.ts';
import { createDrillProver } from './drill.ts';
import { createFaultProver } from './fault.ts';
import { createLabProver } from './lab.ts';
import type { TaskProver } from './prover.ts';
import { proveTutorial } from './tutorial.ts';

const provers: Record<TaskKind, (task: Task, seed: number) => TaskProver> = {
  lab: createLabProver,
  goal: createLabProver,
  fault: createFaultProver,
  drill: createDrillProver,
  tutorial: (task) => ({ prove: () => proveTutorial(task) }),
};

export function proveVariant(task: Task, seed: number): void {
  const prover = provers[task.kind](task, seed);
  prover.prove();
  prover.proveInDepth?.();
}

/** The tests of a task share its clusters. Those of all tasks would not fit into memory. */
let latest: { task: Task; prover: TaskProver } | undefined;

function ensureProver(task: Task): TaskProver {
  if (latest?.task !== task) latest = { task, prover: provers[task.kind](task, 0) };
  return latest.prover;
}

/** Defines the tests of each task of a group. Only this variant is also compared with saved text. */
export function proveGroup(group: string): void {
  const scripted = new Set(listScriptedTaskIds());

  for (const task of tasks.filter((each) => each.group === group)) {
    const { id, kind } = task;
    it(id, { tags: kind === 'fault' && !coreFaults.includes(id) ? ['nightly'] : [] }, () => {
      expect.hasAssertions();
      ensureProver(task).prove();
    });

    if (scripted.has(id) || kind === 'fault' || kind === 'drill')
      it(`${id} in depth`, { tags: ['nightly'] }, () => {
        expect.hasAssertions();
        const chain = ensureProver(task).proveInDepth?.();
        if (chain) expectSentences(chain);
      });

    if (scripted.has(id)) {
      const tags = tasksDiagnosedInCi.includes(id) ? ['diagnoses'] : ['diagnoses', 'nightly'];
      it(`${id} has its saved diagnoses`, { tags }, () => expectSavedDiagnosis(task));
    }

    for (const { name } of releases.slice(releases.indexOf(currentRelease) + 1))
      it(`${id} on v${name}`, { tags: ['nightly'] }, () => {
        chooseRelease(name);
        expect(task.load(0).kubernetes).toBe(name);
        provers[kind](task, 0).prove();
      });
  }
}
