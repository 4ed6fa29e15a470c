// If the built program is killed in a command, reported changes persist, and the state is never corrupted.
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import type { Property } from '../../explore/property.ts';
import { Choices } from '../../practice/diagnosis/mutation/random.ts';
import { node, programs } from '../../shipped/package.ts';

/** Gives the current test a new lab home with a cluster. */
export function setUpLabHome(): void {
  const home = mkdtempSync(join(tmpdir(), 'killed-'));
  vi.stubEnv('CKA_LAB_HOME', home);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true, force: true });
  });
  kubectl('get', 'nodes');
}

export const kubectl = (...argv: string[]) => spawnSync(node, [programs.kubectl, ...argv], { encoding: 'utf8' });

interface KilledProcessResult {
  status: number | null;
  said: string;
}

/** Runs kubectl and kills it after `after` milliseconds, or on its first output. */
export function runAndKill(argv: readonly string[], after?: number): Promise<KilledProcessResult> {
  const child = spawn(node, [programs.kubectl, ...argv], { stdio: ['ignore', 'pipe', 'ignore'] });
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

export const killedCommands: Property = {
  name: 'killed-commands',
  seconds: 15,
  listSubjects: () => ['kubectl'],
  examples: [['kubectl', 0]],
  async run(_, seed) {
    setUpLabHome();
    const choices = new Choices(seed);
    const began = performance.now();
    kubectl('create', 'configmap', 'whole');
    const took = performance.now() - began;
    const said: string[] = [];
    for (let i = 0; i < times; i += 1) {
      const end = await runAndKill(
        ['create', 'configmap', `c-${i}`],
        i % 2 === 0 ? undefined : (choices.below(1000) / 1000) * took,
      );
      if (end.said !== '') said.push(`configmap/c-${i}`);
    }
    expect(said.length).toBeGreaterThanOrEqual(times / 2);
    const left = kubectl('get', 'configmaps', '-o', 'name');
    expect({ status: left.status, stderr: left.stderr }).toEqual({ status: 0, stderr: '' });
    expect(left.stdout.split('\n')).toEqual(expect.arrayContaining(said));
    expect(kubectl('create', 'configmap', 'last').stdout).toBe('configmap/last created\n');
  },
};
