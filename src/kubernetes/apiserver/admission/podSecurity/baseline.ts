// Checks for the baseline Pod Security Standard, which prevents known privilege escalations.
import { getOwn } from '#lib/json.ts';
import type {
  LifecycleHandler,
  PodSecurityContext,
  Probe,
  SELinuxOptions,
  SecurityContext,
} from '../../../apis/types.ts';
import {
  type AnyContainer,
  containerNamesWhere,
  containersOf,
  formatContainerNames,
  formatOffenders,
  joinQuoted,
  type PodLike,
  type PodSecurityCheck,
  type PodSecurityViolation,
  plural,
  sortedSet,
  usesUserNamespace,
} from './checks.ts';

const capabilities = new Set([
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
]);
const appArmorAnnotation = 'container.apparmor.security.beta.kubernetes.io/';

/** Only RuntimeDefault and Localhost profiles are allowed; any other type, including Unconfined, is a violation. */
const isAllowedProfileType = (type: string): boolean => type === 'RuntimeDefault' || type === 'Localhost';

function appArmorProfile(pod: PodLike): PodSecurityViolation | undefined {
  const own = pod.spec.securityContext?.appArmorProfile?.type;
  const isBad = (type: string | undefined): boolean => type !== undefined && !isAllowedProfileType(type);
  const names = containerNamesWhere(pod, (c) => isBad(c.securityContext?.appArmorProfile?.type));
  const types = [own, ...containersOf(pod).map((c) => c.securityContext?.appArmorProfile?.type)]
    .filter((type) => type !== undefined)
    .filter(isBad);
  const annotations = Object.entries(pod.metadata?.annotations ?? {})
    .filter(
      ([key, value]) =>
        key.startsWith(appArmorAnnotation) &&
        value !== '' &&
        value !== 'runtime/default' &&
        !value.startsWith('localhost/'),
    )
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
    .sort();
  const values = [...sortedSet(types), ...annotations];
  if (values.length === 0) return undefined;

  const offenders = [
    formatOffenders(isBad(own), names),
    annotations.length > 0 ? plural('annotation', 'annotations', annotations.length) : '',
  ]
    .filter(Boolean)
    .join(' and ');
  return {
    reason: plural('forbidden AppArmor profile', 'forbidden AppArmor profiles', values.length),
    detail: `${offenders} must not set AppArmor profile type to ${joinQuoted(values)}`,
  };
}

function addedCapabilities(pod: PodLike): PodSecurityViolation | undefined {
  const bad = (c: AnyContainer): string[] =>
    (c.securityContext?.capabilities?.add ?? []).filter((name) => !capabilities.has(name));
  const names = containerNamesWhere(pod, (c) => bad(c).length > 0);
  if (names.length === 0) return undefined;
  return {
    reason: 'non-default capabilities',
    detail: `${formatContainerNames(names)} must not include ${joinQuoted(sortedSet(containersOf(pod).flatMap(bad)))} in securityContext.capabilities.add`,
  };
}

function hostNamespaces({ spec }: PodLike): PodSecurityViolation | undefined {
  const set = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((field) => spec[field]);
  return set.length === 0
    ? undefined
    : { reason: 'host namespaces', detail: set.map((field) => `${field}=true`).join(', ') };
}

function hostPathVolumes({ spec }: PodLike): PodSecurityViolation | undefined {
  const names: string[] = (spec.volumes ?? []).filter((v) => v.hostPath).map((v) => v.name);
  return names.length === 0
    ? undefined
    : { reason: 'hostPath volumes', detail: `${plural('volume', 'volumes', names.length)} ${joinQuoted(names)}` };
}

function hostPorts(pod: PodLike): PodSecurityViolation | undefined {
  const ports = (c: AnyContainer): string[] => (c.ports ?? []).filter((p) => p.hostPort).map((p) => String(p.hostPort));
  const names = containerNamesWhere(pod, (c) => ports(c).length > 0);
  if (names.length === 0) return undefined;
  const all = sortedSet(containersOf(pod).flatMap(ports));
  return {
    reason: 'hostPort',
    detail: `${formatContainerNames(names)} ${plural('uses', 'use', names.length)} ${plural('hostPort', 'hostPorts', all.length)} ${all.join(', ')}`,
  };
}

function probeHosts(pod: PodLike): PodSecurityViolation | undefined {
  const handlers = (c: AnyContainer): (Probe | LifecycleHandler | undefined)[] => [
    c.livenessProbe,
    c.readinessProbe,
    c.startupProbe,
    c.lifecycle?.postStart,
    c.lifecycle?.preStop,
  ];
  const hosts = (c: AnyContainer): string[] =>
    handlers(c)
      .flatMap((h) => [h?.httpGet?.host, h?.tcpSocket?.host])
      .flatMap((host) => host || []);
  const names = sortedSet(containerNamesWhere(pod, (c) => hosts(c).length > 0));
  if (names.length === 0) return undefined;
  const all = sortedSet(containersOf(pod).flatMap(hosts));
  return {
    reason: 'probe or lifecycle host',
    detail: `${formatContainerNames(names)} ${plural('uses', 'use', names.length)} ${plural('probe or lifecycle host', 'probe or lifecycle hosts', all.length)} ${joinQuoted(all)}`,
  };
}

function privileged(pod: PodLike): PodSecurityViolation | undefined {
  const names = containerNamesWhere(pod, (c) => c.securityContext?.privileged === true);
  return names.length === 0
    ? undefined
    : { reason: 'privileged', detail: `${formatContainerNames(names)} must not set securityContext.privileged=true` };
}

