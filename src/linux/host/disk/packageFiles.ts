// Daemon binaries, sockets and directories installed by packages. Commands that the user runs are provided by the shell
// instead.
import type { HostState } from '../state.ts';
import { directoryEntry, type BaseFileSource, executableFile, socketFile } from './tree.ts';

/** Makes a file exist only if one of the space-separated packages is installed. */
const ifInstalled = (names: string, source: BaseFileSource): BaseFileSource => {
  const installed = typeof source === 'function' ? source : () => source;
  return (host) => (names.split(' ').some((name) => host.packages?.[name]) ? installed(host) : undefined);
};

const ifUnitActive = (unit: string, source: BaseFileSource) => (host: HostState) =>
  host.units[unit]?.active === 'active' ? (typeof source === 'function' ? source(host) : source) : undefined;

const plugins = { bridge: 3_989_666, 'host-local': 3_002_530, loopback: 2_957_474, portmap: 3_555_490 };

export const packageFiles: Readonly<Record<string, BaseFileSource>> = {
  '/usr/bin/kubelet': ifInstalled('kubelet', executableFile('kubelet', 60_338_472)),
  '/usr/bin/containerd': ifInstalled('containerd containerd.io', executableFile('containerd', 44_113_480)),
  '/usr/bin/containerd-shim-runc-v2': ifInstalled(
    'containerd containerd.io',
    executableFile('containerd-shim-runc-v2', 8_052_920),
  ),
  '/usr/bin/cri-dockerd': ifInstalled('cri-dockerd', executableFile('cri-dockerd', 47_505_408)),
  '/usr/bin/dockerd': ifInstalled('docker-ce docker.io', executableFile('dockerd', 84_201_736)),
  '/usr/sbin/haproxy': ifInstalled('haproxy', executableFile('haproxy', 2_898_920)),
  '/usr/bin/runc': ifInstalled('containerd containerd.io', executableFile('runc', 12_476_040)),
  ...Object.fromEntries(
    Object.entries(plugins).map(([name, size]) => [
      `/opt/cni/bin/${name}`,
      ifInstalled('kubernetes-cni', executableFile(name, size)),
    ]),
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
