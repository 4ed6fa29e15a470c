// Proves a task with all of its scripts, from one setup.
import { expect, it } from 'vitest';
import { expectSentences } from '../practice/why/sentences.ts';
import { type Task, type TaskKind, tasks } from './catalog.ts';
import { expectSavedDiagnosis } from './diagnoses.ts';
import { proveDrill } from './drill.ts';
import { proveFault } from './fault.ts';
import { proveLabOrGoal } from './lab.ts';
import { proveTutorial } from './tutorial.ts';

const provers: Record<TaskKind, (task: Task, seed: number) => unknown> = {
  lab: proveLabOrGoal,
  goal: proveLabOrGoal,
  fault: proveFault,
  drill: proveDrill,
  tutorial: proveTutorial,
};

export const proveVariant = (task: Task, seed: number): void => void provers[task.kind](task, seed);

/** Defines one test for each task of a group. Only this variant is also compared with saved text. */
export function proveGroup(group: string): void {
  for (const task of tasks.filter((each) => each.group === group))
    it(task.id, () => {
      expect.hasAssertions();
      if (task.kind === 'fault') expectSentences(proveFault(task, 0));
      else proveVariant(task, 0);
      if (task.kind === 'lab' || task.kind === 'goal') expectSavedDiagnosis(task);
    });
}
