// The NGINX Gateway Fabric manifest: a Gateway API controller that deploys a separate nginx for each Gateway of its
// class.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { buildCrd, freeFormSchema } from './definitions.ts';
import {
  type AddonLabels,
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

const name = 'nginx-gateway';
const group = 'gateway.nginx.org';
const instance = { 'app.kubernetes.io/instance': name, 'app.kubernetes.io/name': name };

/** The NGINX Gateway Fabric CRDs, which ship in a separate file. */
export const nginxGatewayDefinitions = (): KubeObject[] => [
  buildCrd({
    group,
    kind: 'NginxGateway',
    version: 'v1alpha1',
    status: freeFormSchema,
    description: 'NginxGateway represents the dynamic configuration for an NGINX Gateway Fabric control plane.',
  }),
  buildCrd({
    group,
    kind: 'NginxProxy',
    plural: 'nginxproxies',
    version: 'v1alpha2',
    description:
      'NginxProxy is a configuration object that can be referenced from a GatewayClass or a Gateway: how its nginx is deployed, and how that works.',
  }),
  ...[
    'ClientSettingsPolicy',
    'ObservabilityPolicy',
    'ProxySettingsPolicy',
    'RateLimitPolicy',
    'SnippetsPolicy',
    'UpstreamSettingsPolicy',
  ].map((kind) =>
    buildCrd({
      group,
      kind,
      plural: kind.toLowerCase().replace(/y$/, 'ies'),
      version: kind === 'ObservabilityPolicy' ? 'v1alpha2' : 'v1alpha1',
      status: freeFormSchema,
    }),
  ),
  ...['AuthenticationFilter', 'SnippetsFilter'].map((kind) =>
    buildCrd({ group, kind, version: 'v1alpha1', status: freeFormSchema }),
  ),
];

const read = ['get', 'list', 'watch'];
const manageVerbs = ['create', 'update', 'delete', 'list', 'get', 'watch'];
const statuses = (...kinds: string[]): string[] => kinds.map((kind) => `${kind}/status`);

const newerGatewayResources = ['grpcroutes', 'backendtlspolicies', 'listenersets', 'tlsroutes'];
const policyResources = [
  'clientsettingspolicies',
  'observabilitypolicies',
  'upstreamsettingspolicies',
  'authenticationfilters',
  'proxysettingspolicies',
  'ratelimitpolicies',
];

const rules = [
  rule([''], ['namespaces', 'pods'], read),
  rule([''], ['nodes'], ['list']),
  rule(['authentication.k8s.io'], ['tokenreviews'], ['create']),
  rule(['apiextensions.k8s.io'], ['customresourcedefinitions'], ['list', 'watch']),
  rule([''], ['secrets', 'configmaps', 'serviceaccounts', 'services'], manageVerbs),
  rule(['events.k8s.io', ''], ['events'], ['create', 'patch']),
  rule(['apps'], ['deployments', 'daemonsets'], manageVerbs),
  rule(['apps'], ['replicasets'], ['get', 'list']),
  rule(['autoscaling'], ['horizontalpodautoscalers'], manageVerbs),
  rule(['discovery.k8s.io'], ['endpointslices'], ['list', 'watch']),
  rule(
    ['gateway.networking.k8s.io'],
    ['gatewayclasses', 'gateways', 'httproutes', 'referencegrants', ...newerGatewayResources],
    ['list', 'watch'],
  ),
  rule(['gateway.networking.k8s.io'], statuses('httproutes', 'gateways', 'gatewayclasses', ...newerGatewayResources), [
    'update',
  ]),
  rule([group], ['nginxgateways'], read),
  rule([group], ['nginxproxies', ...policyResources], ['list', 'watch']),
  rule([group], statuses('nginxgateways', ...policyResources), ['update']),
  rule(['coordination.k8s.io'], ['leases'], ['create', 'get', 'update']),
];

const security = {
  container: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    readOnlyRootFilesystem: true,
    runAsGroup: 1001,
    runAsUser: 101,
    seccompProfile: { type: 'RuntimeDefault' },
  },
  pod: { fsGroup: 1001, runAsNonRoot: true },
};

