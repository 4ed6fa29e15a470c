// What every goal must satisfy without a cluster. One task of each is a snapshot, so that a change shows in a diff.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { TaskDraw } from '#practice/families/draw.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import { presentItems } from '#practice/families/text.ts';
import type { Lab } from '#practice/labs/index.ts';
import { taskOfGoal } from './seeds.ts';

const snapshotsOf = (family: string): string => join(import.meta.dirname, '__snapshots__', family);

const renderTask = ({ id, title, task, solution }: Lab): string =>
  [`# ${title} (${id})\n`, task, '## Solution\n', `\`\`\`sh\n${solution}\`\`\`\n`].join('\n');

for (const { id, goals } of listTaskFamilies()) {
  for (const goal of goals)
    describe(`${id}/${goal.id}`, () => {
      it('has at least three shapes at exam level', () => {
        const drawShape = (seed: number): string =>
          presentItems(goal.drawTask(new TaskDraw(`shapes/${seed}`), 2).outline.shape)
            .sort()
            .join('/');
        expect(goal.levels).toContain(2);
        expect(new Set(Array.from({ length: 60 }, (_, seed) => drawShape(seed))).size).toBeGreaterThanOrEqual(3);
      });

      it('has no question whose answer is always the same', () => {
        const answers = new Map<string, string[]>();
        for (let seed = 0; seed < 24; seed++)
          for (const check of presentItems(goal.drawTask(new TaskDraw(`answers/${seed}`), 2).build().checks))
            if (check.kind === 'file' && check.as === 'word')
              answers.set(check.id, [...(answers.get(check.id) ?? []), JSON.stringify(check)]);
        expect([...answers].filter(([, all]) => all.length > 5 && new Set(all).size === 1)).toEqual([]);
      });

      it('matches its snapshot', async () => {
        const file = join(snapshotsOf(id), `${goal.id}.md`);
        // The runner writes a missing snapshot and passes, also in CI.
        const wasSaved = existsSync(file);
        await expect(renderTask(generateTask(taskOfGoal(id, goal)))).toMatchFileSnapshot(file);
        expect(wasSaved, `${file} was missing. Review the new file, and commit it.`).toBe(true);
      });
    });

  it(`${id} has no snapshot of a removed goal`, () => {
    const files = existsSync(snapshotsOf(id)) ? readdirSync(snapshotsOf(id)) : [];
    expect(files.filter((file) => !goals.some((goal) => file === `${goal.id}.md`))).toEqual([]);
  });
}
