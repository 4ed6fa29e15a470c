// Notifies a kubelet of file changes on its host as soon as they are written, before any simulated time passes.

import type { Cluster } from '#cluster/index.ts';
import { deepEqual } from '#lib/json.ts';
import type { HostState } from '#linux/host/index.ts';
import type { DriverProgram } from '#linux/shell/index.ts';

type Files = HostState['files'];

/** Whether the path is in a user directory, which no node component reads. */
const isUserPath = (path: string): boolean => /^\/(home|root|tmp)\//.test(path);

/**
 * Whether disk usage or any file that node components may read has changed. Writing a file replaces its object, so
 * identity is checked first.
 */
function hasRelevantChange(before: Files, now: Files): boolean {
  return [...Object.keys(before), ...Object.keys(now)].some((path) => {
    const was = before[path];
    const is = now[path];
    if (was === is) return false;
    return (!isUserPath(path) || was?.diskUsage !== is?.diskUsage) && !deepEqual(was, is);
  });
}

class HostFileWatcher {
  private before: Map<string, Files>;

  constructor(private readonly cluster: () => Cluster) {
    this.before = this.files();
  }

  private files(): Map<string, Files> {
    return new Map(this.cluster().state.hosts.map(({ name, files }) => [name, { ...files }]));
  }

  /** In an exam, ssh can switch to a cluster with other hosts. Their files are not changes. */
  addNewHosts(): void {
    for (const host of this.cluster().state.hosts)
      if (!this.before.has(host.name)) this.before.set(host.name, { ...host.files });
  }

  /**
   * Notifies the hosts whose files changed. Fetches the cluster again, since another writer may have replaced the
   * object.
   */
  notify(): void {
    const cluster = this.cluster();
    const changed = cluster.state.hosts.filter(({ name, files }) =>
      hasRelevantChange(this.before.get(name) ?? {}, files),
    );
    if (changed.length === 0) return;
    for (const { name } of changed) cluster.touch(name);
    this.before = this.files();
  }
}

/** Returns a function that notifies the kubelets of the files that have changed since this call. */
export function watchHostFiles(cluster: () => Cluster): () => void {
  const watcher = new HostFileWatcher(cluster);
  return () => watcher.notify();
}

/** Runs synchronous work, then notifies the kubelets of the files it changed. */
export function withFileWatch<Result>(cluster: () => Cluster, action: () => Result): Result {
  const watcher = new HostFileWatcher(cluster);
  const result = action();
  watcher.notify();
  return result;
}

/** Runs a program, notifying the kubelets of changed files each time it yields and when it ends. */
export function* runWithFileWatch<Result>(
  cluster: () => Cluster,
  program: DriverProgram<Result>,
): DriverProgram<Result> {
  const watcher = new HostFileWatcher(cluster);
  try {
    let step = program.next();
    while (!step.done) {
      watcher.notify();
      let answer: Parameters<typeof program.next>[0];
      try {
        answer = yield step.value;
      } catch (error) {
        step = program.throw(error);
        continue;
      }
      watcher.addNewHosts();
      step = program.next(answer);
    }
    return step.value;
  } finally {
    program.return(undefined as Result);
    watcher.notify();
  }
}
