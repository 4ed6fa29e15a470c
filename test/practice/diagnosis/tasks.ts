// The tasks whose scripts the diagnosis is proved on: the written labs, and one generated task for each goal.
import { readLabs } from '#app/content/labs.ts';
import { allLabVariants, drawValues, type Lab, withValues } from '#practice/labs/index.ts';
import { generateTask } from '#practice/families/index.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { taskOfGoal } from '../families/seeds.ts';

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

export const provedTasks = [...written, ...generated];
