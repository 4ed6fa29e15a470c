// containerd's CRI status: readiness conditions, configuration and loaded CNI plugins.
import { toCanonicalJson } from '#lib/formats/canonicalJson.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type HostState, readFile } from '#linux/host/index.ts';
import { cniConfigDirectory, getActiveCniConfigPath } from './cni.ts';
import { getContainerdConfig } from './configuration.ts';
import containerd from './containerd.json' with { type: 'json' };
import type { RuntimeCondition, RuntimeService } from './cri.ts';

type Plugin = Record<string, unknown> & { type?: string };

const networkOf = ({ type, ipam, capabilities }: Plugin): object => ({
  ...(capabilities ? { capabilities } : {}),
  ipam: ipam ? { type: (ipam as Plugin).type } : {},
  type,
});

function networks(host: HostState, path: string | undefined): object[] {
  const { loopback } = containerd;
  const source = path && readFile(host, path);
  if (!source) return [loopback];
  let list: { cniVersion?: string; name?: string; plugins?: Plugin[] };
  try {
    list = JSON.parse(source);
  } catch {
    return [loopback];
  }
  const plugins = (list.plugins ?? [list as Plugin]).map((plugin) => ({
    Network: networkOf(plugin),
    Source: toCanonicalJson(plugin),
  }));
  return [
    loopback,
    {
      Config: { CNIVersion: list.cniVersion ?? '', Name: list.name ?? '', Plugins: plugins, Source: source },
      IFName: 'eth0',
    },
  ];
}

/** Returns containerd's configuration with the SystemdCgroup value that it loaded. */
function withCgroups(SystemdCgroup: boolean): object {
  const { runtimes, ...rest } = containerd.config.containerd;
  const runc = { ...runtimes.runc, options: { ...runtimes.runc.options, SystemdCgroup } };
  return { ...containerd.config, containerd: { ...rest, runtimes: { runc } } };
}

const condition = (type: string, failure?: Pick<RuntimeCondition, 'reason' | 'message'>): RuntimeCondition => ({
  type,
  status: !failure,
  reason: '',
  message: '',
  ...failure,
});

export function getRuntimeStatus(host: HostState, now: Instant): ReturnType<RuntimeService['status']> {
  const path = getActiveCniConfigPath(host, now);
  const loaded = path
    ? 'OK'
    : `cni config load failed: no network config found in ${cniConfigDirectory}: cni plugin not initialized: failed to load cni config`;
  return {
    status: {
      conditions: [
        condition('RuntimeReady'),
        condition(
          'NetworkReady',
          path
            ? undefined
            : { reason: 'NetworkPluginNotReady', message: 'Network plugin returns error: cni plugin not initialized' },
        ),
        condition('ContainerdHasNoDeprecationWarnings'),
      ],
    },
    info: {
      cniconfig: {
        Networks: networks(host, path),
        PluginConfDir: cniConfigDirectory,
        PluginDirs: ['/opt/cni/bin'],
        PluginMaxConfNum: 1,
        Prefix: 'eth',
      },
      config: withCgroups(getContainerdConfig(host).systemdCgroup),
      golang: containerd.golang,
      lastCNILoadStatus: loaded,
      'lastCNILoadStatus.default': loaded,
    },
    runtimeHandlers: containerd.runtimeHandlers,
    features: containerd.features,
  };
}
