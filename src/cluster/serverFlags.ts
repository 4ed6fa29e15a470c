// Reads the API server's startup configuration: its flags and the files on its host that they reference.
import type { ApiServerFlags } from '#kubernetes/apiserver/flags.ts';
import { findProgramByArgv, type HostState, initialReleaseOf, writeFile } from '#linux/host/index.ts';
import { type Release, releaseOf } from '#releases/index.ts';
import { findRunningInstance, getProgramCommandLine, type RunningProgram, toHostPath } from './profiles/programs.ts';

/** Cached per process, because every request reads the flags and they do not change while it runs. */
const flagsCache = new WeakMap<readonly string[], ApiServerFlags>();

/** Returns the API server's flags. A server that has no container, or is not running, has kubeadm's settings. */
export function readApiServerFlags(hosts: readonly HostState[]): ApiServerFlags {
  const running = findRunningInstance('kube-apiserver', hosts);
  if (!running) return defaultFlags(initialReleaseOf(hosts[0]));
  const known = flagsCache.get(running.arguments);
  if (known) return known;
  const flags = flagsFrom(running, initialReleaseOf(running.host));
  flagsCache.set(running.arguments, flags);
  return flags;
}

const defaults = new Map<Release, ApiServerFlags>();

function defaultFlags(release: Release): ApiServerFlags {
  return defaults.getOrInsertComputed(release, () => flagsFrom(undefined, release));
}

const imageOf = ({ host, arguments: argv }: RunningProgram): string | undefined =>
  findProgramByArgv(host, argv)?.run?.image;

const releaseCache = new WeakMap<readonly string[], Release>();

/** Returns the release of a control plane program, which its image tag determines. */
export function programReleaseOf(running: RunningProgram): Release {
  return releaseCache.getOrInsertComputed(running.arguments, () =>
    releaseOf(imageOf(running)?.replace(/^.*:/, ''), initialReleaseOf(running.host)),
  );
}

/** Parses `FIRST-LAST`, `FIRST+OFFSET` or a single port. */
function parsePortRange(text: string): ApiServerFlags['nodePorts'] {
  const [first = 0, second = first] = text.split(/[-+]/).map(Number);
  return { first, last: text.includes('+') ? first + second : second };
}

const upstreamDefaults = { authorization: 'AlwaysAllow', admission: '', serviceCIDR: '10.0.0.0/24' };
const kubeadmDefaults = { authorization: 'Node,RBAC', admission: 'NodeRestriction', serviceCIDR: '10.96.0.0/12' };

/** `fallback` is the release of a server that runs without an image, or whose tag is not a version. */
function flagsFrom(running: RunningProgram | undefined, fallback: Release): ApiServerFlags {
  const tag = (running && imageOf(running)?.replace(/^.*:/, '')) ?? '';
  const version = /^v1\.\d+\./.test(tag) ? tag : fallback.build.gitVersion;
  const host = running?.host;
  const flags = getProgramCommandLine<'kube-apiserver'>(running);
  const run = running && findProgramByArgv(running.host, running.arguments)?.run;
  const defaults = run ? upstreamDefaults : kubeadmDefaults;
  const policy = flags.file('audit-policy-file');
  const logPath = flags.text('audit-log-path');

  // A log outside the container's mounts never reaches the host.
  const path = logPath && run?.config ? toHostPath(run, logPath) : logPath;
  const authorizationModes = flags.list('authorization-mode', defaults.authorization);
  const encryption = flags.file('encryption-provider-config');
  const reloadsEncryption = flags.isOn('encryption-provider-config-automatic-reload', false);
  return {
    version,
    release: releaseOf(version),
    authorizationModes,
    admission: {
      enabled: flags.list('enable-admission-plugins', defaults.admission),
      disabled: flags.list('disable-admission-plugins'),
    },
    tolerationSeconds: {
      notReady: flags.number('default-not-ready-toleration-seconds', 300),
      unreachable: flags.number('default-unreachable-toleration-seconds', 300),
    },
    serviceCIDR: flags.text('service-cluster-ip-range') ?? defaults.serviceCIDR,
    nodePorts: parsePortRange(flags.text('service-node-port-range') ?? '30000-32767'),
    // Upstream refuses to combine anonymous authentication with AlwaysAllow.
    anonymousAuth: flags.isOn('anonymous-auth', true) && !authorizationModes.includes('AlwaysAllow'),
    tokens: flags.file('token-auth-file'),
    bootstrapTokens: flags.isOn('enable-bootstrap-token-auth', false),
    runtimeConfig: flags.toggles('runtime-config'),
    featureGates: flags.toggles('feature-gates'),
    eventTTL: flags.duration('event-ttl', 3600_000) / 1000,
    get encryption() {
      return reloadsEncryption ? flags.file('encryption-provider-config') : encryption;
    },
    audit:
      host && policy !== undefined && path
        ? { policy, append: (lines) => writeFile(host, path, (host.files[path]?.text ?? '') + lines, { mode: 0o600 }) }
        : undefined,
  };
}
