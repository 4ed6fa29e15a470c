// Verifies every drill at the base host's terminal: incomplete at the start, complete after its solution, and never
// completed by a wrong answer.
import { describe, expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import {
  allLabVariants,
  countKeystrokes,
  drillGroups,
  drillToLab,
  type Lab,
  shortestSolution,
} from '#practice/labs/index.ts';
import { conditionNotMet } from '#practice/labs/checks/condition.ts';
import { prepareDrill } from '#practice/session/drills/index.ts';
import { scoreLab } from '#practice/session/labs/score.ts';
import { readDrills } from '#app/content/labs.ts';
import { createTerminal } from '#app/proofs/script.ts';
import { sampleCases } from '../../sampling.ts';
import { labVariants } from './variants.ts';
import { prepareLabCached } from './learner.ts';
import { runLineForOutput } from '../../terminalScreen.ts';

/** Runs the lines and returns the unmet requirements and the terminal output. */
async function screenAfter(
  lab: Lab,
  lines: readonly string[],
): Promise<{ missing: readonly string[]; screen: string }> {
  const { state, before } = prepareLabCached(lab, prepareDrill);
  const cluster = new Cluster(state, false);
  const terminal = createTerminal(cluster);
  let screen = '';
  for (const line of lines) {
    screen += `${terminal.prompt}${line}\n`;
    screen += await runLineForOutput(line, terminal, cluster);
  }
  const { results } = scoreLab(lab, cluster, before, () => undefined);
  return {
    missing: results.flatMap(({ findings }) => findings.map(({ expected, found }) => `${expected} | ${found}`)),
    screen,
  };
}

const linesOf = (script: string): string[] => script.trimEnd().split('\n');

it('there are enough drills, covering every group', () => {
  const drills = readDrills();
  expect(drills.length).toBeGreaterThanOrEqual(150);
  expect([...new Set(drills.map(({ group }) => group))]).toEqual(Object.keys(drillGroups));
  expect(new Set(drills.map(({ id }) => id)).size).toBe(drills.length);
  expect(new Set(drills.map(({ title }) => title)).size).toBe(drills.length);
  expect(drills.filter(({ title, wrong }) => title.length > 26 || wrong.length === 0).map(({ id }) => id)).toEqual([]);
});

it('no drill has the same solution twice in a row', () => {
  const repetitive = readDrills().filter((drill) =>
    allLabVariants(drillToLab(drill)).some(({ solution }, i, all) => solution === all.at(i - 1)?.solution),
  );
  expect(repetitive.map(({ id }) => id)).toEqual([]);
});

/** Two seconds to think, 200 words per minute to read the goal, and four keystrokes per second to type the solution. */
const secondsNeeded = ({ task, solution }: Lab): number =>
  Math.ceil(2 + task.split(/\s+/).length * 0.3 + countKeystrokes(shortestSolution(solution)) / 4);

it('every target time allows for reading the goal and typing the solution', () => {
  const tooShort = readDrills().flatMap((drill) => {
    const needed = Math.max(...allLabVariants(drillToLab(drill)).map(secondsNeeded));
    return drill.par < needed ? [`${drill.id} needs ${needed} s`] : [];
  });
  expect(tooShort).toEqual([]);
});

function proveDrill(lab: Lab): void {
  it('is incomplete at the start', async () => {
    expect((await screenAfter(lab, [])).missing).not.toEqual([]);
  });

  it.each([shortestSolution(lab.solution).join('\n'), ...Object.values(lab.also)].map((script) => [script]))(
    'is completed by %s',
    async (script) => {
      const { missing, screen } = await screenAfter(lab, linesOf(script));
      expect(missing, screen).toEqual([]);
    },
  );

  it.each(Object.values(lab.wrong).map((script) => [script]))('is not completed by %s', async (script) => {
    const { missing } = await screenAfter(lab, linesOf(script));
    expect(missing).not.toEqual([]);
    expect(missing.join('\n')).not.toContain(conditionNotMet);
  });
}

for (const [drill, firstTier] of sampleCases(20, readDrills()))
  for (const [name, lab, first, tier] of labVariants(drillToLab(drill)))
    describe(name, first ? firstTier : tier, () => proveDrill(lab));
