// The kubelet's unit can run the binary from another path.
import { expect, it } from 'vitest';
import { rootShell } from './rootShell.ts';

it.each([
  ['cp /usr/bin/kubelet', 'active'],
  ['ln -s /usr/bin/kubelet', 'active'],
  ['ln -s /usr/bin/missing', 'activating'],
])('after "%s /usr/local/bin/kubelet", the unit is %s', async (command, state) => {
  const run = await rootShell('solo', 'controlplane');
  await run(`${command} /usr/local/bin/kubelet`);
  await run('sed -i s,=/usr/bin/,=/usr/local/bin/, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf');
  await run('systemctl daemon-reload; systemctl restart kubelet; sleep 5');
  expect(await run('systemctl is-active kubelet')).toBe(`${state}\n`);
});
