// An inspection command must give the right answer in every common spelling, or a notice.
import { spawnSync } from 'node:child_process';
import { beforeAll, expect, it } from 'vitest';
import { findRealProgram } from '../../realPrograms.ts';
import { rootShell } from './rootShell.ts';
import { reportedSpellings, spellings } from './spellings.ts';

let run: (line: string) => Promise<string>;

beforeAll(async () => {
  const type = await rootShell('standard', 'controlplane');
  // The pipe avoids the pager and the terminal's width.
  run = (line) => type(`${line} 2>&1 | cat`);
});

it('answers every common spelling', { tags: ['nightly'] }, async () => {
  const wrong: Record<string, string> = {};
  for (const { line, expected } of spellings) {
    const output = await run(line);
    if (!expected.test(output) || output.includes('is not simulated')) wrong[line] = output.slice(0, 300);
  }
  expect(wrong).toEqual({});
});

it('prints a notice where it cannot answer', async () => {
  for (const line of reportedSpellings) expect(await run(line), line).toMatch(/^cka-lab: .* is not simulated\./m);
});

it('reads "ps -aux" as "ps aux", and rejects a user that does not exist', async () => {
  expect(await run('ps -aux | grep -c [/]usr/bin/kubelet')).toBe('1\n');
  expect(await run('ps -u nobody2 2>&1 | head -1')).toBe('error: user name does not exist\n');
});

for (const [program, version] of [
  ['ps', /procps-ng 4/],
  ['free', /procps-ng 4/],
  ['df', /GNU coreutils/],
] as const) {
  const real = findRealProgram([program], version);
  it.skipIf(!real)(`prints the columns of the real ${program}`, async () => {
    const columnsOf = (output: string): string => (output.split('\n')[0] ?? '').trim().replace(/ +/g, ' ');
    // The others depend on what this computer has.
    const lines = spellings
      .map(({ line }) => line)
      .filter((line) => line.startsWith(`${program} `) && !/[$/]|ext4/.test(line));
    for (const line of lines) {
      const { stdout } = spawnSync(real ?? '', line.split(' ').slice(1), { encoding: 'utf8', env: { LC_ALL: 'C' } });
      expect.soft(columnsOf(await run(line)), line).toBe(columnsOf(stdout));
    }
  });
}
