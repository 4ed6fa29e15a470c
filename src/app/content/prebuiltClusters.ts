// The clusters that the build creates for each profile and release, so that a new cluster is ready at once.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { ClusterOptions, ClusterState } from '#cluster/index.ts';
import { timeShiftSavedCluster } from '#cluster/timeShift.ts';
import type { Release } from '#releases/index.ts';
import { packCluster, unpackCluster } from '../store/pack.ts';

/** The directory is next to the built scripts. */
const fileOf = (name: string): URL => new URL(`./profiles/${name}.json.gz`, import.meta.url);

export const formatProfileKey = (profile: ClusterOptions['profile'], { name }: Release): string => `${profile}-${name}`;

export function writePrebuiltCluster(key: string, state: ClusterState): void {
  writeFileSync(fileOf(key), gzipSync(packCluster(state).join('\n')));
}

/**
 * Loads a cluster with its timestamps shifted. `chooseNow` maps the time of the build to the new time. Returns
 * undefined if the cluster was not built, as when running from source.
 */
export function loadPrebuiltCluster(key: string, chooseNow: (builtAt: number) => number): ClusterState | undefined {
  const file = fileOf(key);
  if (!existsSync(file)) return undefined;
  const lines = gunzipSync(readFileSync(file)).toString().split('\n');
  const built = unpackCluster(lines);
  return unpackCluster(timeShiftSavedCluster(lines, built, chooseNow(built.sim.now)));
}
