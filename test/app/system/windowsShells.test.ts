// Tests what cka-lab does about the shells of Windows. The arguments are those that PowerShell 7 passed through a script.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeWrapperScripts } from '#app/run/wrappers.ts';
import { createScriptReader } from '#app/shell/pipedInput.ts';
import { explainPowerShellChanges, restoreGitBashPaths } from '#app/system/windowsShells.ts';

const cmd = { PSModulePath: 'C:\\Program Files\\WindowsPowerShell\\Modules;C:\\Windows\\Modules' };
const powershell = { PSModulePath: `C:\\Users\\a\\Documents\\WindowsPowerShell\\Modules;${cmd.PSModulePath}` };
const remedy = 'with the quotes, or work in `cka-lab shell`.\n';
const dropped = `cka-lab: PowerShell removes an unquoted --. Write '--' ${remedy}`;
const split = (list: string) =>
  `cka-lab: PowerShell splits an unquoted argument at its commas. Write '${list}' ${remedy}`;

it.each([
  ['exec|box|ls', 'error: exec [POD] [COMMAND] is not supported anymore', dropped],
  ['create|job|j|--image=busybox|sh|-c|echo hi', "error: unknown shorthand flag: 'c' in -c", dropped],
  ['create|role|r|--verb=get list', 'error', split('--verb=get,list')],
  ['get|pods svc', 'error', split('pods,svc')],
  ['get|pods|-o|custom-columns=A:.metadata.name B:.spec', 'error', split('custom-columns=A:.metadata.name,B:.spec')],
  ['get|pods|-l|a=b c=d', 'error', split('a=b,c=d')],
  ['get|pods|-l|a in (b)', 'error', ''],
  ['get|pods|-o|jsonpath={.a} {.b}', 'error', ''],
  ['apply|-f|my file.yaml', 'error', ''],
  ['exec|box|--bad|--|ls', 'error: unknown flag: --bad', ''],
  ['get|pods|--bad', 'error: unknown flag: --bad', ''],
])('explains %s only in PowerShell', (line, errors, note) => {
  const notes = [powershell, cmd, {}].map((env) => explainPowerShellChanges(line.split('|'), errors, env));
  expect(notes).toEqual([note, '', '']);
});

it('restores the paths that Git Bash has converted', () => {
  const args = ['C:/Program Files/Git/tmp', '--', 'C:/Program Files/Git/etc/hosts'];
  for (const EXEPATH of ['C:\\Program Files\\Git', 'C:\\Program Files\\Git\\bin'])
    expect(restoreGitBashPaths(args, 1, { MSYSTEM: 'MINGW64', EXEPATH })).toEqual([args[0], '--', '/etc/hosts']);
  expect(restoreGitBashPaths(args, 1, {})).toEqual(args);
});

it.skipIf(process.platform === 'win32')('the wrappers are ASCII, and convert only local paths in Git Bash', () => {
  const directory = mkdtempSync(join(tmpdir(), 'wrappers-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeWrapperScripts(directory, 'win32');
  expect(readFileSync(join(directory, 'ssh.cmd'), 'utf8')).toBe(
    '@"%CKA_LAB_NODE%" "%CKA_LAB_BIN%\\cka-lab.js" ssh %*\r\n',
  );
  const run = (name: string, line: string): string => {
    const path = join(directory, name);
    const script = readFileSync(path, 'utf8').replace(/^exec .*/m, 'echo $MSYS_NO_PATHCONV "$@"');
    writeFileSync(
      path,
      script.replace('\n', () => '\ncygpath() { echo "C:$2"; }\n'),
    );
    return execFileSync(path, line.split(' '), { encoding: 'utf8' });
  };
  expect(run('ssh', 'node01 cat /etc/hosts')).toBe('1 node01 cat /etc/hosts\n');
  expect(run('kubectl', '-f /etc/a --from-file=k=/etc/a --raw /healthz --env=A=/etc/a -- /etc/a')).toBe(
    '1 -f C:/etc/a --from-file=k=C:/etc/a --raw /healthz --env=A=/etc/a -- /etc/a\n',
  );
});

it('reads a script whose CRLF is split between two chunks', async () => {
  const chunks = ['\uFEFFa\r\nb\r', '\nc\rd'];
  const reader = createScriptReader(() => chunks.shift());
  expect([await reader.next(), await reader.next()]).toEqual(['a\nb\nc\rd', undefined]);
});
