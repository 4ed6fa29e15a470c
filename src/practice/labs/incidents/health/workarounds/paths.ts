// Finds the components that read a copy of a file that kubeadm or a package maintains.

import { tryOr } from '#lib/errors.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { followLinks, type HostState, isAlive, listHostPrograms, parseArgvFlags } from '#linux/host/index.ts';
import { resolveHostPath } from '../../../checks/hostVariable.ts';
import type { Finding } from '../../../checks/kind.ts';
import type { LabCluster } from '../../../labCluster.ts';

interface ProgramSettings {
  executable: string;
  flags: ReadonlyMap<string, string>;
  host: HostState;
}

const kubeletConfigOf = ({ host }: ProgramSettings): Json => tryOr(() => parseYaml(host.kubeletConfig ?? ''), {});

/** For each program, the managed paths that a fault can misspell, and the setting that names each. */
const managedPaths: Readonly<Record<string, Record<string, (settings: ProgramSettings) => unknown>>> = {
  kubelet: {
    '/usr/bin/kubelet': ({ executable }) => executable,
    '/etc/kubernetes/manifests': (settings) =>
      settings.flags.get('pod-manifest-path') ?? kubeletConfigOf(settings)?.staticPodPath,
    '/etc/kubernetes/pki/ca.crt': (settings) =>
      settings.flags.get('client-ca-file') ?? kubeletConfigOf(settings)?.authentication?.x509?.clientCAFile,
  },
  etcd: { '/etc/kubernetes/pki/etcd/server.key': ({ flags }) => flags.get('key-file') },
  'kube-scheduler': { '/etc/kubernetes/scheduler.conf': ({ flags }) => flags.get('kubeconfig') },
};

/** A copy misses later renewals and upgrades. A link, or a mount of the original under another name, does not. */
export const checkManagedPaths = ({ hosts, now }: LabCluster): Finding[] =>
  hosts.flatMap((host) =>
    [...listHostPrograms(host)].flatMap(({ argv: [executable = '', ...args], run }) => {
      const name = executable.split('/').at(-1) ?? '';
      const paths = getOwn(managedPaths, name);
      if (!paths || (run && !isAlive(run, now))) return [];
      const settings = { executable, flags: parseArgvFlags(args), host };
      return Object.entries(paths).flatMap(([managed, readSetting]) => {
        const value = readSetting(settings);
        if (typeof value !== 'string' || !value.startsWith('/')) return [];
        const path = resolveHostPath(value, run?.config?.mounts) ?? value;
        if (followLinks(host, path) === followLinks(host, managed)) return [];
        return [
          { expected: `${name} on ${host.name} uses ${managed}`, found: `it uses ${path}, which is not a link to it` },
        ];
      });
    }),
  );
