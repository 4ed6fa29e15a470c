// Tests editors that are batch files. Except on Windows, a shell script with such a name stands in for one.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { FullScreenProgram } from '#app/editor/fullScreenProgram.ts';
import { programName } from '#app/editor/userEditor.ts';

function createEditor(word: string): { cwd: string; editor: FullScreenProgram } {
  const cwd = mkdtempSync(join(tmpdir(), 'cka-lab-batch-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const program = join(cwd, 'edit.cmd');
  const script =
    process.platform === 'win32'
      ? '@echo %1 %NoDefaultCurrentDirectoryInExePath% >seen\r\n'
      : '#!/bin/sh\necho "\\"$1\\" $NoDefaultCurrentDirectoryInExePath" >seen\n';
  writeFileSync(program, script, { mode: 0o755 });
  const launch = { program, words: [word], env: process.env, cwd, isApart: false, stopNote: join(cwd, 'stopped') };
  return { cwd, editor: new FullScreenProgram(launch) };
}

it('starts a batch file, which does not look for programs among the files of the host', async () => {
  const { cwd, editor } = createEditor('my pod.yaml');
  expect(await editor.run()).toEqual({ status: 0 });
  expect(readFileSync(join(cwd, 'seen'), 'utf8').trim()).toBe('"my pod.yaml" 1');
});

it.each(['a"b', '%PATH%', '!a!', 'a\nb'])('refuses the argument %j, which cmd.exe would interpret', async (word) => {
  const error = new Error(`a batch file cannot safely receive the argument ${JSON.stringify(word)}`);
  expect(await createEditor(word).editor.run()).toEqual({ error });
});

it('recognizes an editor behind a batch file', () =>
  expect(['vim.bat', 'code.CMD --wait'].map(programName)).toEqual(['vim', 'code']));
