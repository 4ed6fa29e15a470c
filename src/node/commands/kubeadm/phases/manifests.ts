// Builds the static Pod manifests of a control plane node.
import type { Json } from '#lib/json.ts';
import { compareText } from '#lib/strings.ts';
import {
  bracketIpv6,
  getArgValue,
  type InitConfiguration,
  type KubeadmApiEndpoint,
  type KubeadmArg,
  type KubeadmControlPlaneComponent,
} from './configuration.ts';
import { etcdImage, kubernetesImageOf } from './images.ts';

/** A member of the etcd cluster that a new member joins. */
export interface EtcdInitialMember {
  name: string;
  peerURL: string;
}

const kubernetesDirectory = '/etc/kubernetes';
export const staticPodManifestDirectory = `${kubernetesDirectory}/manifests`;
export const controlPlaneComponentNames = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
export type ControlPlaneComponentName = (typeof controlPlaneComponentNames)[number];

const loopback = ({ advertiseAddress }: KubeadmApiEndpoint): string =>
  advertiseAddress.includes(':') ? '::1' : '127.0.0.1';
const clientURL = (address: string): string => `https://${bracketIpv6(address)}:2379`;
export const peerURL = (address: string): string => `https://${bracketIpv6(address)}:2380`;

/**
 * Builds the command-line flags, sorted by name. User-supplied arguments replace defaults of the same name and may be
 * repeated.
 */
function buildArguments(defaults: Readonly<Record<string, string>>, overrides: readonly KubeadmArg[] = []): string[] {
  const remaining = Object.entries(defaults).filter(([name]) => !overrides.some((each) => each.name === name));
  const all: [string, string][] = [
    ...remaining,
    ...overrides.map(({ name, value = '' }): [string, string] => [name, value]),
  ];
  return all
    .sort(([a, valueA], [b, valueB]) => compareText(a, b) || compareText(valueA, valueB))
    .map(([name, value]) => `--${name}=${value}`);
}

function apiserverFlags({ cluster, localAPIEndpoint: endpoint }: InitConfiguration): Record<string, string> {
  const { apiServer, certificatesDir: pki, etcd, networking } = cluster;
  const { external } = etcd;
  const local = {
    'etcd-servers': getArgValue(etcd.local?.extraArgs, 'advertise-client-urls') ?? clientURL(loopback(endpoint)),
    'etcd-cafile': `${pki}/etcd/ca.crt`,
    'etcd-certfile': `${pki}/apiserver-etcd-client.crt`,
    'etcd-keyfile': `${pki}/apiserver-etcd-client.key`,
  };
  const outside = {
    'etcd-servers': (external?.endpoints ?? []).join(','),
    ...(external?.caFile ? { 'etcd-cafile': external.caFile } : {}),
    ...(external?.certFile && external.keyFile
      ? { 'etcd-certfile': external.certFile, 'etcd-keyfile': external.keyFile }
      : {}),
  };
  return {
    'advertise-address': endpoint.advertiseAddress,
    'allow-privileged': 'true',
    ...(getArgValue(apiServer.extraArgs, 'authorization-config') === undefined
      ? { 'authorization-mode': 'Node,RBAC' }
      : {}),
    'client-ca-file': `${pki}/ca.crt`,
    'enable-admission-plugins': 'NodeRestriction',
    'enable-bootstrap-token-auth': 'true',
    ...(external ? outside : local),
    'kubelet-client-certificate': `${pki}/apiserver-kubelet-client.crt`,
    'kubelet-client-key': `${pki}/apiserver-kubelet-client.key`,
    'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
    'proxy-client-cert-file': `${pki}/front-proxy-client.crt`,
    'proxy-client-key-file': `${pki}/front-proxy-client.key`,
    'requestheader-allowed-names': 'front-proxy-client',
    'requestheader-client-ca-file': `${pki}/front-proxy-ca.crt`,
    'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
    'requestheader-group-headers': 'X-Remote-Group',
    'requestheader-username-headers': 'X-Remote-User',
    'secure-port': String(endpoint.bindPort),
    'service-account-issuer': `https://kubernetes.default.svc.${networking.dnsDomain}`,
    'service-account-key-file': `${pki}/sa.pub`,
    'service-account-signing-key-file': `${pki}/sa.key`,
    'service-cluster-ip-range': networking.serviceSubnet,
    'tls-cert-file': `${pki}/apiserver.crt`,
    'tls-private-key-file': `${pki}/apiserver.key`,
  };
}

