// Tests `kubectl proxy --unix-socket` in the built program, which creates a real socket for the user.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { node, programs } from '../../shipped/package.ts';

it.skipIf(process.platform === 'win32')('serves on a socket that only the user can open', async () => {
  const home = mkdtempSync(join(tmpdir(), 'proxy-'));
  const socketPath = join(home, 'proxy.sock');
  const env = { PATH: process.env.PATH, HOME: home, CKA_LAB_HOME: join(home, 'lab'), CKA_LAB_PROFILE: 'plain' };
  const child = spawn(node, [programs.kubectl, 'proxy', `--unix-socket=${socketPath}`], { env });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exited;
    rmSync(home, { recursive: true, force: true });
  });
  expect(String(await once(child.stdout, 'data'))).toBe(`Starting to serve on ${socketPath}\n`);

  const [response] = await once(get({ socketPath, path: '/version', agent: false }), 'response');
  response.resume();
  expect([response.statusCode, statSync(socketPath).mode & 0o777]).toEqual([200, 0o700]);
});
