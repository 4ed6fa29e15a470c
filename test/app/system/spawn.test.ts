// Tests that a program's path does not prevent it from starting on Windows, and that a refusal is an ordinary failure.
import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runProgram, startProgram } from '#app/system/spawn.ts';

it.skipIf(!existsSync('/usr/bin/true'))('starts an executable whose path has a percent sign', () => {
  const directory = mkdtempSync(join(tmpdir(), '100%-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  copyFileSync('/usr/bin/true', join(directory, 'editor.exe'));

  expect(runProgram(join(directory, 'editor.exe'), [], {}).status).toBe(0);
});

it('reports an argument that cannot be passed as an error, and does not throw', () => {
  const errors: unknown[] = [runProgram(process.execPath, ['\0'], {}).error];
  startProgram(process.execPath, ['\0'], {}, (error) => errors.push(error));

  expect(errors).toMatchObject([{ code: 'ERR_INVALID_ARG_VALUE' }, { code: 'ERR_INVALID_ARG_VALUE' }]);
});
