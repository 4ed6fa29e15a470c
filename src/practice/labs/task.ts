// The parts of a task that depend on where it is shown: its hosts and the paths of its files.
import type { CheckSpec } from './checks/kind.ts';
import type { Lab } from './lab.ts';

/**
 * The hosts that the user may need besides the base host. Labs without a `hosts` key name them as `ssh HOST` in the
 * task.
 */
export function taskHosts({ host, hosts = [], task }: Pick<Lab, 'host' | 'hosts' | 'task'>): string[] {
  const inTask = task.match(/(?<=`ssh )[\w.-]+(?=`)/g) ?? [];
  return [...new Set([...(host === undefined ? [] : [host]), ...hosts, ...inTask])];
}

/** The top-level names of the answer files and given files. */
function workingFiles({ checks, given }: Pick<Lab, 'checks' | 'given'>): Set<string> {
  const answers = checks.flatMap(({ path, host }: CheckSpec & { path?: string; host?: string }) =>
    path === undefined || host !== undefined ? [] : [path],
  );
  return new Set([...answers, ...given].map((path) => path.replace(/^\.\//, '').replace(/\/.*/s, '')));
}

/**
 * Labs write their files as `~/NAME`. In the user's own shell those files are in the lab's working directory, so they
 * are shown as `DIRECTORY/NAME`.
 */
export function withLocalPaths(text: string, lab: Pick<Lab, 'checks' | 'given'>, directory = '.'): string {
  const files = workingFiles(lab);
  return text.replace(/(?<![\w:./])[~.]\/([\w.-]*\w)/g, (whole, name: string) =>
    files.has(name) ? `${directory}/${name}` : whole,
  );
}
