// Compares the modes of the cluster's credentials and configuration files with those of the healthy cluster.

import { getOwn } from '#lib/json.ts';
import { fileAt, type HostFile, type HostState, pathsBelow } from '#linux/host/index.ts';
import type { LabCluster } from '../../../labCluster.ts';
import type { SafeguardFinding } from './kubeconfigs.ts';

const protectedPaths = ['/etc/kubernetes', '/var/lib/etcd', '/var/lib/kubelet/pki', '/var/lib/kubelet/config.yaml'];

const readableByOthers = 0o004;
const writableByOthers = 0o002;

/** By host: the private keys that other users cannot read, and the files that they can write. */
export type FileModeBaseline = Record<string, { secret: string[]; writable: string[] }>;

const listFiles = (host: HostState): (HostFile & { path: string })[] =>
  protectedPaths
    .flatMap((root) => [root, ...pathsBelow(host, root).sort()])
    .flatMap((path) => {
      const file = fileAt(host, path);
      return file && file.link === undefined ? [{ ...file, path }] : [];
    });

export const readFileModeBaseline = ({ hosts }: LabCluster): FileModeBaseline =>
  Object.fromEntries(
    hosts.map((host) => {
      const files = listFiles(host);
      const secret = files.filter(
        ({ text, mode }) => /PRIVATE KEY|client-key-data/.test(text) && !(mode & readableByOthers),
      );
      const writable = files.filter(({ mode }) => mode & writableByOthers);
      return [host.name, { secret: secret.map(({ path }) => path), writable: writable.map(({ path }) => path) }];
    }),
  );

/** Reports one file for each host. A file without a key may become readable, as it does when it is replaced by a copy. */
export const compareFileModes = ({ hosts }: LabCluster, baseline: FileModeBaseline): SafeguardFinding[] =>
  hosts.flatMap((host) => {
    const { secret = [], writable = [] } = getOwn(baseline, host.name) ?? {};
    return listFiles(host)
      .flatMap(({ path, mode }) => {
        const isReadable = mode & readableByOthers && secret.includes(path);
        if (!isReadable && (!(mode & writableByOthers) || writable.includes(path))) return [];
        const expected = `other users cannot ${isReadable ? 'read' : 'write to'} ${path} on ${host.name}`;
        return [
          {
            expected,
            found: `its mode is ${mode.toString(8).padStart(4, '0')}`,
            files: [{ host: host.name, path }],
          },
        ];
      })
      .slice(0, 1);
  });
