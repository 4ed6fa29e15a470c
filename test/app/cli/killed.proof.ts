// Tests killing the built program mid-command: reported changes persist, other changes may or may not, and the state is
// never corrupted.
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { fullTier } from '../../sampling.ts';
import { node, programs } from '../../shipped/package.ts';

const home = mkdtempSync(join(tmpdir(), 'killed-'));
const env = { ...process.env, HOME: home, CKA_LAB_HOME: join(home, 'lab'), KUBECONFIG: '' };
const kubectl = (...argv: string[]) => spawnSync(node, [programs.kubectl, ...argv], { env, encoding: 'utf8' });

beforeAll(() => {
  kubectl('get', 'nodes');
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

interface KilledProcessResult {
  status: number | null;
  said: string;
}

/** Runs kubectl and kills it after `after` milliseconds, or on its first output. */
function runAndKill(argv: readonly string[], after?: number): Promise<KilledProcessResult> {
  const child = spawn(node, [programs.kubectl, ...argv], { env, stdio: ['ignore', 'pipe', 'ignore'] });
  let said = '';
  const timer = after === undefined ? undefined : setTimeout(() => child.kill('SIGKILL'), after);
  child.stdout.on('data', (text) => {
    said += text;
    if (after === undefined) child.kill('SIGKILL');
  });
  return new Promise((done) =>
    child.on('close', (status) => {
      clearTimeout(timer);
      done({ status, said });
    }),
  );
}

const times = 30;

for (let round = 0; round < 10; round += 1)
  it(
    `kubectl create, killed ${times} times: reported changes persist, round ${round + 1}`,
    round === 0 ? {} : fullTier(round),
    async () => {
      const began = performance.now();
      kubectl('create', 'configmap', `whole-${round}`);
      const took = performance.now() - began;
      const said: string[] = [];
      for (let i = 0; i < times; i += 1) {
        const end = await runAndKill(
          ['create', 'configmap', `c${round}-${i}`],
          i % 2 === 0 ? undefined : Math.random() * took,
        );
        if (end.said !== '') said.push(`configmap/c${round}-${i}`);
      }
      expect(said.length).toBeGreaterThanOrEqual(times / 2);
      const left = kubectl('get', 'configmaps', '-o', 'name');
      expect({ status: left.status, stderr: left.stderr }).toEqual({ status: 0, stderr: '' });
      expect(left.stdout.split('\n')).toEqual(expect.arrayContaining(said));
      expect(kubectl('create', 'configmap', `last-${round}`).stdout).toBe(`configmap/last-${round} created\n`);
    },
  );

it('output before a wait is flushed immediately, and the change is saved', async () => {
  kubectl('create', 'configmap', 'held');
  kubectl('patch', 'configmap', 'held', '-p', '{"metadata":{"finalizers":["example.com/held"]}}');
  expect(await runAndKill(['delete', 'configmap', 'held'])).toEqual({
    status: null,
    said: 'configmap "held" deleted from default namespace\n',
  });
  expect(kubectl('get', 'configmap', 'held', '-o', 'jsonpath={.metadata.deletionTimestamp}').stdout).not.toBe('');
  expect(await runAndKill(['get', 'configmap', 'held', '-o', 'name', '--watch'])).toEqual({
    status: null,
    said: 'configmap/held\n',
  });
});
