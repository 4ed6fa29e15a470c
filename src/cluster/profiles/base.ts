// Builds the user's workstation, which is outside the cluster and has a home directory, a kubeconfig and the exam's `k`
// alias. Also builds the bastion host where an exam starts, which has no cluster files.

import { type Instant, seededUuid } from '#lib/sim/index.ts';
import { type HostState, initialUnitFiles, readFile, runBootSequence, writeFile } from '#linux/host/index.ts';

const kubeconfigPath = '/etc/kubernetes/admin.conf';

const bashrc = `# ~/.bashrc: executed by bash(1) for shells that are not login shells.
alias ll='ls -alF'
`;

const bashrcWithAlias = `${bashrc}alias k=kubectl\n`;

const vimrc = 'set ts=2 sw=2 expandtab\n';

export const isDefaultDotfile = (text: string | null): boolean => [bashrc, bashrcWithAlias, vimrc].includes(text ?? '');

const directory = (owner: string, mode = 0o755) => ({ text: '', mode, owner, directory: true as const });
const file = (text: string, owner: string, mode = 0o644) => ({ text, mode, owner });

/** Builds home directories with shell startup files, plus a kubeconfig on hosts that have kubectl. */
function buildHomeDirectories(kubeconfig?: string): HostState['files'] {
  const of = (home: string, owner: string): HostState['files'] => ({
    [home]: directory(owner, owner === 'root' ? 0o700 : 0o755),
    [`${home}/.bashrc`]: file(kubeconfig === undefined ? bashrc : bashrcWithAlias, owner),
    [`${home}/.vimrc`]: file(vimrc, owner),
    ...(kubeconfig
      ? { [`${home}/.kube`]: directory(owner), [`${home}/.kube/config`]: file(kubeconfig, owner, 0o600) }
      : {}),
  });
  return { ...of('/root', 'root'), ...of('/home/candidate', 'candidate') };
}

/** Exam tasks rely on world-writable directories. */
const commonDirectories = (): HostState['files'] => ({
  '/opt': directory('candidate', 0o777),
  '/tmp': directory('root', 0o1777),
  '/mnt': directory('root'),
  '/srv': directory('root'),
});

const formatHostsLines = (hosts: readonly HostState[]): string =>
  hosts.map(({ name, facts }) => `${facts.address} ${name}\n`).join('');
const buildHostsFile = (hosts: readonly HostState[]): HostState['files'] => ({
  '/etc/hosts': file(`127.0.0.1 localhost\n${formatHostsLines(hosts)}`, 'root'),
});

const kubeconfigOn = (hosts: readonly HostState[]): string =>
  hosts.map(({ files }) => files[kubeconfigPath]?.text).find((text) => text !== undefined) ?? '';

/** Creates a host like the cluster's hosts but outside the cluster. `key` makes its IDs unique. */
function createExternalHost(
  hosts: readonly HostState[],
  now: Instant,
  key: string,
  address: string,
  files: HostState['files'],
): HostState {
  const [first] = hosts;
  if (!first) throw new Error('a cluster without machines');
  const host: HostState = {
    ...structuredClone({ ...first, files: {}, pods: {}, processes: {}, images: [], packages: {}, journal: [] }),
    name: 'base',
    facts: {
      ...first.facts,
      address,
      machineID: seededUuid('machine', key).replaceAll('-', ''),
      systemUUID: seededUuid('system', key),
      bootID: seededUuid('boot', key),
    },
    files: { ...commonDirectories(), ...initialUnitFiles(false), '/etc/hostname': file('base\n', 'root'), ...files },
    units: {},
  };
  runBootSequence(host, Math.min(first.bootedAt, now));
  return host;
}

export const createBaseHost = (hosts: readonly HostState[], now: Instant): HostState =>
  createExternalHost(hosts, now, 'base', '172.30.1.1', {
    ...buildHostsFile(hosts),
    ...buildHomeDirectories(kubeconfigOn(hosts)),
  });

/** Renames the workstation to the hostname that an exam task uses. */
export function renameBaseHost(base: HostState, name: string): void {
  base.name = name;
  writeFile(base, '/etc/hostname', `${name}\n`);
  writeFile(base, '/etc/hosts', `${readFile(base, '/etc/hosts') ?? ''}${formatHostsLines([base])}`);
}

export const createBastionHost = (hosts: readonly HostState[], now: Instant, address: string): HostState =>
  createExternalHost(hosts, now, 'bastion', address, { ...buildHostsFile([]), ...buildHomeDirectories() });

const taskHostKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ7kq2mXw0tV5hRz8uYbL3cD1sNfE6gPoA9iTvB4xHeK exam\n';

/** Configures kubectl on the host of an exam task, and lets its users ssh to the other hosts of the cluster. */
export function equipTaskHost(name: string, hosts: readonly HostState[]): void {
  const kubeconfig = kubeconfigOn(hosts);
  for (const host of hosts) {
    const isTaskHost = host.name === name;
    const added = isTaskHost ? buildHomeDirectories(kubeconfig) : {};
    for (const [home, owner] of Object.entries({ '/root': 'root', '/home/candidate': 'candidate' })) {
      added[`${home}/.ssh`] = directory(owner, 0o700);
      if (isTaskHost) added[`${home}/.ssh/id_ed25519.pub`] = file(taskHostKey, owner);
      else {
        const path = `${home}/.ssh/authorized_keys`;
        host.files[path] = file(`${host.files[path]?.text ?? ''}${taskHostKey}`, owner, 0o600);
      }
    }
    for (const [path, entry] of Object.entries(added)) host.files[path] ??= entry;
  }
}

/** The IP prefix shared by the hosts of all clusters. */
const clusterIpPrefix = '172.30.';

/**
 * Points the bastion at another cluster: replaces the previous cluster's entries in /etc/hosts with those of
 * `machines`.
 */
export function pointBastionAt(bastion: HostState, machines: readonly HostState[]): void {
  const kept = (readFile(bastion, '/etc/hosts') ?? '')
    .split(/(?<=\n)/)
    .filter((line) => !line.startsWith(clusterIpPrefix));
  writeFile(bastion, '/etc/hosts', `${kept.join('')}${formatHostsLines(machines)}`);
}

/** Adds the home directories and other files that the user needs on each node. Existing files are kept. */
export function addUserFiles(hosts: readonly HostState[]): void {
  const all = buildHostsFile(hosts);
  for (const host of hosts) {
    const kubeconfig = host.files[kubeconfigPath]?.text ?? '';
    for (const [path, generated] of Object.entries({
      ...commonDirectories(),
      ...all,
      '/etc/kubernetes/manifests': directory('root'),
      '/etc/hostname': file(`${host.name}\n`, 'root'),
      ...buildHomeDirectories(kubeconfig),
    }))
      host.files[path] ??= generated;
  }
}
