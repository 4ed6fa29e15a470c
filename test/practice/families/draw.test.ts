// Tests the random choices of a task.
import { expect, it } from 'vitest';
import { TaskDraw } from '#practice/families/draw.ts';
import { generateTask } from '#practice/families/index.ts';

it('a fork does not shift the later choices', () => {
  const draw = new TaskDraw('key');
  draw.fork('name').int(0, 999);

  expect(draw.int(0, 999)).toBe(new TaskDraw('key').int(0, 999));
});

it('two tasks with the same item ask for different values', () => {
  const [first, second] = [88, 207].map(
    (seed) =>
      /variable `\w+` to the literal value `\d+`/.exec(
        generateTask({ family: 'gen-workloads', level: 1, seed }).task,
      )![0],
  );

  expect(first).not.toBe(second);
});
