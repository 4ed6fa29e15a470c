// The MetalLB manifest: load balancers for bare-metal clusters. An IPAddressPool defines the addresses that it may
// assign.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { arraySchema, buildCrd, freeFormSchema, stringSchema } from './definitions.ts';
import {
  account,
  buildMetadata,
  clusterRole,
  envVars,
  fieldRefEnvVars,
  namespaceObject,
  roleBinding,
  rule,
  workload,
} from './objects.ts';

const namespace = 'metallb-system';
const group = 'metallb.io';
const labels = { app: 'metallb' };

const selector: Json = {
  properties: {
    matchExpressions: arraySchema(freeFormSchema),
    matchLabels: { additionalProperties: stringSchema(), type: 'object' },
  },
  type: 'object',
};

const poolSpec: Json = {
  description: 'IPAddressPoolSpec defines the desired state of IPAddressPool.',
  properties: {
    addresses: arraySchema(
      stringSchema(),
      'The IP address ranges that MetalLB manages. Each range is a CIDR block, or a start and end address separated by a hyphen.',
    ),
    autoAssign: {
      default: true,
      description: 'Whether MetalLB assigns addresses from this pool to Services that do not request it.',
      type: 'boolean',
    },
    avoidBuggyIPs: { default: false, description: 'Excludes addresses that end in .0 or .255.', type: 'boolean' },
    serviceAllocation: {
      description: 'Restricts the pool to specific namespaces or Services. By default, any Service can use it.',
      properties: {
        namespaceSelectors: arraySchema(selector),
        namespaces: arraySchema(stringSchema()),
        priority: { type: 'integer' },
        serviceSelectors: arraySchema(selector),
      },
      type: 'object',
    },
  },
  required: ['addresses'],
  type: 'object',
};

const advertisementSpec: Json = {
  properties: {
    interfaces: arraySchema(stringSchema()),
    ipAddressPoolSelectors: arraySchema(selector),
    ipAddressPools: arraySchema(stringSchema()),
    nodeSelectors: arraySchema(selector),
  },
  type: 'object',
};

const column = (name: string, type: string, jsonPath: string): Json => ({ jsonPath, name, type });

const definitions = (): KubeObject[] => [
  buildCrd({
    group,
    kind: 'IPAddressPool',
    version: 'v1beta1',
    description: 'IPAddressPool represents a pool of IP addresses that can be allocated to LoadBalancer services.',
    spec: poolSpec,
    needsSpec: true,
    status: {
      properties: Object.fromEntries(
        ['assignedIPv4', 'assignedIPv6', 'availableIPv4', 'availableIPv6'].map((name) => [
          name,
          { format: 'int64', type: 'integer' },
        ]),
      ),
      type: 'object',
    },
    columns: [
      column('Auto Assign', 'boolean', '.spec.autoAssign'),
      column('Avoid Buggy IPs', 'boolean', '.spec.avoidBuggyIPs'),
      column('Addresses', 'string', '.spec.addresses'),
    ],
  }),
  buildCrd({
    group,
    kind: 'L2Advertisement',
    version: 'v1beta1',
    description: 'L2Advertisement allows to advertise the LoadBalancer IPs provided by the selected pools via L2.',
    spec: advertisementSpec,
    status: freeFormSchema,
    columns: [
      column('IPAddressPools', 'string', '.spec.ipAddressPools'),
      column('IPAddressPool Selectors', 'string', '.spec.ipAddressPoolSelectors'),
      column('Interfaces', 'string', '.spec.interfaces'),
    ],
  }),
  ...['BFDProfile', 'BGPAdvertisement', 'Community', 'ServiceBGPStatus', 'ServiceL2Status'].map((kind) =>
    buildCrd({
      group,
      kind,
      plural: kind === 'Community' ? 'communities' : `${kind.toLowerCase()}${kind.endsWith('Status') ? 'es' : 's'}`,
      version: 'v1beta1',
      status: freeFormSchema,
    }),
  ),
  buildCrd({ group, kind: 'BGPPeer', version: 'v1beta2', status: freeFormSchema }),
];

const probe = (port: string): Json => ({
  failureThreshold: 3,
  httpGet: { path: '/metrics', port },
  initialDelaySeconds: 10,
  periodSeconds: 10,
  successThreshold: 1,
  timeoutSeconds: 1,
});
const monitoring = { containerPort: 7472, name: 'monitoring' };

