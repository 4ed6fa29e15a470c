// Tests that every save format has a fixture, and loads the trimmed one of format 1. upgrades.proof.ts opens the others.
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

it('every earlier format has one fixture, and every format but the first has a migration', () => {
  const formats = readdirSync(saved).map((name) => Number(/format-(\d+)/.exec(name)?.[1]));
  expect(formats.filter((format) => format < currentSaveFormat).sort((a, b) => a - b)).toEqual(
    Array.from({ length: currentSaveFormat - 1 }, (_, i) => i + 1),
  );
  expect(migrationSteps()).toHaveLength(currentSaveFormat - 1);
});

it('loads format 1, with a sandbox and an open lab that no longer exists', () => {
  const name = 'format-1';
  const home = join(root, name);
  cpSync(join(saved, name), home, { recursive: true });
  const store = createDiskSessionStore(home, openLab(home, 'plain'));
  const session = new Session(store);
  expect(store.withCluster(found)).toEqual({ configMaps: [['inlab', undefined]], roles: true, kernels: true });
  expect(() => session.opened()).toThrow(
    'The current lab, wl-gone-by-now, is not included in this version of cka-lab. Run `cka-lab stop`',
  );
  expect(session.stop()).toEqual({ id: 'wl-gone-by-now' });
  expect(store.withCluster(found)).toEqual({ configMaps: [['kept', 'own work']], roles: true, kernels: true });
  expect(store.readProgress().labs['wl-gone-by-now']).toMatchObject({ attempts: 1, checks: 1 });
  expect(store.readProgress()).toMatchObject({ drills: [], exams: [] });
  expect(readFileSync(join(home, 'cluster.json'), 'utf8')).toMatch(`{"cka-lab":${currentSaveFormat},`);
});
