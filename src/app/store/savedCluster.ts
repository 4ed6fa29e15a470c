// Decodes a saved cluster and upgrades it if needed. Most files were written by this build, in which case the
// migrations are not even loaded.
import type { ClusterState } from '#cluster/index.ts';
import { isCurrentBuild } from './format.ts';
import { upgradeCluster } from './migrations.ts';
import { unpackCluster } from './pack.ts';
import type { SaveFileContent } from './saveFile.ts';

export function decodeSavedCluster({ lines, by }: SaveFileContent, home: string): ClusterState {
  const state = unpackCluster(lines);
  return isCurrentBuild(by) ? state : upgradeCluster(state, by, home);
}
