// kubeadm's configuration types (kubeadm.k8s.io/v1beta4) and their defaults.
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';

export const apiVersion = 'kubeadm.k8s.io/v1beta4';

export interface KubeadmArg {
  name: string;
  value?: string;
}

/** Customizations of a control plane component. */
export interface KubeadmControlPlaneComponent {
  extraArgs?: KubeadmArg[];
  extraEnvs?: Json[];
  extraVolumes?: { name: string; hostPath: string; mountPath: string; readOnly?: boolean; pathType?: string }[];
}

interface ImageMeta {
  imageRepository?: string;
  imageTag?: string;
}

export interface ClusterConfiguration {
  apiServer: KubeadmControlPlaneComponent & { certSANs?: string[] };
  /** A Go duration string, such as `8760h0m0s`. */
  caCertificateValidityPeriod: string;
  certificateValidityPeriod: string;
  certificatesDir: string;
  clusterName: string;
  controlPlaneEndpoint?: string;
  controllerManager: KubeadmControlPlaneComponent;
  dns: ImageMeta & { disabled?: boolean };
  encryptionAlgorithm: string;
  etcd: {
    local?: ImageMeta &
      Pick<KubeadmControlPlaneComponent, 'extraArgs' | 'extraEnvs'> & {
        dataDir: string;
        serverCertSANs?: string[];
        peerCertSANs?: string[];
      };
    external?: Json;
  };
  featureGates?: Record<string, boolean>;
  imageRepository: string;
  kubernetesVersion: string;
  networking: { dnsDomain: string; podSubnet?: string; serviceSubnet: string };
  proxy: { disabled?: boolean };
  scheduler: KubeadmControlPlaneComponent;
}

export interface KubeadmApiEndpoint {
  advertiseAddress: string;
  bindPort: number;
}

export interface NodeRegistration {
  criSocket: string;
  ignorePreflightErrors?: string[];
  imagePullPolicy: string;
  imagePullSerial: boolean;
  kubeletExtraArgs?: KubeadmArg[];
  name: string;
  /** Null means unset, which differs from an empty list. */
  taints: Json[] | null;
}

export interface BootstrapToken {
  token: string;
  description?: string;
  ttl?: string;
  expires?: string;
  usages?: string[];
  groups?: string[];
}

/** The settings specific to one node, together with the cluster-wide configuration. */
export interface InitConfiguration {
  bootstrapTokens: BootstrapToken[];
  certificateKey?: string;
  cluster: ClusterConfiguration;
  dryRun?: boolean;
  /** The user-supplied KubeletConfiguration and KubeProxyConfiguration, if any. */
  kubelet?: Json;
  kubeProxy?: Json;
  localAPIEndpoint: KubeadmApiEndpoint;
  nodeRegistration: NodeRegistration;
  patches?: { directory: string };
  skipPhases?: string[];
  timeouts: Record<string, string>;
}

const defaultSocket = 'unix:///var/run/containerd/containerd.sock';
export const defaultNodeGroup = 'system:bootstrappers:kubeadm:default-node-token';
export const controlPlaneTaint = { effect: 'NoSchedule', key: 'node-role.kubernetes.io/control-plane' };

export const defaultTimeouts = (): Record<string, string> => ({
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
});

/** Applies defaults to a partial ClusterConfiguration. */
export function clusterConfiguration(given: Json = {}): ClusterConfiguration {
  const { etcd = {}, networking = {} } = given;
  return {
    apiServer: {},
    caCertificateValidityPeriod: '87600h0m0s',
    certificateValidityPeriod: '8760h0m0s',
    certificatesDir: '/etc/kubernetes/pki',
    clusterName: 'kubernetes',
    controllerManager: {},
    dns: {},
    encryptionAlgorithm: 'RSA-2048',
    imageRepository: 'registry.k8s.io',
    kubernetesVersion: 'stable-1',
    proxy: {},
    scheduler: {},
    ...given,
    etcd: etcd.external ? etcd : { local: { dataDir: '/var/lib/etcd', ...etcd.local } },
    networking: { dnsDomain: 'cluster.local', serviceSubnet: '10.96.0.0/12', ...networking },
  };
}

const defaultToken = (given: Partial<BootstrapToken> = {}): BootstrapToken => ({
  token: '',
  ...(given.expires ? {} : { ttl: '24h0m0s' }),
  usages: ['signing', 'authentication'],
  groups: [defaultNodeGroup],
  ...given,
});

export const nodeRegistration = (given: Partial<NodeRegistration> = {}): NodeRegistration => ({
  criSocket: defaultSocket,
  imagePullPolicy: 'IfNotPresent',
  imagePullSerial: true,
  name: '',
  taints: null,
  ...given,
});

export const initConfiguration = (given: Json = {}, cluster = clusterConfiguration()): InitConfiguration => ({
  ...given,
  bootstrapTokens: (given.bootstrapTokens?.length ? given.bootstrapTokens : [{}]).map(defaultToken),
  cluster,
  localAPIEndpoint: { advertiseAddress: '', bindPort: 6443, ...given.localAPIEndpoint },
  nodeRegistration: nodeRegistration(given.nodeRegistration),
  timeouts: { ...defaultTimeouts(), ...given.timeouts },
});

/** Serializes one configuration document as kubeadm does. */
export const serializeKubeadmDocument = (kind: string, value: object): string => toYaml({ apiVersion, kind, ...value });

export const serializeClusterConfiguration = (cluster: ClusterConfiguration): string =>
  serializeKubeadmDocument('ClusterConfiguration', cluster);

/** Serializes the InitConfiguration and ClusterConfiguration documents. */
export function serializeInitConfiguration({ cluster, kubelet: _, kubeProxy: __, ...own }: InitConfiguration): string {
  return `${serializeKubeadmDocument('InitConfiguration', own)}---\n${serializeClusterConfiguration(cluster)}`;
}

/** Returns the value of the last argument with this name, which is the one that takes effect. */
export const getArgValue = (args: readonly KubeadmArg[] = [], name: string): string | undefined =>
  args.findLast((each) => each.name === name)?.value;

/** Encloses an IPv6 address in brackets so that a port can follow it. */
export const bracketIpv6 = (address: string): string => (address.includes(':') ? `[${address}]` : address);

/** Returns the URL of the API server on this node, such as `https://172.30.1.2:6443`. */
export const localApiServerUrl = ({ advertiseAddress, bindPort }: KubeadmApiEndpoint): string =>
  `https://${bracketIpv6(advertiseAddress)}:${bindPort}`;

/** Returns the API server URL for clients: the controlPlaneEndpoint if set, otherwise the local endpoint. */
export function controlPlaneUrlOf({
  cluster: { controlPlaneEndpoint },
  localAPIEndpoint,
}: Pick<InitConfiguration, 'cluster' | 'localAPIEndpoint'>): string {
  if (!controlPlaneEndpoint) return localApiServerUrl(localAPIEndpoint);
  return `https://${/:\d+$/.test(controlPlaneEndpoint) ? controlPlaneEndpoint : `${controlPlaneEndpoint}:${localAPIEndpoint.bindPort}`}`;
}
