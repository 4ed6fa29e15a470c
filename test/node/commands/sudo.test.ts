// Tests running a command as another user with sudo and su.
import { expect, test } from 'vitest';
import { rootShell } from './rootShell.ts';

test('sudo accepts combined options, and passes a command on to su', async () => {
  const type = await rootShell('standard', 'controlplane');
  expect(await type('sudo -iu candidate pwd; sudo --user=candidate whoami')).toBe('/home/candidate\ncandidate\n');
  expect(await type("sudo su - candidate -c 'whoami; pwd'; whoami")).toBe('candidate\n/home/candidate\nroot\n');
});
