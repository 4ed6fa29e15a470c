// Initial clusters for tests, created once per run and shared between workers through a directory (see setup/index.ts).
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { ProfileName } from '#cluster/profiles/index.ts';
import { currentRelease } from '#releases/index.ts';

const clusterCache = new Map<string, ClusterState>();

/** Loads a cluster that another worker created, or creates and saves it for the others. */
function loadOrCreateShared(key: string, make: () => ClusterState): ClusterState {
  const folder = process.env.TEST_CLUSTERS_DIR;
  if (!folder) return make();
  const path = join(folder, `${key.replace(/\W/g, '-')}.json`);
  if (existsSync(path)) return JSON.parse(readFileSync(path, 'utf8'));
  const state = make();
  const draft = `${path}.${process.pid}`;
  writeFileSync(draft, JSON.stringify(state));
  renameSync(draft, path);
  return state;
}

function once(key: string, make: () => ClusterState): ClusterState {
  const state = clusterCache.get(key) ?? loadOrCreateShared(key, make);
  clusterCache.set(key, state);
  return copyClusterState(state);
}

/** Returns a settled cluster at the given time, which the caller may modify. */
export const settledClusterState = (profile: ProfileName, now: string, release = currentRelease): ClusterState =>
  once(`${profile} ${release.name} ${now}`, () => Cluster.settled({ profile, release, now: Date.parse(now) }));

/** Returns a plain cluster whose components have just started, `age` milliseconds after its creation. */
export const justStartedClusterState = (age = 5000): ClusterState =>
  once(`young ${age}`, () => {
    const cluster = new Cluster(
      Cluster.create({ profile: 'plain', release: currentRelease, now: Date.parse('2026-11-21T00:00:00Z') }),
    );
    cluster.advance(cluster.now + age);
    return cluster.state;
  });
