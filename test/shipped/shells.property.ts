// Types the solution of a lab into either shell of `cka-lab shell`, in real time and with the real vim.
import { expect, onTestFinished } from 'vitest';
import { readExams } from '#app/content/labs.ts';
import { type Property, pick } from '../explore/property.ts';
import { listTaskIds } from '../tasks/catalog.ts';
import { node, programs } from './package.ts';
import { findOnTestPath, ShellUser } from './shellUser.ts';
import { shellCommands, typeSolution } from './typeSolution.ts';

const findReservingExam = (id: string): string | undefined =>
  readExams().find(({ reserved, tasks }) => reserved && tasks.some(({ lab }) => lab === id))?.id;

export const shells: Property = {
  name: 'shells',
  seconds: 25,
  listSubjects: () => listTaskIds('lab'),
  // One has an answer file, and the other an editor and a request that only the simulated host can send.
  examples: ['ts-top-pod-to-file', 'sn-nodeport-named-port'].flatMap(
    (id) =>
      [
        [id, 0],
        [id, 1],
      ] as const,
  ),
  listSeeds: () => [0, 1],
  isUnavailable: process.platform === 'win32' || !findOnTestPath('vim'),
  async run(id, seed) {
    const shell = pick(Object.values(shellCommands), seed);
    const user = new ShellUser([node, programs['cka-lab']]);
    onTestFinished(() => user.close());
    const exam = findReservingExam(id);
    if (exam) for (const args of [['start', exam], ['finish']]) user.run(['exam', ...args]);
    expect(await typeSolution(user, shell, id)).toEqual({ score: '100 of 100 points', problems: [] });
  },
};
