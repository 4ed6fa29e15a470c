// Records when the files in home directories were written, by the computer's clock. The grader compares them with the
// files on the computer, and cannot convert the cluster's time, because `clock advance` changes the offset.
import type { HostFile } from '#linux/host/index.ts';
import { allMachines, type ClusterState } from './state.ts';

const homePattern = /^\/(home\/candidate|root)\//;

/** Returns undefined if this version has not been saved yet. Writing or moving a file keeps its old stamp. */
export const readSaveTime = (path: string, { at, saved }: HostFile): number | undefined =>
  saved?.path === path && saved.at === at ? saved.wall : undefined;

/** Stamps each version that a program has written since the last call. Returns whether there was one. */
export function stampHomeFiles(state: ClusterState, wall: number): boolean {
  let hasStamped = false;
  for (const { files } of allMachines(state))
    for (const path in files) {
      const file = files[path];
      if (file?.at === undefined || file.directory || !homePattern.test(path)) continue;
      if (readSaveTime(path, file) !== undefined) continue;

      files[path] = { ...file, saved: { path, at: file.at, wall } };
      hasStamped = true;
    }
  return hasStamped;
}
