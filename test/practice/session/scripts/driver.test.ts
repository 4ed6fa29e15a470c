// Tests the driver of unattended scripts: its limits, its answers to waits, and the cost of busy loops.
import { describe, expect, it } from 'vitest';
import { runScript } from '#app/proofs/script.ts';
import { Cluster } from '#cluster/index.ts';
import { EndlessWait } from '#practice/session/scripts/driver.ts';
import { runCheckScript, runScriptOnHost } from '#practice/session/scripts/run.ts';
import { settledClusterState } from '../../../initialClusters.ts';

const createCluster = (): Cluster => new Cluster(settledClusterState('plain', '2026-03-02T10:00:00Z'), false);

/** Each returns the exit status, or undefined if the script was stopped. */
const runners: Record<string, (cluster: Cluster, text: string) => number | undefined> = {
  'a setup step'(cluster, text) {
    const { status, givenUp } = runScriptOnHost(cluster, 'base', text);
    return givenUp === undefined ? status : undefined;
  },
  'a script file': (cluster, text) => runCheckScript(cluster, { name: 'check.sh', text }, 600_000).status,
  'a solution'(cluster, text) {
    try {
      return runScript(cluster, text).status;
    } catch (error) {
      if (error instanceof EndlessWait) return undefined;
      throw error;
    }
  },
};

describe.each(Object.entries(runners))('%s', (_, run) => {
  it('ends a busy loop with timeout', () => {
    expect(run(createCluster(), "timeout 5 bash -c 'while true; do :; done'")).toBe(124);
  });

  it('is stopped if it loops forever', () => {
    expect(run(createCluster(), 'while true; do :; done')).toBeUndefined();
  });

  it('is stopped if it sleeps beyond the limit, without advancing the clock', () => {
    const cluster = createCluster();
    const start = cluster.now;
    expect(run(cluster, 'sleep 2d')).toBeUndefined();
    expect(cluster.now).toBe(start);
  });

  it('sleeps for exactly as long as it asks', () => {
    const cluster = createCluster();
    const start = cluster.now;
    expect(run(cluster, 'sleep 0.1; sleep 7')).toBe(0);
    expect(cluster.now - start).toBe(7100);
  });

  it('gets no interactive editor', () => {
    expect(run(createCluster(), 'vi /tmp/notes')).toBe(1);
  });
});

it('a setup step on an unknown host fails', () => {
  expect(runScriptOnHost(createCluster(), 'node99', 'true')).toEqual({
    status: 255,
    stdout: '',
    stderr: 'host node99 not found',
  });
});
