// The IDs of the checks of every lab and goal, which `check --json` prints.
import { readLabs } from '#app/content/labs.ts';
import { TaskDraw } from '#practice/families/draw.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import type { TaskGoal } from '#practice/families/family.ts';
import { assignPoints } from '#practice/families/points.ts';
import { presentItems } from '#practice/families/text.ts';

/** These draws do not depend on the other goals, unlike those of a task's ID. */
const drawChecks = (goal: TaskGoal) =>
  goal.levels.flatMap((level) =>
    Array.from({ length: 20 }, (_, i) => goal.drawTask(new TaskDraw(`check-ids/${i}`), level)).flatMap(({ build }) =>
      assignPoints(presentItems(build().checks)),
    ),
  );

const listIds = (checks: readonly { id: string }[]): string[] => [...new Set(checks.map(({ id }) => id))].sort();

export const listCheckIds = (): Record<string, string[]> =>
  Object.fromEntries([
    ...readLabs().map(({ id, checks }) => [id, listIds(checks)]),
    ...listTaskFamilies().flatMap(({ id, goals }) =>
      goals.map((goal) => [`${id}/${goal.id}`, listIds(drawChecks(goal))]),
    ),
  ]);
