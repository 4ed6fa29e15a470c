// Tests which chunks of the built programs a command loads.
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { node, programs } from './package.ts';

const home = mkdtempSync(join(tmpdir(), 'chunks-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

// The clock stands still, because work that becomes due between two commands would load more chunks.
const clock = join(home, 'clock');
writeFileSync(clock, String(Date.now()));
const preloads = [
  ...['--import', pathToFileURL(join(import.meta.dirname, 'clock.mjs')).href],
  ...['--require', join(import.meta.dirname, 'reads.cjs')],
];

/** Returns the lazily loaded bundles that a command reads, and whether it reads the documentation. */
function listLoadedChunks(line: string, program: keyof typeof programs = 'kubectl'): string[] {
  const words = [...preloads, programs[program], ...line.split(' ')];
  const { stderr } = spawnSync(node, words, {
    env: { ...process.env, HOME: home, CKA_LAB_HOME: join(home, 'lab'), KUBECONFIG: '', CLOCK: clock },
    encoding: 'utf8',
  });
  return [
    ...['verbs', 'writing', 'hosts', 'helm', 'why'].filter((chunk) => stderr.includes(`${program}-${chunk}.cjs`)),
    ...(stderr.includes('pages.json') ? ['pages'] : []),
  ];
}

test('a command loads only the bundles that it needs', { tags: ['nightly'] }, () => {
  listLoadedChunks('get pods');
  const lines = [
    'get pods',
    'get pods -A',
    'version --client',
    'describe namespace default',
    'create configmap a',
    'run web --image=nginx',
  ];
  expect(lines.map((line) => [line, ...listLoadedChunks(line)].join(': '))).toEqual([
    'get pods',
    'get pods -A',
    'version --client: verbs',
    'describe namespace default: verbs',
    'create configmap a: verbs: writing',
    // A write returns before the controllers and the kubelet react.
    'run web --image=nginx: verbs: writing',
  ]);
  expect(listLoadedChunks('--help', 'cka-lab')).toEqual([]);
  expect(listLoadedChunks('kubectl get pods', 'cka-lab')).not.toContain('why');
  expect(listLoadedChunks('why', 'cka-lab')).toContain('why');
});

test('a script keeps the characters that the build cannot escape', () => {
  for (const directory of ['bin', 'dist']) mkdirSync(join(home, directory));
  const loader = join(home, 'bin', 'start.cjs');
  copyFileSync(join(dirname(programs.kubectl), 'start.js'), loader);
  writeFileSync(
    join(home, 'dist', 'a.cjs'),
    '(function () { console.log(/^µs$/.test("\\xb5s"), String.raw`¦`.length); })',
  );
  const { stdout } = spawnSync(node, ['-e', 'require(process.argv[1]).start("a.cjs")', loader], {
    encoding: 'utf8',
    env: { ...process.env, FORCE_COLOR: '0' },
  });
  expect(stdout).toBe('true 1\n');
});
