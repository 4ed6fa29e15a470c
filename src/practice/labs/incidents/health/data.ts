// The health check for the application's data.
import { exists, pathsBelow } from '#linux/host/index.ts';
import type { Finding } from '../../checks/kind.ts';
import { findLabHost, type LabCluster, resolveLabHostname } from '../../labCluster.ts';
import { matchesOutput } from './observe.ts';
import type { HealthTarget } from './target.ts';

export type StoredFile = [host: string, path: string];

/** The directories of the PersistentVolumes, and their contents. */
export const listStoredFiles = ({ client, hosts }: LabCluster): StoredFile[] =>
  client.list('persistentvolumes').flatMap(({ spec }) => {
    const root = spec?.hostPath?.path ?? spec?.local?.path;
    return hosts.flatMap((host) =>
      root && exists(host, root) ? [root, ...pathsBelow(host, root)].map((path): StoredFile => [host.name, path]) : [],
    );
  });

/** An outage does not lose data, so the volumes are inspected if no command can run in the application's Pod. */
export function checkData(world: LabCluster, { data }: HealthTarget, stored: readonly StoredFile[] = []): Finding[] {
  const run = (command: string) => world.shell(resolveLabHostname(world, 'base'), command);
  if (matchesOutput(data, run(data.run))) return [];
  const expected = 'the data that the application stored before the incident';
  if (run(data.run.replace(/ -- .*/s, ' -- true')).status === 0)
    return [{ expected, found: 'the application no longer has it' }];
  if (stored.length === 0) return [{ expected, found: 'it cannot be read while the application is down' }];
  const isKept = stored.every(([name, path]) => {
    const host = findLabHost(world, name);
    return host && exists(host, path);
  });
  return isKept ? [] : [{ expected, found: 'it was deleted from its volume' }];
}
