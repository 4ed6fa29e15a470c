// Proves the diagnosis on the scripts of the written labs, and of one generated task for each goal.
import { afterAll, expect, it } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import {
  allLabVariants,
  drawValues,
  generateTask,
  type Lab,
  listTaskFamilies,
  withValues,
} from '#practice/labs/index.ts';
import { forkCluster, recordScript } from '#practice/session/diagnosis/scripts.ts';
import { listFailures } from '#practice/session/diagnosis/trial.ts';
import { shareCount } from '../../../../build/tiers.mjs';
import { ciTier, fullTier } from '../../../sampling.ts';
import { taskOfGoal } from '../../labs/generated/seeds.ts';
import { ScriptedTask } from './scripts.ts';

const written = readLabs()
  .filter(({ steps }) => !steps)
  .map((shape) => ({ name: shape.id, load: () => allLabVariants(shape)[0] as Lab }));

const generated = listTaskFamilies().flatMap(({ id, goals }) =>
  goals.map((goal) => ({
    name: `${id}/${goal.id}`,
    load(): Lab {
      const template = generateTask(taskOfGoal(id, goal, goal.levels[0]));
      return withValues(template, drawValues(template, 0));
    },
  })),
);

const tasks = [...written, ...generated];

interface ScriptResult {
  name: string;
  isProven: boolean;
}

const diagnoseWrongScripts = (sample: typeof tasks, maxScripts = Number.POSITIVE_INFINITY): ScriptResult[] =>
  sample.flatMap(({ name, load }) => {
    const task = new ScriptedTask(load());
    return Object.entries(task.task.lab.wrong)
      .slice(0, maxScripts)
      .map(([script, text]) => ({ name: `${name} ${script}`, isProven: task.diagnoseScript(text).isProven() }));
  });

function expectProven(results: readonly ScriptResult[], share: number): void {
  const unproven = results.flatMap(({ name, isProven }) => (isProven ? [] : [name]));
  expect(results).not.toEqual([]);
  expect(1 - unproven.length / results.length, `no repair for:\n${unproven.join('\n')}\n`).toBeGreaterThanOrEqual(
    share,
  );
}

const selectEvery = (interval: number, offset = 0): typeof tasks => tasks.filter((_, i) => i % interval === offset);

it('repairs most of a small sample of wrong scripts', ciTier, () =>
  expectProven(diagnoseWrongScripts(selectEvery(20), 1), 0.85),
);

// A share has few tasks, so one difficult lab can keep it below 90%. That is required of all shares together.
const groups: ScriptResult[][] = [];

for (let group = 0; group < shareCount; group++)
  it(`repairs most wrong scripts in group ${group + 1}`, fullTier(group), () => {
    const results = diagnoseWrongScripts(selectEvery(shareCount, group));
    groups.push(results);
    expectProven(results, 0.6);
  });

afterAll(() => {
  const results = groups.flat();
  if (process.env.CKA_LAB_PRINT_FIGURES)
    console.log(`Repaired ${results.filter(({ isProven }) => isProven).length} of ${results.length} wrong scripts.`);
  if (groups.length === shareCount) expectProven(results, 0.9);
});

for (const [i, { name, load }] of tasks.entries())
  it(`${name}: no prefix of the solution gets an accusation`, i % 50 === 0 ? ciTier : fullTier(name), () => {
    const task = new ScriptedTask(load());
    const accusations = task.listPrefixes().flatMap((work) => {
      const { diagnosis, text } = task.diagnoseWork(work);
      return diagnosis && diagnosis.kind !== 'unfinished' ? [`after command ${work.steps.length}: ${text}`] : [];
    });
    expect(accusations).toEqual([]);
    // The diagnosis leaves out the lines of a solution that only inspect, which must not change its result.
    const { state } = recordScript(task.task, task.task.lab.solution);
    expect(listFailures(task.task, forkCluster(state))).toEqual([]);
  });
