// Tests the paths of a vim that spells the mirror's directory differently from Node.js, as those for Windows do.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { prepareVimStartup } from '#app/editor/vim.ts';
import { readEditorCommand } from '#app/editor/vimShell.ts';
import { findRealProgram } from '../../realPrograms.ts';

const base = mkdtempSync(join(tmpdir(), 'vim paths-'));
afterAll(() => rmSync(base, { recursive: true, force: true }));
const vim = findRealProgram(['vim'], /\+eval/);

it.skipIf(!vim || process.platform === 'win32')(
  'edits in a mirror that is both C:/ and /c/, as in Git for Windows',
  () => {
    const directory = join(base, 'C:');
    const root = join(base, 'C:', 'root');
    mkdirSync(join(base, 'c/root/cka-lab-test'), { recursive: true });
    symlinkSync('c', directory);
    for (const list of ['locked', 'sealed']) writeFileSync(join(directory, list), '');
    const cwd = join(root, 'cka-lab-test');
    const commands = ['+call setline(1, expand("%:p"))', '+write', '+write /cka-lab-test/b', '+qall!'];
    const args = [...prepareVimStartup(directory, '/cka-lab-test'), '-u', 'NONE', '-N', '-es', ...commands, 'a'];
    expect(spawnSync(vim as string, args, { cwd, env: { CKA_LAB_MIRROR: directory } }).status).toBe(0);
    for (const name of ['a', 'b'])
      expect(readEditorCommand({ directory, root }, ['-c', readFileSync(join(cwd, name), 'utf8')])).toBe(
        '/cka-lab-test/a\n',
      );
  },
);

it.skipIf(!vim)('reads UTF-8 although the locale is not installed', () => {
  const directory = mkdtempSync(join(base, 'locale-'));
  const cwd = join(directory, 'root');
  mkdirSync(cwd);
  const commands = ['+call writefile([&encoding], $CKA_LAB_MIRROR . "/encoding")', '+qall!'];
  const args = [...prepareVimStartup(directory, '/'), '-u', 'NONE', '-N', '-es', ...commands];
  spawnSync(vim as string, args, { cwd, env: { CKA_LAB_MIRROR: directory, LANG: 'ko_XX.UTF-8' } });

  expect(readFileSync(join(directory, 'encoding'), 'utf8')).toBe('utf-8\n');
});

it('converts every path of a command, as in `:!ls %:p %:p:h`', () => {
  const root = '/tmp/mirror/root';
  writeFileSync(join(base, 'rootName'), root);
  expect(readEditorCommand({ directory: base, root }, ['-c', `ls ${root}/etc/hosts ${root}/etc ${root}`])).toBe(
    'ls /etc/hosts /etc /',
  );
});

it('reads the last command of Vim for Windows from its log', () => {
  const rootName = 'C:/Users/A (B)/Temp/root';
  const escaped = 'C:/Users/A ^(B^)/Temp/root';
  const log = [
    '  1.000000 : executing shell command: (ls)',
    `  2.500000 : executing shell command: (^(grep ^"^^a  b^" C:/etc/hosts ^| wc^) ^>${escaped}/tmp/V1.tmp 2^>^&1)`,
  ];
  writeFileSync(join(base, 'rootName'), rootName);
  writeFileSync(join(base, 'log'), `${log.join('\r\n')}\r\n`);
  expect(readEditorCommand({ directory: base, root: rootName }, ['--logged', '((grep'])).toBe(
    '(grep "^a  b" /etc/hosts | wc) >/tmp/V1.tmp 2>&1',
  );
});
