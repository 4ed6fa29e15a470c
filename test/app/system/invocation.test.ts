// Tests that the commands suggested to the user work for their installation.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { detectInvocation, formatEnvAssignment, formatUserMessage } from '#app/system/invocation.ts';

const quote = process.platform === 'win32' ? '"' : "'";

it.each([
  [
    'by npx, from an unknown source',
    { env: {}, script: '/home/ada/.npm/_npx/1f/node_modules/.bin/cka-lab' },
    'node /home/ada/.npm/_npx/1f/node_modules/.bin/cka-lab',
  ],
  ['installed in the current project', { env: {}, script: '/home/ada/node_modules/.bin/cka-lab' }, 'npx cka-lab'],
  [
    'installed in another project',
    { env: {}, script: '/home/ada/notes/node_modules/.bin/cka-lab' },
    'node /home/ada/notes/node_modules/.bin/cka-lab',
  ],
  ['installed for all', { env: {}, script: '/usr/bin/cka-lab' }, 'cka-lab'],
  ['in a shell of the lab', { env: { CKA_LAB_SHELL: 'my-lab' }, script: '/opt/cka-lab/bin/cka-lab.js' }, 'cka-lab'],
  ['in a checkout', { env: {}, script: '/home/ada/cka-lab/bin/cka-lab.js' }, 'node bin/cka-lab.js'],
  ['from kubectl in a checkout', { env: {}, script: '/home/ada/cka-lab/bin/kubectl.js' }, 'node bin/cka-lab.js'],
  [
    'from elsewhere',
    { env: {}, script: '/srv/my labs/bin/cka-lab.js' },
    `node ${quote}/srv/my labs/bin/cka-lab.js${quote}`,
  ],
])('%s', (_, call, expected) => {
  expect(detectInvocation({ cwd: '/home/ada/cka-lab', ...call })).toBe(expected);
});

it.skipIf(process.platform === 'win32').each([
  ['file:../../cka-lab-0.1.0.tgz', 'npx file:HOME/cka-lab-0.1.0.tgz'],
  ['git+https://example.com/cka-lab.git', 'npx git+https://example.com/cka-lab.git'],
  ['github:ada/cka-lab', 'npx github:ada/cka-lab'],
])('repeats the source when npx installed %s', (source, command) => {
  const home = mkdtempSync(join(tmpdir(), 'npx-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const cache = join(home, '_npx', '1f');
  mkdirSync(cache, { recursive: true });
  writeFileSync(join(cache, 'package.json'), JSON.stringify({ dependencies: { 'cka-lab': source } }));
  expect(
    detectInvocation({ env: {}, cwd: '/', script: `${cache}/node_modules/.bin/cka-lab` }).replace(home, 'HOME'),
  ).toBe(command);
});

it('suggests the name only if it stays on the PATH, unlike with pnpm dlx', () => {
  const home = mkdtempSync(join(tmpdir(), 'path-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const global = join(home, 'bin');
  const temporary = join(home, 'dlx', 'node_modules', '.bin');
  for (const directory of [global, temporary]) {
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'cka-lab'), '');
  }
  const script = '/cache/pnpm/dlx/1f/node_modules/cka-lab/bin/cka-lab.js';
  const detect = (...path: string[]) => detectInvocation({ env: { PATH: path.join(delimiter) }, cwd: home, script });
  expect(detect(temporary, global)).toBe('cka-lab');
  expect(detect(temporary, home)).toBe(`node ${script}`);
});

it("formats a variable assignment for each platform's shells", () => {
  const file = 'Library/Application Support/cka-lab/serve.kubeconfig';
  if (process.platform !== 'win32')
    expect(formatEnvAssignment('KUBECONFIG', file, 'darwin')).toBe(`export KUBECONFIG='${file}'`);
  expect(formatEnvAssignment('KUBECONFIG', 'C:\\lab\\k', 'win32')).toBe(
    '$env:KUBECONFIG = "C:\\lab\\k"    or, in cmd:    set "KUBECONFIG=C:\\lab\\k"',
  );
});

it('wraps messages at word boundaries and keeps commands on one line', () => {
  const text = 'To work on it, type `kubectl get pods -A`: it shows them. Then go on.\nDone.\n';
  expect(formatUserMessage(text, 30)).toBe(
    'To work on it, type\n`kubectl get pods -A`: it\nshows them. Then go on.\nDone.\n',
  );
  expect(formatUserMessage(text, undefined)).toBe(text);
});