const controllerPod = (image: string, className: string): Json => ({
  automountServiceAccountToken: true,
  containers: [
    {
      name,
      image,
      imagePullPolicy: 'IfNotPresent',
      args: [
        'controller',
        '--gateway-ctlr-name=gateway.nginx.org/nginx-gateway-controller',
        `--gatewayclass=${className}`,
        '--config=nginx-gateway-config',
        `--service=${name}`,
        '--agent-tls-secret=agent-tls',
        '--metrics-port=9113',
        '--health-port=8081',
        '--leader-election-lock-name=nginx-gateway-leader-election',
      ],
      env: [
        ...fieldRefEnvVars({
          POD_NAMESPACE: 'metadata.namespace',
          POD_NAME: 'metadata.name',
          POD_UID: 'metadata.uid',
          INSTANCE_NAME: "metadata.labels['app.kubernetes.io/instance']",
        }),
        ...envVars({ IMAGE_NAME: image }),
      ],
      ports: Object.entries({ 'agent-grpc': 8443, metrics: 9113, health: 8081 }).map(([port, containerPort]) => ({
        containerPort,
        name: port,
      })),
      readinessProbe: { httpGet: { path: '/readyz', port: 'health' }, initialDelaySeconds: 3, periodSeconds: 1 },
      securityContext: security.container,
      volumeMounts: [{ mountPath: '/var/run/secrets/ngf', name: 'nginx-agent-tls' }],
    },
  ],
  securityContext: security.pod,
  serviceAccountName: name,
  terminationGracePeriodSeconds: 30,
  volumes: [{ name: 'nginx-agent-tls', secret: { secretName: 'server-tls' } }],
});

const generator = `${name}-cert-generator`;

const generatorPod = (image: string): Json => ({
  automountServiceAccountToken: true,
  containers: [
    {
      name: 'cert-generator',
      image,
      imagePullPolicy: 'IfNotPresent',
      args: [
        'generate-certs',
        `--service=${name}`,
        '--cluster-domain=cluster.local',
        '--server-tls-secret=server-tls',
        '--agent-tls-secret=agent-tls',
      ],
      env: fieldRefEnvVars({ POD_NAMESPACE: 'metadata.namespace' }),
      securityContext: security.container,
    },
  ],
  restartPolicy: 'Never',
  securityContext: security.pod,
  serviceAccountName: generator,
});

interface NginxGatewayOptions {
  version?: string;
  className?: string;
  /** The type of the Service that exposes each nginx. */
  service?: 'LoadBalancer' | 'NodePort' | 'ClusterIP';
}

const buildNginxProxy = (
  version: string,
  service: NginxGatewayOptions['service'],
  labels: AddonLabels,
): KubeObject => ({
  apiVersion: `${group}/v1alpha2`,
  kind: 'NginxProxy',
  metadata: buildMetadata(`${name}-proxy-config`, name, labels),
  spec: {
    kubernetes: {
      deployment: {
        container: {
          image: {
            pullPolicy: 'IfNotPresent',
            repository: 'ghcr.io/nginx/nginx-gateway-fabric/nginx',
            tag: version,
          },
        },
        replicas: 1,
      },
      service: { ...(service === 'ClusterIP' ? {} : { externalTrafficPolicy: 'Local' }), type: service },
    },
  },
});

export function nginxGateway({
  version = '2.7.2',
  className = 'nginx',
  service = 'LoadBalancer',
}: NginxGatewayOptions = {}): KubeObject[] {
  const image = `ghcr.io/nginx/nginx-gateway-fabric:${version}`;
  const labels = { ...instance, 'app.kubernetes.io/version': version };
  const unmounted = (object: KubeObject): KubeObject => ({ ...object, automountServiceAccountToken: false });
  return [
    namespaceObject(name),
    unmounted(account(name, name, labels)),
    unmounted(account(generator, name, labels)),
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: buildMetadata(generator, name, labels),
      rules: [rule([''], ['secrets'], ['create', 'update', 'get'])],
    },
    clusterRole(name, rules, labels),
    roleBinding(generator, generator, [generator, name], { in: name, role: 'Role', labels }),
    roleBinding(name, name, [name, name], { labels }),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: buildMetadata(name, name, labels),
      spec: {
        ports: [{ name: 'agent-grpc', port: 443, protocol: 'TCP', targetPort: 8443 }],
        selector: instance,
        type: 'ClusterIP',
      },
    },
    workload('Deployment', buildMetadata(name, name, labels), instance, controllerPod(image, className), {
      replicas: 1,
    }),
    {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: buildMetadata(generator, name, labels),
      spec: { template: { spec: generatorPod(image) }, ttlSecondsAfterFinished: 30 },
    },
    {
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind: 'GatewayClass',
      metadata: buildMetadata(className, undefined, labels),
      spec: {
        controllerName: 'gateway.nginx.org/nginx-gateway-controller',
        parametersRef: { group, kind: 'NginxProxy', name: `${name}-proxy-config`, namespace: name },
      },
    },
    {
      apiVersion: `${group}/v1alpha1`,
      kind: 'NginxGateway',
      metadata: buildMetadata(`${name}-config`, name, labels),
      spec: { logging: { level: 'info' } },
    },
    buildNginxProxy(version, service, labels),
  ];
}
