// Tests the driver of unattended scripts: its limits, its answers to waits, and the cost of busy loops.
import { describe, expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runCheckScript, runScriptOnHost } from '#practice/runner/scripts/run.ts';
import { EndlessWait } from '#practice/terminal/scripts/driver.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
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

describe('the limit on work', () => {
  const endless = 'seq 1 100000 > /tmp/list; while true; do cat /tmp/list > /dev/null; done';

  it('stops a setup step', () => {
    expect(runScriptOnHost(createCluster(), 'base', endless).givenUp).toBe(
      'the command exceeded the limit of 400,000 units of work',
    );
  });

  it('stops a script file', () => {
    expect(runCheckScript(createCluster(), { name: 'check.sh', text: endless }, 600_000)).toEqual({
      status: undefined,
      output: '',
      givenUp: 'exceeded the limit of 400,000 units of work',
    });
  });
});

describe('a large copy from a device', () => {
  it('stores only its size', () => {
    const cluster = createCluster();
    const { stdout } = runScriptOnHost(cluster, 'base', 'head -c 70M /dev/zero > /tmp/big; stat -c %s /tmp/big');
    expect(stdout).toBe('73400320\n');
    expect(cluster.state.base.files['/tmp/big']?.text).toBe('');
  });

  it('keeps what the file already contains', () => {
    const line =
      'echo first > /tmp/f; head -c 5M /dev/zero >> /tmp/f; stat -c %s /tmp/f; truncate -s 6 /tmp/f; cat /tmp/f';
    expect(runScriptOnHost(createCluster(), 'base', line).stdout).toBe('5242886\nfirst\n');
  });

  it('fails when the disk is full', () => {
    expect(runScriptOnHost(createCluster(), 'base', 'head -c 9T /dev/zero > /tmp/big')).toEqual({
      status: 1,
      stdout: '',
      stderr: "head: error writing 'standard output': No space left on device\n",
    });
  });
});
