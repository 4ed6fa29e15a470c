// The smoke test of the installed package. Usage: npm run smoke -- [TARBALL] [--wine NODE_DIRECTORY] [--vim DIRECTORY]

import assert from 'node:assert/strict';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { withEditorDirectories } from '#app/editor/windowsEditors.ts';
import { findOnPath } from '#app/system/programs.ts';
import { errorMessage } from '#lib/errors.ts';
import { type Installation, installOnPosix, installOnWindows, installOnWine, runNpm } from './installation.ts';
import { runInTerminal } from './terminal.ts';
import { editWithRealVim } from './vim.ts';

const lab = 'ca-kustomize-component-swap';
const keys = { f2: '\x1bOQ', f10: '\x1b[21~', ctrlS: '\x13', ctrlX: '\x18' };

/** Returns the output of a command that must succeed. */
function run(user: Installation, line: string, input = ''): string {
  const { status, output } = user.run(line.split(' '), input);
  assert.equal(status, 0, `cka-lab ${line} failed: ${output}`);
  return output.replaceAll('\r\n', '\n');
}

async function editAndCheckInApp(user: Installation): Promise<void> {
  run(user, `start ${lab}`);
  const status = await runInTerminal(user, ['open'], async ({ see, type }) => {
    await see(/Add an autoscaler to a Kustomize base[\s\S]*candidate@base:~\$/);
    type('vim note.txt\r');
    await see(/vim is not installed/);
    type('written in the app');
    await see(/note\.txt \(modified\)[\s\S]*written in the app/);
    type(keys.ctrlS + keys.ctrlX);
    await see(/\$ vim note\.txt[\s\S]*candidate@base:~\$/);
    type(keys.f2);
    await see(/Expected +scaler\.yaml removed from resources/);
    type(keys.f10);
  });
  assert.equal(status, 0);
  assert.equal(run(user, 'ssh base cat note.txt'), 'written in the app\n');
}

function solveWithPipedScript(user: Installation): void {
  run(user, 'ssh base bash -s', run(user, 'solution --script').replaceAll('\n', '\r\n'));
  assert.equal(JSON.parse(run(user, 'check --json')).points, 100);
}

async function resetFromSubdirectory(user: Installation): Promise<void> {
  const { directory } = JSON.parse(run(user, 'status --json')).lab;
  const path = join(user.toLocalPath(directory), 'overlays', 'prod', 'kustomization.yaml');
  const original = readFileSync(path, 'utf8');
  appendFileSync(path, '# changed\n');
  const status = await runInTerminal(user, ['shell', '--native'], async ({ see, type }) => {
    // sh and cmd cannot follow the open lab, so their label does not name it. Wine's cmd resets PROMPT.
    const label = user.outputCopy ? 'Z:.*>' : `\\((cka-lab|${lab})\\) `;
    await see(new RegExp(label));
    type('cd overlays && cd prod && cka-lab reset --yes && kubectl get nodes\r');
    await see(new RegExp(`node01 +Ready[\\s\\S]*${label}`));
    type('exit\r');
  });
  assert.equal(status, 0);
  assert.equal(readFileSync(path, 'utf8'), original);
}

async function runKubectlInShell(user: Installation): Promise<void> {
  const status = await runInTerminal(user, ['shell'], async ({ see, type }) => {
    await see(/candidate@base:~\$/);
    type(`kubectl get nodes -o jsonpath='{range .items[*]}<{.metadata.name}>{end}'; echo\r`);
    await see(/<node01>.*\n.*\$$/m);
    type('cka-lab reset --yes\r');
    await see(/back in their starting state\.\n[\s\S]*\$$/m);
    type('exit\r');
  });
  assert.equal(status, 0);
}

/** These need the data of ICU, which differs between builds of Node.js. */
function useTimeZones(user: Installation): void {
  assert.match(
    run(user, 'kubectl describe node node01'),
    /^CreationTimestamp: +\w{3}, \d\d \w{3} \d{4} [\d:]{8} [-+]\d{4}$/m,
  );
  run(user, 'kubectl create cronjob report --image=busybox --schedule=@daily');
  const patch = (zone: string) => `kubectl patch cronjob report -p '{"spec": {"timeZone": "${zone}"}}' 2>&1`;
  const output = run(
    user,
    'ssh base bash -s',
    [patch('PST'), patch('Asia/Seoul'), 'TZ=Asia/Seoul date +%z'].join('\n'),
  );
  assert.match(output, /unknown time zone PST\ncronjob\.batch\/report patched\n\+0900\n$/);
}

async function explainMissingVim(user: Installation): Promise<void> {
  run(user, 'stop');
  await runInTerminal(user, ['tutorial', 'editor'], async ({ see, type }) => {
    await see(/This lesson needs vim\. To install it, run: \w+/);
    type(keys.f10);
  });
}

function pack(root: string): string {
  runNpm(['pack', '--ignore-scripts=false', '--offline', '--loglevel=error', '--pack-destination', root]);
  return join(root, ...readdirSync(root));
}

function findVimDirectory(isWine: boolean): string {
  const path = isWine ? undefined : findOnPath('vim', withEditorDirectories(process.env));
  if (path === undefined) throw new Error('This test needs vim. Install it, or pass its directory with --vim.');
  return dirname(path);
}

function install(root: string): Installation {
  const options = { wine: { type: 'string' }, vim: { type: 'string' } } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const vim = values.vim ? resolve(values.vim) : findVimDirectory(values.wine !== undefined);
  const tarball = positionals[0] ? resolve(positionals[0]) : pack(root);
  if (values.wine) return installOnWine(root, tarball, vim, resolve(values.wine));
  return (process.platform === 'win32' ? installOnWindows : installOnPosix)(root, tarball, vim);
}

const root = realpathSync.native(mkdtempSync(join(tmpdir(), 'cka-lab-smoke-')));
let failed = 0;
try {
  const user = install(root);
  for (const step of [
    editAndCheckInApp,
    solveWithPipedScript,
    resetFromSubdirectory,
    runKubectlInShell,
    useTimeZones,
    explainMissingVim,
    editWithRealVim,
  ]) {
    console.log(step.name);
    await step(user);
  }
} catch (error) {
  console.log(`${errorMessage(error)}\nfailed: the smoke test`);
  failed = 1;
}
rmSync(root, { recursive: true, force: true, maxRetries: 10 });
console.log(`${1 - failed} passed, ${failed} failed`);
// On Windows, node-pty keeps the process alive.
process.exit(failed);