/** The flags shared by kube-controller-manager and kube-scheduler, mainly for connecting to the API server. */
const commonComponentFlags = (file: string): Record<string, string> => ({
  'authentication-kubeconfig': `${kubernetesDirectory}/${file}`,
  'authorization-kubeconfig': `${kubernetesDirectory}/${file}`,
  'bind-address': '127.0.0.1',
  kubeconfig: `${kubernetesDirectory}/${file}`,
  'leader-elect': 'true',
});

function controllerManagerFlags({ cluster }: InitConfiguration): Record<string, string> {
  const { certificatesDir: pki, clusterName, networking } = cluster;
  const { podSubnet, serviceSubnet } = networking;
  return {
    ...commonComponentFlags('controller-manager.conf'),
    'client-ca-file': `${pki}/ca.crt`,
    ...(clusterName ? { 'cluster-name': clusterName } : {}),
    'cluster-signing-cert-file': `${pki}/ca.crt`,
    'cluster-signing-key-file': `${pki}/ca.key`,
    controllers: '*,bootstrapsigner,tokencleaner',
    ...(podSubnet
      ? { 'allocate-node-cidrs': 'true', 'cluster-cidr': podSubnet, 'service-cluster-ip-range': serviceSubnet }
      : {}),
    'requestheader-client-ca-file': `${pki}/front-proxy-ca.crt`,
    'root-ca-file': `${pki}/ca.crt`,
    'service-account-private-key-file': `${pki}/sa.key`,
    'use-service-account-credentials': 'true',
  };
}

const flagsOf: Readonly<Record<ControlPlaneComponentName, (config: InitConfiguration) => Record<string, string>>> = {
  'kube-apiserver': apiserverFlags,
  'kube-controller-manager': controllerManagerFlags,
  'kube-scheduler': () => commonComponentFlags('scheduler.conf'),
};

const settingsOf = (
  { cluster }: InitConfiguration,
  component: ControlPlaneComponentName,
): KubeadmControlPlaneComponent =>
  ({
    'kube-apiserver': cluster.apiServer,
    'kube-controller-manager': cluster.controllerManager,
    'kube-scheduler': cluster.scheduler,
  })[component];

interface ProbeSpec {
  host: string;
  scheme: 'HTTP' | 'HTTPS';
  live: string;
  /** The readiness probe path. kube-controller-manager has none. */
  ready?: string;
  starts: string;
}

function probes({ host, scheme, live, ready, starts }: ProbeSpec): Json {
  const get = (path: string): Json => ({ httpGet: { host, path, port: 'probe-port', scheme } });
  const timing = { initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 15 };
  return {
    livenessProbe: { failureThreshold: 8, ...get(live), ...timing },
    ...(ready ? { readinessProbe: { failureThreshold: 3, ...get(ready), periodSeconds: 1, timeoutSeconds: 15 } } : {}),
    startupProbe: { failureThreshold: 24, ...get(starts), ...timing },
  };
}

const probeHostOf = (address: string | undefined, fallback: string): string =>
  address === undefined || address === '0.0.0.0' || address === '::' ? fallback : address;

