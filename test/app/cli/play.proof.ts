// `cka-lab play` without the app, with the built program and a lab home on disk.
// @module-tag nightly
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { bakery } from '../../practice/labs/scenarios/fixture.ts';
import { node, programs } from '../../shipped/package.ts';

const home = mkdtempSync(join(tmpdir(), 'play-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

/** Returns stdout, then stderr prefixed with `2> `, then a nonzero exit status. */
function run(line: string): string {
  const { stdout, stderr, status } = spawnSync(node, [programs['cka-lab'], ...line.split(' ')], {
    cwd: dirname(bakery),
    env: { ...process.env, CKA_LAB_HOME: home, HOME: home, NO_COLOR: '1', CKA_LAB_SHELL: 'test' },
    encoding: 'utf8',
  });
  return stdout + stderr.replace(/^(?=.*\n)/gm, '2> ') + (status === 0 ? '' : `=> ${status}\n`);
}

it('plays a course from the command line, and leaves the sandbox and the progress as they were', () => {
  run('kubectl create namespace mine');
  const progress = run('progress --json');
  expect(run('play bakery')).toBe('2> cka-lab play requires an interactive terminal, or --no-app\n=> 1\n');
  expect(run('play . --no-app')).toMatch(
    /^scenarios\n {2}1 {2}Open a bakery \(bakery\)\n\nStarting scenario 1\..*\n\nThe oven is ready\.\n\nOpen a bakery\n/,
  );
  expect(run('ssh controlplane pwd; bake rolls; exit 4')).toBe('/srv/bakery\nBaking rolls with rye\n=> 4\n');
  expect(run('ssh node01 whoami')).toBe('root\n');
  expect(run('check')).toBe('oven has 1 replicas\nStep 1 of 2 failed: verify1.sh exited with status 1.\n=> 1\n');
  expect(run('task --unfold')).toMatch(/\n▾ Solution\n\n {2}kubectl scale deployment oven --replicas=2\n$/);
  run('kubectl scale deployment oven --replicas=2');
  expect(JSON.parse(run('check --json'))).toMatchObject({
    passed: true,
    step: 1,
    finished: false,
    checks: [{ output: 'oven has 2 replicas' }],
    setup: { output: 'Still using rye.', problems: [] },
  });
  expect(JSON.parse(run('status --json')).lab).toMatchObject({ id: 'play-bakery', domain: null, step: 2, steps: 2 });
  expect(run('check')).toContain('\nFinished\n\nThe bakery is open.\n');
  expect(run('play . --list')).toBe('scenarios\n✓ 1  Open a bakery (bakery)\n\n');
  expect(run('stop')).toBe('Stopped play-bakery. Switched to the sandbox cluster.\n');
  expect(run('kubectl get namespace mine -o name')).toBe('namespace/mine\n');
  expect(run('progress --json')).toBe(progress);
});
