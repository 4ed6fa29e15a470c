// Per-Pod sysctls, and the kubelet's allowlist for them.
import type { PodSpec } from '#kubernetes/apis/types.ts';
import { type HostState, kubeletReleaseOf } from '#linux/host/index.ts';
import { getKubeletSetting } from './settings.ts';

/** The safe sysctls, which affect only the Pod. */
const safeSysctls =
  `kernel.shm_rmid_forced net.ipv4.ip_local_port_range net.ipv4.tcp_syncookies net.ipv4.ping_group_range net.ipv4.ip_unprivileged_port_start net.ipv4.ip_local_reserved_ports
  net.ipv4.tcp_keepalive_time net.ipv4.tcp_fin_timeout net.ipv4.tcp_keepalive_intvl net.ipv4.tcp_keepalive_probes net.ipv4.tcp_rmem net.ipv4.tcp_wmem`.split(
    /\s+/,
  );
const tcpTuningSysctls = ['net.ipv4.tcp_slow_start_after_idle', 'net.ipv4.tcp_notsent_lowat'];

/** `net/ipv4/tcp_rmem` is equivalent to `net.ipv4.tcp_rmem`. The first separator determines the notation. */
const normalizeSysctlName = (name: string): string =>
  /^[^./]*\//.test(name) ? name.replace(/[./]/g, (sign) => (sign === '/' ? '.' : '/')) : name;

/** The unsafe sysctls that the node's administrator allows: names, or prefixes that end in `*`. */
function allowedOn(host: HostState): string[] {
  const allowed: string | string[] = getKubeletSetting(host, 'allowed-unsafe-sysctls', 'allowedUnsafeSysctls') ?? [];
  return typeof allowed === 'string' ? allowed.split(',') : allowed;
}

/** The reason the kubelet rejects a Pod with these sysctls, or undefined if all are allowed. */
export function forbiddenSysctl(host: HostState, spec: PodSpec): string | undefined {
  const requested: string[] = (spec.securityContext?.sysctls ?? []).map(({ name }) => normalizeSysctlName(name));
  if (requested.length === 0) return undefined;
  const tuning = kubeletReleaseOf(host).features.safeTcpTuningSysctls ? tcpTuningSysctls : [];
  const allowed = [...safeSysctls, ...tuning, ...allowedOn(host).map(normalizeSysctlName)];
  for (const name of requested) {
    if (!allowed.some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each)))
      return `forbidden sysctl: ${JSON.stringify(name)} not allowlisted`;
    const [isShared, namespace] = name.startsWith('net.') ? [spec.hostNetwork, 'Net'] : [spec.hostIPC, 'IPC'];
    if (isShared) return `forbidden sysctl: ${JSON.stringify(name)} not allowed with host ${namespace} enabled`;
  }
  return undefined;
}

/** containerd's defaults for a Pod network namespace: any user can bind low ports and ping. */
const defaultSysctls: Readonly<Record<string, string>> = {
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0 2147483647',
};

/** The sysctls in effect in the Pod, by name. */
export const sysctlsOf = ({ hostNetwork, securityContext }: PodSpec): Readonly<Record<string, string>> => ({
  ...(hostNetwork ? {} : defaultSysctls),
  ...Object.fromEntries((securityContext?.sysctls ?? []).map(({ name, value }) => [normalizeSysctlName(name), value])),
});