function probesOf(config: InitConfiguration, component: ControlPlaneComponentName): Json {
  const bound = probeHostOf(getArgValue(settingsOf(config, component).extraArgs, 'bind-address'), '127.0.0.1');
  if (component === 'kube-apiserver')
    return probes({
      host: probeHostOf(config.localAPIEndpoint.advertiseAddress, '127.0.0.1'),
      scheme: 'HTTPS',
      live: '/livez',
      ready: '/readyz',
      starts: '/livez',
    });
  if (component === 'kube-scheduler')
    return probes({ host: bound, scheme: 'HTTPS', live: '/livez', ready: '/readyz', starts: '/livez' });
  return probes({ host: bound, scheme: 'HTTPS', live: '/healthz', starts: '/healthz' });
}

interface Mount {
  name: string;
  path: string;
  mountPath?: string;
  type?: string;
  readOnly?: boolean;
}

/** CA certificate directories that are mounted at the same path if they exist on the host. */
const caCertificateDirectories = [
  '/etc/pki/ca-trust',
  '/etc/pki/tls/certs',
  '/etc/ca-certificates',
  '/usr/share/ca-certificates',
  '/usr/local/share/ca-certificates',
];

function mountsOf(
  config: InitConfiguration,
  component: ControlPlaneComponentName,
  isDirectory: (path: string) => boolean,
): Mount[] {
  const file = {
    'kube-controller-manager': 'controller-manager.conf',
    'kube-scheduler': 'scheduler.conf',
    'kube-apiserver': undefined,
  }[component];
  const directories: Mount[] = [
    { name: 'k8s-certs', path: config.cluster.certificatesDir },
    { name: 'ca-certs', path: '/etc/ssl/certs' },
    ...caCertificateDirectories.filter(isDirectory).map((path) => ({ name: path.slice(1).replaceAll('/', '-'), path })),
  ];
  const overrides = (settingsOf(config, component).extraVolumes ?? []).map(
    ({ name, hostPath, mountPath, readOnly = false, pathType = '' }) => ({
      name,
      path: hostPath,
      mountPath,
      type: pathType,
      readOnly,
    }),
  );
  return [
    ...(component === 'kube-scheduler' ? [] : directories),
    ...(file ? [{ name: 'kubeconfig', path: `${kubernetesDirectory}/${file}`, type: 'FileOrCreate' }] : []),
    ...overrides,
  ].sort((a, b) => compareText(a.name, b.name));
}

const portOf = (config: InitConfiguration, component: ControlPlaneComponentName): number =>
  ({ 'kube-apiserver': config.localAPIEndpoint.bindPort, 'kube-controller-manager': 10257, 'kube-scheduler': 10259 })[
    component
  ];

function buildStaticPod(
  name: string,
  container: Json,
  mounts: readonly Mount[],
  annotations?: Record<string, string>,
): Json {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...(annotations ? { annotations } : {}),
      labels: { component: name, tier: 'control-plane' },
      name,
      namespace: 'kube-system',
    },
    spec: {
      containers: [
        {
          ...container,
          imagePullPolicy: 'IfNotPresent',
          name,
          volumeMounts: mounts.map(({ name: volume, path, mountPath = path, readOnly = true }) => ({
            mountPath,
            name: volume,
            ...(readOnly ? { readOnly } : {}),
          })),
        },
      ],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: mounts.map(({ name: volume, path, type = 'DirectoryOrCreate' }) => ({
        hostPath: { path, type },
        name: volume,
      })),
    },
    status: {},
  };
}

const probePort = (containerPort: number): Json => [{ containerPort, name: 'probe-port', protocol: 'TCP' }];

