// Tests field descriptions, which exist only in a build, by running the built program.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { node, programs } from '../../shipped/package.ts';

it("explain prints a field's description", () => {
  const home = mkdtempSync(join(tmpdir(), 'explain-'));
  const done = spawnSync(node, [programs.kubectl, 'explain', 'pod.spec.nodeName'], {
    env: { ...process.env, HOME: home, CKA_LAB_HOME: join(home, 'lab'), KUBECONFIG: '' },
    encoding: 'utf8',
  });
  rmSync(home, { recursive: true, force: true });
  expect(done.stderr).toBe('');
  expect(done.stdout).toMatch(
    /^KIND: {7}Pod\nVERSION: {4}v1\n\nFIELD: nodeName <string>\n\n\nDESCRIPTION:\n {4}NodeName indicates in which node this pod is scheduled\./,
  );
});
