// Tests a static Pod whose manifest is moved away and back.
import { expect, it } from 'vitest';
import { rootShell } from '../commands/rootShell.ts';

it('starts a static Pod again if its manifest returns while it terminates', async () => {
  const run = await rootShell('solo', 'controlplane');
  const manifest = '/etc/kubernetes/manifests/idle.yaml';
  await run(`kubectl run idle --image=busybox --dry-run=client -o yaml -- sleep 1d > ${manifest}; sleep 20`);

  // `sleep` ignores SIGTERM, so the old container runs for the whole grace period.
  await run(`mv ${manifest} /tmp/; sleep 5; mv /tmp/idle.yaml ${manifest}; sleep 60`);
  expect(await run('kubectl get pod idle-controlplane --no-headers | tr -s " " | cut -d " " -f 2-4')).toBe(
    '1/1 Running 0\n',
  );
});

it('starts a static Pod again if an edit of its manifest is undone while it terminates', async () => {
  const run = await rootShell('solo', 'controlplane');
  const manifest = '/etc/kubernetes/manifests/idle.yaml';
  await run(`kubectl run idle --image=busybox --dry-run=client -o yaml -- sleep 1d > ${manifest}; sleep 20`);

  await run(`sed -i s/1d/2d/ ${manifest}; sleep 5; sed -i s/2d/1d/ ${manifest}; sleep 60`);
  expect(await run('kubectl get pod idle-controlplane --no-headers | tr -s " " | cut -d " " -f 2-3')).toBe(
    '1/1 Running\n',
  );
});
