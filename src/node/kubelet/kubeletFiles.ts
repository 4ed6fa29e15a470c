// The files that the kubelet generates for every container: /etc/resolv.conf, /etc/hosts and /etc/hostname.
import type { HostAlias, Pod, PodSpec } from '#kubernetes/apis/types.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';
import { exists, followLinks, type HostState, readFile } from '#linux/host/index.ts';
import { recordNodeEvent } from './nodeEvents.ts';
import { type PodSyncContext, recordPodEvent } from './podSyncContext.ts';
import { getKubeletSetting } from './settings.ts';

/** The Pod's short hostname, as it appears in its /etc/hosts. */
const shortNameOf = (spec: PodSpec, pod: Pod): string =>
  (spec.hostnameOverride ?? spec.hostname ?? pod.metadata.name).slice(0, 63).replace(/[-.]+$/, '');

const domainOf = (spec: PodSpec, pod: Pod, host: HostState): string | undefined =>
  spec.subdomain && !spec.hostnameOverride
    ? `${spec.subdomain}.${pod.metadata.namespace}.svc.${clusterDns(host).domain}`
    : undefined;

/** The hostname of the Pod's containers. */
export function hostnameOf(spec: PodSpec, pod: Pod, host: HostState): string {
  if (spec.hostNetwork) return host.name;
  const domain = spec.setHostnameAsFQDN ? domainOf(spec, pod, host) : undefined;
  return shortNameOf(spec, pod) + (domain ? `.${domain}` : '');
}

/** An error message if the hostname exceeds the kernel's limit of 64 characters. */
export function validatePodHostname({ spec, pod, host }: PodSyncContext): string | undefined {
  const name = hostnameOf(spec, pod, host);
  if (spec.hostNetwork || name.length <= 64) return undefined;
  return `failed to construct FQDN from pod hostname and cluster domain, FQDN ${name} is too long (64 characters is the max, ${name.length} characters requested)`;
}

/** The kubelet's cluster DNS settings, which have no defaults. A hollow node has no files, and uses kubeadm's. */
function clusterDns(host: HostState): { servers: string[]; domain: string } {
  if (host.runtime === 'hollow') return { servers: ['10.96.0.10'], domain: 'cluster.local' };
  const servers = String(getKubeletSetting(host, 'cluster-dns', 'clusterDNS') ?? '').split(',');
  return {
    servers: servers.filter((server) => parseIpAddress(server)),
    domain: getKubeletSetting(host, 'cluster-domain', 'clusterDomain') ?? '',
  };
}

const wantsClusterDns = ({ dnsPolicy = 'ClusterFirst', hostNetwork }: PodSpec): boolean =>
  dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);

/** Call for a new sandbox: warns if the Pod gets the node's resolver because no cluster DNS server is configured. */
export function recordMissingClusterDns(sync: PodSyncContext): void {
  const { spec, host, pod, record, context } = sync;
  if (!wantsClusterDns(spec) || clusterDns(host).servers.length > 0) return;
  const reason = 'MissingClusterDNS';
  const message =
    'kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.';
  recordNodeEvent(host, context, reason, message, 'Warning');
  const name = `${pod.metadata.name}_${pod.metadata.namespace}(${record.uid})`;
  recordPodEvent(sync, { type: 'Warning', reason, message: `pod: "${name}". ${message}` });
}

/** The kubelet opens its resolver file for every new sandbox, whatever the Pod's DNS policy. */
export function findResolverFileError(host: HostState): string | undefined {
  const path: string = getKubeletSetting(host, 'resolv-conf', 'resolvConf') ?? '/etc/resolv.conf';
  return path && !exists(host, followLinks(host, path) ?? '') ? `open ${path}: no such file or directory` : undefined;
}

export function resolvConf({ spec, pod, host }: PodSyncContext): string {
  const policy = spec.dnsPolicy ?? 'ClusterFirst';
  const { servers: known, domain } = clusterDns(host);
  const inCluster = wantsClusterDns(spec) && known.length > 0;
  const own = spec.dnsConfig ?? {};
  const fromHost = policy !== 'None' && !inCluster;
  const outside =
    readFile(host, getKubeletSetting(host, 'resolv-conf', 'resolvConf') ?? '/run/systemd/resolve/resolv.conf') ?? '';
  if (fromHost && !spec.dnsConfig) return outside;

  const namespace = pod.metadata.namespace ?? 'default';
  const searches: string[] = [
    ...(inCluster && domain ? [`${namespace}.svc.${domain}`, `svc.${domain}`, domain] : []),
    ...(own.searches ?? []),
  ];
  const servers: string[] = [
    ...(inCluster
      ? known
      : fromHost
        ? [...outside.matchAll(/^nameserver\s+(\S+)/gm)].flatMap((match) => match.slice(1))
        : []),
    ...(own.nameservers ?? []),
  ];
  const options: string[] = (own.options ?? []).map(({ name, value }) =>
    value === undefined ? name! : `${name}:${value}`,
  );
  if (inCluster && !options.some((option) => option.startsWith('ndots:'))) options.unshift('ndots:5');
  return [
    ...(searches.length ? [`search ${[...new Set(searches)].join(' ')}`] : []),
    ...servers.map((each) => `nameserver ${each}`),
    ...(options.length ? [`options ${options.join(' ')}`] : []),
    '',
  ].join('\n');
}

function hostsFile({ spec, pod, host, record }: PodSyncContext): string {
  const managed = [
    '# Kubernetes-managed hosts file.',
    '127.0.0.1\tlocalhost',
    '::1\tlocalhost ip6-localhost ip6-loopback',
    'fe00::0\tip6-localnet',
    'fe00::0\tip6-mcastprefix',
    'fe00::1\tip6-allnodes',
    'fe00::2\tip6-allrouters',
  ];
  const name = shortNameOf(spec, pod);
  const domain = domainOf(spec, pod, host);
  const own = domain ? `${name}.${domain}\t${name}` : name;
  const first = spec.hostNetwork
    ? [
        '# Kubernetes-managed hosts file (host network).',
        (readFile(host, '/etc/hosts') ?? '127.0.0.1\tlocalhost\n').trimEnd(),
      ]
    : [...managed, `${record.sandbox?.ip ?? ''}\t${own}`];
  const aliases: HostAlias[] = spec.hostAliases ?? [];
  return [
    ...first,
    ...(aliases.length
      ? [
          '',
          '# Entries added by HostAliases.',
          ...aliases.map(({ ip, hostnames = [] }) => [ip, ...hostnames].join('\t')),
        ]
      : []),
    '',
  ].join('\n');
}

export const kubeletFiles = (sync: PodSyncContext): Readonly<Record<string, () => string>> => ({
  // The contents at the time the sandbox was created. Sandboxes saved by older versions do not record them.
  '/etc/resolv.conf': () => sync.record.sandbox?.resolvConf ?? resolvConf(sync),
  '/etc/hosts': () => hostsFile(sync),
  '/etc/hostname': () => `${hostnameOf(sync.spec, sync.pod, sync.host)}\n`,
});