function procMount(pod: PodLike): PodSecurityViolation | undefined {
  const type = (c: AnyContainer): string => c.securityContext?.procMount ?? 'Default';
  const names = usesUserNamespace(pod) ? [] : containerNamesWhere(pod, (c) => type(c) !== 'Default');
  if (names.length === 0) return undefined;
  const types = sortedSet(
    containersOf(pod)
      .map(type)
      .filter((t) => t !== 'Default'),
  );
  return {
    reason: 'procMount',
    detail: `${formatContainerNames(names)} must not set securityContext.procMount to ${joinQuoted(types)}`,
  };
}

const seLinuxTypes = (minor: number): Set<string> =>
  new Set(['', 'container_t', 'container_init_t', 'container_kvm_t', ...(minor >= 31 ? ['container_engine_t'] : [])]);

function seLinuxOptions(pod: PodLike, minor: number): PodSecurityViolation | undefined {
  const allowed = seLinuxTypes(minor);
  const isBad = (options: SELinuxOptions | undefined): boolean =>
    Boolean(options && (!allowed.has(options.type ?? '') || options.user || options.role));
  const own = pod.spec.securityContext?.seLinuxOptions;
  const bad = [own, ...containersOf(pod).map((c) => c.securityContext?.seLinuxOptions)].filter(isBad);
  if (bad.length === 0) return undefined;

  const types = sortedSet(bad.map((o) => o?.type ?? '').filter((type) => !allowed.has(type)));
  const problems = [
    ...(types.length > 0 ? [`${plural('type', 'types', types.length)} ${joinQuoted(types)}`] : []),
    ...(bad.some((o) => o?.user) ? ['user may not be set'] : []),
    ...(bad.some((o) => o?.role) ? ['role may not be set'] : []),
  ];
  const offenders = formatOffenders(
    isBad(own),
    containerNamesWhere(pod, (c) => isBad(c.securityContext?.seLinuxOptions)),
  );
  return {
    reason: 'seLinuxOptions',
    detail: `${offenders} set forbidden securityContext.seLinuxOptions: ${problems.join('; ')}`,
  };
}

/** Reports seccomp profiles that are explicitly set to a type that is not allowed. */
export function checkSeccompBaseline(pod: PodLike): PodSecurityViolation | undefined {
  const isBad = (context: PodSecurityContext | SecurityContext | undefined): boolean =>
    Boolean(context?.seccompProfile && !isAllowedProfileType(context.seccompProfile.type));
  const contexts = [pod.spec.securityContext, ...containersOf(pod).map((c) => c.securityContext)].filter(isBad);
  if (contexts.length === 0) return undefined;
  const offenders = formatOffenders(
    isBad(pod.spec.securityContext),
    containerNamesWhere(pod, (c) => isBad(c.securityContext)),
  );
  return {
    reason: 'seccompProfile',
    detail: `${offenders} must not set securityContext.seccompProfile.type to ${joinQuoted(sortedSet(contexts.map((c) => c!.seccompProfile!.type)))}`,
  };
}

/** The safe (namespaced) sysctls, each with the first Kubernetes minor version that allows it. */
const safeSysctls: Readonly<Record<string, number>> = {
  'kernel.shm_rmid_forced': 0,
  'net.ipv4.ip_local_port_range': 0,
  'net.ipv4.tcp_syncookies': 0,
  'net.ipv4.ping_group_range': 0,
  'net.ipv4.ip_unprivileged_port_start': 0,
  'net.ipv4.ip_local_reserved_ports': 27,
  'net.ipv4.tcp_keepalive_time': 29,
  'net.ipv4.tcp_fin_timeout': 29,
  'net.ipv4.tcp_keepalive_intvl': 29,
  'net.ipv4.tcp_keepalive_probes': 29,
  'net.ipv4.tcp_rmem': 32,
  'net.ipv4.tcp_wmem': 32,
  'net.ipv4.tcp_slow_start_after_idle': 37,
  'net.ipv4.tcp_notsent_lowat': 37,
};

function sysctls({ spec }: PodLike, minor: number): PodSecurityViolation | undefined {
  const names: string[] = (spec.securityContext?.sysctls ?? [])
    .map((s) => s.name)
    .filter((name) => (getOwn(safeSysctls, name) ?? Number.POSITIVE_INFINITY) > minor);
  return names.length === 0 ? undefined : { reason: 'forbidden sysctls', detail: names.join(', ') };
}

function windowsHostProcess(pod: PodLike): PodSecurityViolation | undefined {
  const isBad = (context: PodSecurityContext | SecurityContext | undefined): boolean =>
    context?.windowsOptions?.hostProcess === true;
  const offenders = formatOffenders(
    isBad(pod.spec.securityContext),
    containerNamesWhere(pod, (c) => isBad(c.securityContext)),
  );
  return offenders
    ? { reason: 'hostProcess', detail: `${offenders} must not set securityContext.windowsOptions.hostProcess=true` }
    : undefined;
}

/** Sorted by ID, the order in which violations are reported. */
export const baselineChecks: readonly PodSecurityCheck[] = [
  { id: 'appArmorProfile', find: appArmorProfile },
  { id: 'capabilities_baseline', find: addedCapabilities },
  { id: 'hostNamespaces', find: hostNamespaces },
  { id: 'hostPathVolumes', find: hostPathVolumes },
  { id: 'hostPorts', find: hostPorts },
  { id: 'hostProbesAndHostLifecycle', since: 34, find: probeHosts },
  { id: 'privileged', find: privileged },
  { id: 'procMount', find: procMount },
  { id: 'seLinuxOptions', find: seLinuxOptions },
  { id: 'seccompProfile_baseline', since: 19, find: checkSeccompBaseline },
  { id: 'sysctls', find: sysctls },
  { id: 'windowsHostProcess', find: windowsHostProcess },
];
