// Tests an installation without clusters, as from a clone or a Git URL, and one that cannot be written.
// @module-tag nightly
import { execFile, fork } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, it } from 'vitest';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { createInitialState } from '../cluster/laws/scenario.ts';
import { waitUntil } from '../until.ts';
import { node, shippedPackageDir } from './package.ts';

const directory = mkdtempSync(join(tmpdir(), 'first-use-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const caches = ['profiles', 'compiled'];
const clusterFile = 'standard-1.36.json.br';
const nodes = { stdout: 'node/controlplane\nnode/node01\nnode/node02\n', stderr: '' };

function install(name: string) {
  const root = join(directory, name);
  const leftOut = caches.map((cache) => join(shippedPackageDir, 'dist', cache));
  cpSync(shippedPackageDir, root, { recursive: true, filter: (path) => !leftOut.includes(path) });
  const envOf = (home: string) => ({ ...process.env, CKA_LAB_HOME: join(root, home), CKA_LAB_KUBERNETES: '1.36' });
  const getNodes = (home: string) =>
    promisify(execFile)(node, [join(root, 'bin/kubectl.js'), 'get', 'nodes', '-o', 'name'], { env: envOf(home) });
  return { root, envOf, getNodes };
}

it('two windows create one cluster, and a damaged one is created again with the same bytes', async () => {
  const { root, getNodes } = install('writable');
  expect(await Promise.all([getNodes('a'), getNodes('b')])).toEqual([nodes, nodes]);
  expect(readdirSync(join(root, 'dist/profiles'))).toEqual([clusterFile]);
  const file = join(root, 'dist/profiles', clusterFile);
  const first = readFileSync(file);
  truncateSync(file, 1000);
  expect(await getNodes('c')).toEqual(nodes);
  expect(readFileSync(file).equals(first)).toBe(true);
});

it('the code cache is private, and a damaged one is replaced', async () => {
  const { root, getNodes } = install('code-cache');
  await getNodes('home');
  const compiled = join(root, 'dist/compiled');
  const file = join(compiled, readdirSync(compiled).find((name) => name.startsWith('kubectl.cjs-'))!);
  if (process.platform !== 'win32')
    expect([compiled, file].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
  for (const damage of [
    (bytes: Buffer) => bytes.fill(0, 100_000, 104_096),
    (bytes: Buffer) => bytes.fill(0),
    (bytes: Buffer) => bytes.subarray(0, 0),
  ]) {
    writeFileSync(file, damage(readFileSync(file)));
    expect(await getNodes('home')).toEqual(nodes);
    expect(readFileSync(file).subarray(100_000, 104_096).some(Boolean)).toBe(true);
  }
});

it('a new code cache replaces those of other builds and other versions of Node.js', async () => {
  const { root, getNodes } = install('old-caches');
  const compiled = join(root, 'dist/compiled');
  const stale = [`kubectl.cjs-v26.0.0-${process.arch}-1`, `kubectl-GONE.cjs-${process.version}-${process.arch}-1`];
  mkdirSync(compiled, { recursive: true });
  for (const name of stale) writeFileSync(join(compiled, name), '');
  await getNodes('home');

  const names = readdirSync(compiled);
  expect(names.filter((name) => stale.includes(name))).toEqual([]);
  expect(names).toContainEqual(expect.stringMatching(/^kubectl\.cjs-/));
});

it('a read-only installation keeps its caches in the lab home, and removes those of other builds', async () => {
  const { root, getNodes } = install('read-only');
  // Permissions would not stop root.
  for (const name of caches) writeFileSync(join(root, 'dist', name), '');
  const cache = join(root, 'home/builds');
  for (const name of ['1700000000000-0.5/compiled', 'mine']) mkdirSync(join(cache, name), { recursive: true });
  expect(await getNodes('home')).toEqual(nodes);
  const own = readFileSync(join(root, 'dist/id'), 'utf8');
  expect(readdirSync(cache).sort()).toEqual([own, 'mine']);
  expect(readdirSync(join(cache, own)).sort()).toEqual(['compiled', clusterFile]);
  expect(readdirSync(join(cache, own, 'compiled'))).toContainEqual(expect.stringMatching(/^kubectl\.cjs-/));
});

it('the background process creates the sandbox, and saves a code cache before it is killed', async () => {
  const { root, envOf } = install('background');
  const options = { env: envOf('home'), execPath: node, execArgv: [] };
  const child = fork(join(root, 'bin/cka-lab.js'), ['background', String(process.pid)], options);
  try {
    const progress = createMemorySessionStore([], () => createInitialState('plain'), Date.now).readProgress();
    child.send({ item: { kind: 'examTask', n: 1 }, progress });
    await once(child, 'message');
    expect(existsSync(join(root, 'dist/profiles', clusterFile))).toBe(true);
    await waitUntil(() => readdirSync(join(root, 'dist/compiled')).some((name) => name.startsWith('cka-lab.cjs-')));
  } finally {
    child.kill('SIGKILL');
    await once(child, 'exit');
  }
});
