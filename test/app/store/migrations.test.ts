// Tests loading a trimmed lab home saved in each format. Each fixture has an open lab that no longer exists and a
// backed-up sandbox cluster.
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { currentSaveFormat } from '#app/store/format.ts';
import { migrationSteps } from '#app/store/migrations.ts';
import type { Cluster } from '#cluster/index.ts';
import { ApiClient } from '#kubernetes/client/index.ts';
import { Session } from '#practice/session/index.ts';
import { hideWarningsOfPassingTests } from '../../warnings.ts';

hideWarningsOfPassingTests();

const saved = join(import.meta.dirname, 'saved');
const root = mkdtempSync(join(tmpdir(), 'saved-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const admin = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;
const found = (cluster: Cluster) => {
  // The fixtures also omit the state that runs the API server.
  const client = new ApiClient(cluster.server, admin, 'test');
  return {
    configMaps: client
      .list('configmaps', { namespace: 'default' })
      .map(({ metadata, data }) => [metadata.name, data?.text]),
    roles: client.list('clusterroles.rbac.authorization.k8s.io').length > 60,
    kernels: [cluster.state.base, ...cluster.state.hosts].every(({ kernel }) => kernel),
  };
};

it('every format has a fixture, and every format but the first has a migration', () => {
  const formats = Array.from({ length: currentSaveFormat }, (_, i) => `format-${i + 1}`);
  expect(readdirSync(saved)).toEqual(formats);
  for (const [i, name] of formats.entries())
    expect(readFileSync(join(saved, name, 'cluster.json'), 'utf8')).toMatch(`{"cka-lab":${i + 1},`);
  expect(migrationSteps()).toHaveLength(currentSaveFormat - 1);
});

it.each(readdirSync(saved))('%s loads completely', (name) => {
  const home = join(root, name);
  cpSync(join(saved, name), home, { recursive: true });
  const store = createDiskSessionStore(home, openLab(home, 'plain'));
  const session = new Session(store);
  expect(store.withCluster(found)).toEqual({ configMaps: [['inlab', undefined]], roles: true, kernels: true });
  if (name === 'format-1' || name === 'format-2')
    expect(() => session.opened()).toThrow(
      'The current lab, wl-gone-by-now, is not included in this version of cka-lab. Run `cka-lab stop`',
    );
  else expect(session.opened().lab.task).toContain('leaflet');
  expect(session.stop()).toEqual({ id: 'wl-gone-by-now' });
  expect(store.withCluster(found)).toEqual({ configMaps: [['kept', 'own work']], roles: true, kernels: true });
  expect(store.readProgress().labs['wl-gone-by-now']).toMatchObject({ attempts: 1, checks: 1 });
  expect(readFileSync(join(home, 'cluster.json'), 'utf8')).toMatch(`{"cka-lab":${currentSaveFormat},`);
});
