import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { node, programs } from './package.ts';

const home = mkdtempSync(join(tmpdir(), 'parts-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

/** Returns the lazily loaded bundles that a command reads, and whether it reads the documentation. */
function partsFor(line: string, program: keyof typeof programs = 'kubectl'): string[] {
  const words = ['--require', join(import.meta.dirname, 'reads.cjs'), programs[program], ...line.split(' ')];
  const { stderr } = spawnSync(node, words, {
    env: { ...process.env, HOME: home, CKA_LAB_HOME: join(home, 'lab'), KUBECONFIG: '' },
    encoding: 'utf8',
  });
  return [
    ...['verbs', 'writing', 'hosts', 'helm'].filter((part) => stderr.includes(`${program}-${part}.cjs`)),
    ...(stderr.includes('pages.json') ? ['pages'] : []),
  ];
}

test('a command loads only the bundles that it needs', () => {
  partsFor('get pods');
  const lines = [
    'get pods',
    'get pods -A',
    'version --client',
    'describe namespace default',
    'create configmap a',
    'run web --image=nginx',
  ];
  expect(lines.map((line) => [line, ...partsFor(line)].join(': '))).toEqual([
    'get pods',
    'get pods -A',
    'version --client: verbs',
    'describe namespace default: verbs',
    'create configmap a: verbs: writing',
    // A write returns before the controllers and the kubelet react.
    'run web --image=nginx: verbs: writing',
  ]);
  expect(partsFor('--help', 'cka-lab')).toEqual([]);
});