/** Builds the static Pod of a control plane component. `isDirectory` reports which directories exist on the host. */
export function buildControlPlaneManifest(
  component: ControlPlaneComponentName,
  config: InitConfiguration,
  isDirectory: (path: string) => boolean,
): Json {
  const { extraArgs, extraEnvs } = settingsOf(config, component);
  const { advertiseAddress, bindPort } = config.localAPIEndpoint;
  const container = {
    command: [component, ...buildArguments(flagsOf[component](config), extraArgs)],
    ...(extraEnvs?.length ? { env: extraEnvs } : {}),
    image: kubernetesImageOf(component, config.cluster),
    ...probesOf(config, component),
    ports: probePort(portOf(config, component)),
    resources: {
      requests: {
        cpu: { 'kube-apiserver': '250m', 'kube-controller-manager': '200m', 'kube-scheduler': '100m' }[component],
      },
    },
  };
  const annotations = {
    'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `${bracketIpv6(advertiseAddress)}:${bindPort}`,
  };
  return buildStaticPod(
    component,
    container,
    mountsOf(config, component, isDirectory),
    component === 'kube-apiserver' ? annotations : undefined,
  );
}

function etcdFlags(
  { cluster, localAPIEndpoint: endpoint, nodeRegistration: { name } }: InitConfiguration,
  members: readonly EtcdInitialMember[],
): Record<string, string> {
  const pki = `${cluster.certificatesDir}/etcd`;
  const { advertiseAddress: address } = endpoint;
  return {
    'advertise-client-urls': clientURL(address),
    'cert-file': `${pki}/server.crt`,
    'client-cert-auth': 'true',
    'data-dir': cluster.etcd.local?.dataDir ?? '',
    'feature-gates': 'InitialCorruptCheck=true',
    'initial-advertise-peer-urls': peerURL(address),
    'initial-cluster': (members.length > 0 ? members : [{ name, peerURL: peerURL(address) }])
      .map((member) => `${member.name}=${member.peerURL}`)
      .join(','),
    ...(members.length > 0 ? { 'initial-cluster-state': 'existing' } : {}),
    'key-file': `${pki}/server.key`,
    'listen-client-urls': `${clientURL(loopback(endpoint))},${clientURL(address)}`,
    'listen-metrics-urls': `http://${bracketIpv6(loopback(endpoint))}:2381`,
    'listen-peer-urls': peerURL(address),
    name,
    'peer-cert-file': `${pki}/peer.crt`,
    'peer-client-cert-auth': 'true',
    'peer-key-file': `${pki}/peer.key`,
    'peer-trusted-ca-file': `${pki}/ca.crt`,
    'snapshot-count': '10000',
    'trusted-ca-file': `${pki}/ca.crt`,
    'watch-progress-notify-interval': '5s',
  };
}

/**
 * Builds the etcd static Pod. `kubeadm` is the kubeadm version, and `members` lists the members of the cluster being
 * joined.
 */
export function buildEtcdManifest(
  config: InitConfiguration,
  kubeadm: string,
  members: readonly EtcdInitialMember[] = [],
): Json {
  const { cluster, localAPIEndpoint } = config;
  const { dataDir = '', extraArgs, extraEnvs } = cluster.etcd.local ?? {};
  const container = {
    command: ['etcd', ...buildArguments(etcdFlags(config, members), extraArgs)],
    ...(extraEnvs?.length ? { env: extraEnvs } : {}),
    image: etcdImage(cluster, kubeadm),
    ...probes({
      host: loopback(localAPIEndpoint),
      scheme: 'HTTP',
      live: '/livez',
      ready: '/readyz',
      starts: '/readyz',
    }),
    ports: probePort(2381),
    resources: { requests: { cpu: '100m', memory: '100Mi' } },
  };
  const mounts = [
    { name: 'etcd-data', path: dataDir, readOnly: false },
    { name: 'etcd-certs', path: `${cluster.certificatesDir}/etcd`, readOnly: false },
  ];
  const pod = buildStaticPod('etcd', container, mounts, {
    'kubeadm.kubernetes.io/etcd.advertise-client-urls': clientURL(localAPIEndpoint.advertiseAddress),
  });
  // The volumes are sorted by name, but etcd's volume mounts are not.
  pod.spec.volumes.reverse();
  return pod;
}
