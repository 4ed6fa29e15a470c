// Daemon binaries, sockets and directories installed by packages. Commands that the user runs are provided by the shell
// instead.
import { textAfterLast } from '#lib/strings.ts';
import type { HostState } from '../state.ts';
import { type BaseFileSource, directoryEntry, executableFile, socketFile } from './tree.ts';

/** Makes a file exist only if one of the space-separated packages is installed. */
const ifInstalled = (names: string, source: BaseFileSource): BaseFileSource => {
  const installed = typeof source === 'function' ? source : () => source;
  return (host) => (names.split(' ').some((name) => host.packages?.[name]) ? installed(host) : undefined);
};

const ifUnitActive = (unit: string, source: BaseFileSource) => (host: HostState) => {
  if (host.units[unit]?.active !== 'active') return undefined;
  return typeof source === 'function' ? source(host) : source;
};

const containerd = {
  '/usr/bin/containerd': 44_113_480,
  '/usr/bin/containerd-shim-runc-v2': 8_052_920,
  '/usr/bin/runc': 12_476_040,
};
const docker = { '/usr/bin/dockerd': 84_201_736 };
const otherCniPlugins = 'bandwidth dhcp dummy firewall host-device ipvlan macvlan ptp sbr static tap tuning vlan vrf';

/** The size of each program, by package and path. */
export const programFilesByPackage: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  containerd,
  'containerd.io': containerd,
  'cri-dockerd': { '/usr/bin/cri-dockerd': 47_505_408 },
  'docker-ce': docker,
  'docker.io': docker,
  haproxy: { '/usr/sbin/haproxy': 2_898_920 },
  kubelet: { '/usr/bin/kubelet': 60_338_472 },
  'kubernetes-cni': {
    ...Object.fromEntries(otherCniPlugins.split(' ').map((name) => [`/opt/cni/bin/${name}`, 3_600_000])),
    '/opt/cni/bin/bridge': 3_989_666,
    '/opt/cni/bin/host-local': 3_002_530,
    '/opt/cni/bin/loopback': 2_957_474,
    '/opt/cni/bin/portmap': 3_555_490,
  },
};

const ownersOf = (path: string): string =>
  Object.entries(programFilesByPackage)
    .flatMap(([name, files]) => (path in files ? [name] : []))
    .join(' ');

export const packageFiles: Readonly<Record<string, BaseFileSource>> = {
  ...Object.fromEntries(
    Object.values(programFilesByPackage)
      .flatMap((files) => Object.entries(files))
      .map(([path, size]) => [path, ifInstalled(ownersOf(path), executableFile(textAfterLast(path, '/'), size))]),
  ),
  '/run/cri-dockerd.sock': ifInstalled('cri-dockerd', ifUnitActive('cri-docker', socketFile())),
  '/run/containerd/containerd.sock': ifInstalled('containerd containerd.io', ifUnitActive('containerd', socketFile())),
  '/run/containerd/containerd.sock.ttrpc': ifInstalled('containerd', ifUnitActive('containerd', socketFile())),
  '/var/lib/containerd': ifInstalled('containerd', directoryEntry(0o700)),
  '/var/lib/kubelet/device-plugins/kubelet.sock': ifInstalled('kubelet', ifUnitActive('kubelet', socketFile(0o755))),
  '/var/lib/kubelet/pod-resources/kubelet.sock': ifInstalled('kubelet', ifUnitActive('kubelet', socketFile(0o755))),
  '/var/log/containers': ifInstalled('kubelet', directoryEntry()),
  '/var/log/pods': ifInstalled('kubelet', directoryEntry(0o750)),
};
