// Carries the user's changes to ~/.bashrc and ~/.vimrc on the base host from one cluster to the next.
import { isDefaultDotfile } from '#cluster/profiles/base.ts';
import type { ClusterState } from '#cluster/state.ts';
import { readFile, removeFile, writeFile } from '#linux/host/index.ts';

/** The text of each changed file by its path. null marks a deleted file. */
export type DotfileChanges = Record<string, string | null>;

const paths = ['/home/candidate/.bashrc', '/home/candidate/.vimrc'];

const read = ({ base }: ClusterState, path: string): string | null => readFile(base, path) ?? null;

/** An exam starts with the default files. A lab from `cka-lab play` must neither read the user's nor leave code in them. */
const listSharedPaths = ({ attempt, examTask, isUntrusted }: ClusterState): string[] =>
  attempt?.isExamTask || examTask || isUntrusted ? [] : paths;

export class Dotfiles {
  /** The last known text of the files in the current cluster that belong to the user. */
  private watched = new Map<string, string | null>();

  constructor(readonly changes: DotfileChanges = {}) {}

  watch(state: ClusterState, owned = listSharedPaths(state)): void {
    this.watched = new Map(owned.map((path) => [path, read(state, path)]));
  }

  save(state: ClusterState): void {
    for (const path of listSharedPaths(state)) {
      const text = read(state, path);
      if (!this.watched.has(path) || this.watched.get(path) === text) continue;
      this.changes[path] = text;
      this.watched.set(path, text);
    }
  }

  /** Call with a new cluster. A file that the setup of its task has changed belongs to that task. */
  restore(state: ClusterState): void {
    const owned = listSharedPaths(state).filter(
      (path) => state.isSandbox || isDefaultDotfile(read(state, path)) || read(state, path) === this.changes[path],
    );
    for (const path of owned) {
      const text = this.changes[path];
      if (text === null) removeFile(state.base, path);
      else if (text !== undefined) writeFile(state.base, path, text, { owner: 'candidate' });
    }
    this.watch(state, owned);
  }
}
