// The diagnosis calls no prefix of a solution a mistake.
import { expect } from 'vitest';
import { forkCluster, recordScript } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { Property } from '../../explore/property.ts';
import { getTask, listScriptedTaskIds } from '../../tasks/catalog.ts';
import { ScriptedTask } from './scripts.ts';

export const solutionPrefixes: Property = {
  name: 'solution-prefixes',
  seconds: 2,
  listSubjects: listScriptedTaskIds,
  examples: [['ca-csr-new-admin', 0]],
  run(id, seed) {
    const task = new ScriptedTask(getTask(id).load(seed));
    const accusations = task.listPrefixes().flatMap((work) => {
      const { diagnosis, text } = task.diagnoseWork(work, false);
      const { kind = 'unfinished', what = [] } = diagnosis ?? {};
      const repeatsCheck = what.every(({ key }) => key === 'observed.check' || key === 'observed.finding');
      return kind === 'unfinished' || repeatsCheck ? [] : [`after command ${work.steps.length}: ${text}`];
    });
    expect(accusations).toEqual([]);
    // The diagnosis leaves out the lines of a solution that only inspect, which must not change its result.
    const { state } = recordScript(task.task, task.task.lab.solution);
    expect(listFailures(task.task, forkCluster(state))).toEqual([]);
  },
};
