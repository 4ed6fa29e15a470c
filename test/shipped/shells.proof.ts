// Types the solution of every lab into both shells of `cka-lab shell`, in real time and with the real vim.
import { describe, expect, it, onTestFinished } from 'vitest';
import { readExams, readLabs } from '#app/content/labs.ts';
import { sampleByName } from '../sampling.ts';
import { node, programs } from './package.ts';
import { findOnTestPath, ShellUser } from './shellUser.ts';
import { shellCommands, typeSolution } from './typeSolution.ts';

/** One has an answer file, and the other an editor and a request that only the simulated host can send. */
const tierOf = sampleByName(
  readLabs().map(({ id }) => id),
  ['ts-top-pod-to-file', 'sn-nodeport-named-port'],
);

const findReservingExam = (id: string): string | undefined =>
  readExams().find(({ reserved, tasks }) => reserved && tasks.some(({ lab }) => lab === id))?.id;

describe.runIf(process.platform !== 'win32' && findOnTestPath('vim'))('the solution, as the second lab', () => {
  for (const { id } of readLabs())
    for (const [name, shell] of Object.entries(shellCommands))
      it(`${id} in the ${name} shell`, { ...tierOf(id), timeout: 900_000 }, async () => {
        const user = new ShellUser([node, programs['cka-lab']]);
        onTestFinished(() => user.close());
        const exam = findReservingExam(id);
        if (exam) for (const args of [['start', exam], ['finish']]) user.run(['exam', ...args]);
        expect(await typeSolution(user, shell, id)).toEqual({ score: '100 of 100 points', problems: [] });
      });
});
