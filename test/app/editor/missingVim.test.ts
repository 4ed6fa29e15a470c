// Tests the search for a real vim, with stand-ins for the programs.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findMissingVim } from '#app/editor/missingVim.ts';
import { withEditorDirectories } from '#app/editor/windowsEditors.ts';

/** Each program prints its text. Returns their parent directory. */
function install(programs: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'vim-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries(programs)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), `#!/bin/sh\necho '${text}'\n`, { mode: 0o755 });
  }
  return root;
}

it.skipIf(process.platform === 'win32').each([
  [{ vi: 'VIM - Vi IMproved 9.0' }, 'linux', undefined],
  [{ nvim: 'NVIM v0.10.0' }, 'linux', undefined],
  [{ vi: 'BusyBox v1.36.1', apk: '' }, 'linux', 'sudo apk add vim'],
  [{ nano: 'GNU nano', dnf: '' }, 'linux', 'sudo dnf install vim'],
  [{}, 'darwin', 'brew install vim'],
  [{}, 'win32', 'winget install vim.vim'],
] as const)('with %j on %s, suggests %s', (programs, platform, command) => {
  expect(findMissingVim({ PATH: install(programs) }, platform)?.installCommand).toBe(command);
});

it("on Windows, appends the directories of vim's installer and of Git to the PATH", () => {
  const directories = [
    'portable/cmd',
    'system/Vim/vim91',
    'system/Vim/vim82',
    'portable/usr/bin',
    'user/Programs/Git/usr/bin',
  ];
  const root = install(Object.fromEntries(directories.map((name, i) => [`${name}/${i ? 'vim' : 'git'}.exe`, ''])));
  const env = {
    Path: join(root, 'portable/cmd'),
    ProgramFiles: join(root, 'system'),
    LOCALAPPDATA: join(root, 'user'),
  };
  expect(withEditorDirectories(env, 'win32').PATH?.split(delimiter)).toEqual(
    directories.map((name) => join(root, name)),
  );
  expect(withEditorDirectories(env, 'linux')).toBe(env);
});