const controllerPod = (version: string): Json => ({
  containers: [
    {
      name: 'controller',
      image: `quay.io/metallb/controller:${version}`,
      args: ['--port=7472', '--log-level=info', '--tls-min-version=VersionTLS12'],
      env: envVars({ METALLB_ML_SECRET_NAME: 'memberlist', METALLB_DEPLOYMENT: 'controller' }),
      livenessProbe: probe('monitoring'),
      readinessProbe: probe('monitoring'),
      ports: [monitoring, { containerPort: 9443, name: 'webhook-server', protocol: 'TCP' }],
      securityContext: {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['all'] },
        readOnlyRootFilesystem: true,
      },
    },
  ],
  nodeSelector: { 'kubernetes.io/os': 'linux' },
  securityContext: { fsGroup: 65534, runAsNonRoot: true, runAsUser: 65534 },
  serviceAccountName: 'controller',
  terminationGracePeriodSeconds: 0,
});

const speakerPod = (version: string): Json => ({
  containers: [
    {
      name: 'speaker',
      image: `quay.io/metallb/speaker:${version}`,
      args: ['--port=7472', '--log-level=info'],
      env: [
        ...fieldRefEnvVars({
          METALLB_NODE_NAME: 'spec.nodeName',
          METALLB_POD_NAME: 'metadata.name',
          METALLB_HOST: 'status.hostIP',
          METALLB_ML_BIND_ADDR: 'status.podIP',
        }),
        ...envVars({ METALLB_ML_LABELS: 'app=metallb,component=speaker' }),
      ],
      livenessProbe: probe('monitoring'),
      readinessProbe: probe('monitoring'),
      ports: [
        monitoring,
        { containerPort: 7946, name: 'memberlist-tcp' },
        { containerPort: 7946, name: 'memberlist-udp', protocol: 'UDP' },
      ],
      securityContext: {
        allowPrivilegeEscalation: false,
        capabilities: { add: ['NET_RAW'], drop: ['ALL'] },
        readOnlyRootFilesystem: true,
      },
    },
  ],
  hostNetwork: true,
  nodeSelector: { 'kubernetes.io/os': 'linux' },
  serviceAccountName: 'speaker',
  terminationGracePeriodSeconds: 2,
  tolerations: ['node-role.kubernetes.io/master', 'node-role.kubernetes.io/control-plane'].map((key) => ({
    effect: 'NoSchedule',
    key,
    operator: 'Exists',
  })),
});

const readConfigurationRule = rule(
  [group],
  ['bfdprofiles', 'bgpadvertisements', 'bgppeers', 'communities', 'ipaddresspools', 'l2advertisements'],
  ['get', 'list', 'watch'],
);

export const metallb = (version = 'v0.15.3'): KubeObject[] => [
  namespaceObject(
    namespace,
    Object.fromEntries(
      ['audit', 'enforce', 'warn'].map((mode) => [`pod-security.kubernetes.io/${mode}`, 'privileged']),
    ),
  ),
  ...definitions(),
  account('controller', namespace, labels),
  account('speaker', namespace, labels),
  clusterRole(
    'metallb-system:controller',
    [
      rule([''], ['services', 'namespaces'], ['get', 'list', 'watch']),
      rule([''], ['nodes'], ['list']),
      rule([''], ['services/status'], ['update']),
      rule([''], ['events'], ['create', 'patch']),
      readConfigurationRule,
      rule([group], ['ipaddresspools/status'], ['update']),
    ],
    labels,
  ),
  clusterRole(
    'metallb-system:speaker',
    [
      rule([''], ['services', 'endpoints', 'nodes', 'namespaces'], ['get', 'list', 'watch']),
      rule(['discovery.k8s.io'], ['endpointslices'], ['get', 'list', 'watch']),
      rule([''], ['events'], ['create', 'patch']),
      readConfigurationRule,
    ],
    labels,
  ),
  roleBinding('metallb-system:controller', 'metallb-system:controller', ['controller', namespace], { labels }),
  roleBinding('metallb-system:speaker', 'metallb-system:speaker', ['speaker', namespace], { labels }),
  workload(
    'Deployment',
    buildMetadata('controller', namespace, { ...labels, component: 'controller' }),
    { ...labels, component: 'controller' },
    controllerPod(version),
    { revisionHistoryLimit: 3 },
  ),
  workload(
    'DaemonSet',
    buildMetadata('speaker', namespace, { ...labels, component: 'speaker' }),
    { ...labels, component: 'speaker' },
    speakerPod(version),
  ),
];

/** Builds an IPAddressPool for unused addresses of a network, and the L2Advertisement that announces them. */
export const buildAddressPool = (addresses: string, name = 'pool'): KubeObject[] => [
  {
    apiVersion: `${group}/v1beta1`,
    kind: 'IPAddressPool',
    metadata: buildMetadata(name, namespace),
    spec: { addresses: [addresses] },
  },
  {
    apiVersion: `${group}/v1beta1`,
    kind: 'L2Advertisement',
    metadata: buildMetadata(name, namespace),
    spec: { ipAddressPools: [name] },
  },
];
