// Pins the sentences and the repair of every `wrong` script, and proves that no prefix of a solution is accused.
import { expect, it } from 'vitest';
import { forkCluster, recordScript } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import { expectMasked } from '../../masks.ts';
import { fullTier, sampleByName } from '../../sampling.ts';
import { describeWrongScripts, ScriptedTask } from './scripts.ts';
import { provedTasks } from './tasks.ts';

for (const [i, { name, load }] of provedTasks.entries())
  it(`${name}: wrong scripts`, i % 60 === 30 ? {} : fullTier(name), () => {
    expectMasked(describeWrongScripts(load())).toMatchSnapshot();
  });

/** The solution of ca-csr-new-admin builds its answer file with several commands, which no other test in CI covers. */
const prefixTierOf = sampleByName(
  provedTasks.map(({ name }) => name),
  ['ca-csr-new-admin'],
);

for (const [i, { name, load }] of provedTasks.entries())
  it(`${name}: no prefix of the solution gets an accusation`, i % 50 === 0 ? {} : prefixTierOf(name), () => {
    const task = new ScriptedTask(load());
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
  });
