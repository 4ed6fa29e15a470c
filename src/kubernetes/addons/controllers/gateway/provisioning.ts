// Provisions the nginx data plane of a Gateway: a Deployment and a Service in the Gateway's namespace.
import { imageTagOf, shortRepositoryOf } from '#lib/formats/imageReference.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { controllerReference, type KubeObject, type ObjectMeta } from '../../../apimachinery/object.ts';
import type {
  ConfigMap,
  Container,
  Deployment,
  NewObject,
  PodSpec,
  Secret,
  SecurityContext,
  Service,
  ServiceAccount,
  ServicePort,
  ServiceSpec,
} from '../../../apis/types.ts';
import type { Client } from '../../../client/index.ts';

export interface NginxProvisionerConfig {
  /** The name of the GatewayClass. `instanceName` is the name of the release that installed the controller. */
  className: string;
  instanceName: string;
  /** The controller's image, which the init container uses to prepare nginx's files. */
  image: string;
  /** The controller address from which nginx receives its configuration, such as `nginx-gateway.nginx-gateway.svc`. */
  server: string;
  /** The spec of the GatewayClass's NginxProxy, which customizes the Deployments and Services. */
  proxy: Json;
}

export const nginxResourceNameOf = (
  { metadata }: KubeObject,
  { className }: Pick<NginxProvisionerConfig, 'className'>,
): string => `${metadata.name}-${className}`;

export const gatewayLabel = 'gateway.networking.k8s.io/gateway-name';

const labelsFor = (gateway: KubeObject, config: NginxProvisionerConfig): Record<string, string> => ({
  'app.kubernetes.io/instance': config.instanceName,
  'app.kubernetes.io/managed-by': `${config.instanceName}-${config.className}`,
  'app.kubernetes.io/name': nginxResourceNameOf(gateway, config),
  [gatewayLabel]: gateway.metadata.name,
});

const containerIdentity: SecurityContext = {
  runAsGroup: 1001,
  runAsUser: 101,
  seccompProfile: { type: 'RuntimeDefault' },
};
const emptyDirMounts: Readonly<Record<string, string>> = {
  'nginx-agent': '/etc/nginx-agent',
  'nginx-agent-log': '/var/log/nginx-agent',
  'nginx-agent-lib': '/var/lib/nginx-agent',
  'nginx-conf': '/etc/nginx/conf.d',
  'nginx-stream-conf': '/etc/nginx/stream-conf.d',
  'nginx-main-includes': '/etc/nginx/main-includes',
  'nginx-secrets': '/etc/nginx/secrets',
  'nginx-run': '/var/run/nginx',
  'nginx-cache': '/var/cache/nginx',
  'nginx-includes': '/etc/nginx/includes',
};

const buildInitContainer = (image: string, pullPolicy: Container['imagePullPolicy']): Container => ({
  name: 'init',
  image,
  imagePullPolicy: pullPolicy,
  command: [
    '/usr/bin/gateway',
    'initialize',
    '--source',
    '/agent/nginx-agent.conf',
    '--destination',
    '/etc/nginx-agent',
    '--source',
    '/includes/main.conf',
    '--destination',
    '/etc/nginx/main-includes',
  ],
  env: [{ name: 'POD_UID', valueFrom: { fieldRef: { fieldPath: 'metadata.uid' } } }],
  securityContext: { capabilities: { drop: ['ALL'] }, readOnlyRootFilesystem: true, ...containerIdentity },
  volumeMounts: [
    { name: 'nginx-agent-config', mountPath: '/agent' },
    { name: 'nginx-agent', mountPath: '/etc/nginx-agent' },
    { name: 'nginx-includes-bootstrap', mountPath: '/includes' },
    { name: 'nginx-main-includes', mountPath: '/etc/nginx/main-includes' },
  ],
});

function podSpec(name: string, ports: readonly number[], { image, server, proxy }: NginxProvisionerConfig): PodSpec {
  const container = proxy.kubernetes?.deployment?.container ?? {};
  const {
    repository = `${shortRepositoryOf(image)}/nginx`,
    tag = imageTagOf(image),
    pullPolicy = 'IfNotPresent',
  } = container.image ?? {};
  return {
    automountServiceAccountToken: false,
    serviceAccountName: name,
    securityContext: {
      fsGroup: 1001,
      runAsNonRoot: true,
      sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '0' }],
    },
    initContainers: [buildInitContainer(image, pullPolicy)],
    containers: [
      {
        name: 'nginx',
        image: `${repository}:${tag}`,
        imagePullPolicy: pullPolicy,
        ports: [...ports, 9113].map((containerPort) => ({
          name: containerPort === 9113 ? 'metrics' : `port-${containerPort}`,
          containerPort,
        })),
        readinessProbe: { httpGet: { path: '/readyz', port: 8081 }, initialDelaySeconds: 3 },
        ...(container.resources ? { resources: container.resources } : {}),
        securityContext: {
          allowPrivilegeEscalation: false,
          capabilities: { drop: ['ALL'] },
          readOnlyRootFilesystem: true,
          ...containerIdentity,
        },
        volumeMounts: [
          { name: 'nginx-agent-tls', mountPath: '/var/run/secrets/ngf' },
          { name: 'token', mountPath: '/var/run/secrets/ngf/serviceaccount' },
          ...Object.entries(emptyDirMounts).map(([each, mountPath]) => ({ name: each, mountPath })),
        ],
      },
    ],
    volumes: [
      { name: 'token', projected: { sources: [{ serviceAccountToken: { path: 'token', audience: server } }] } },
      { name: 'nginx-agent-config', configMap: { name: `${name}-agent-config` } },
      { name: 'nginx-agent-tls', secret: { secretName: `${name}-agent-tls` } },
      { name: 'nginx-includes-bootstrap', configMap: { name: `${name}-includes-bootstrap` } },
      ...Object.keys(emptyDirMounts).map((each) => ({ name: each, emptyDir: {} })),
    ],
  };
}

function buildServiceSpec(
  ports: readonly number[],
  labels: Record<string, string>,
  config: NginxProvisionerConfig,
): ServiceSpec {
  const {
    type = 'LoadBalancer',
    externalTrafficPolicy = 'Local',
    nodePorts = [],
  } = config.proxy.kubernetes?.service ?? {};
  const nodePortOf = (port: number): Pick<ServicePort, 'nodePort'> =>
    (nodePorts as Json[]).flatMap((each) => (each.listenerPort === port ? [{ nodePort: each.port }] : []))[0] ?? {};
  return {
    type,
    ...(type === 'ClusterIP' ? {} : { externalTrafficPolicy }),
    selector: labels,
    ports: ports.map((port) => ({
      name: `port-${port}`,
      port,
      protocol: 'TCP',
      targetPort: port,
      ...nodePortOf(port),
    })),
  };
}

type SecretData = Secret['data'];

interface DesiredObject {
  resource: string;
  object: NewObject<ConfigMap | Deployment | Secret | Service | ServiceAccount>;
}

/**
 * Builds all objects of a Gateway in creation order. `keys` is the TLS data with which its nginx authenticates to the
 * controller.
 */
function buildDesiredObjects(gateway: KubeObject, config: NginxProvisionerConfig, keys: SecretData): DesiredObject[] {
  const { spec } = gateway;
  const { namespace } = gateway.metadata;
  const name = nginxResourceNameOf(gateway, config);
  const labels = labelsFor(gateway, config);
  const { annotations, labels: own } = spec.infrastructure ?? {};
  const ownerReferences = [controllerReference(gateway)];
  const meta = (suffix = ''): ObjectMeta => ({
    name: `${name}${suffix}`,
    namespace,
    labels: { ...labels, ...own },
    ...(annotations ? { annotations } : {}),
    ownerReferences,
  });
  const configMap = (suffix: string, data: Record<string, string>): DesiredObject => ({
    resource: 'configmaps',
    object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: meta(suffix), data },
  });
  const ports = [...new Set((spec.listeners as Json[]).map(({ port }) => port as number))].sort((a, b) => a - b);
  const { replicas } = config.proxy.kubernetes?.deployment ?? {};
  return [
    {
      resource: 'secrets',
      object: { apiVersion: 'v1', kind: 'Secret', metadata: meta('-agent-tls'), type: 'kubernetes.io/tls', data: keys },
    },
    configMap('-includes-bootstrap', { 'main.conf': 'error_log stderr info;\n' }),
    configMap('-agent-config', {
      'nginx-agent.conf': `command:\n    server:\n        host: ${config.server}\n        port: 443\n`,
    }),
    {
      resource: 'serviceaccounts',
      object: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: meta(), automountServiceAccountToken: false },
    },
    {
      resource: 'services',
      object: {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: meta(),
        spec: buildServiceSpec(ports, labels, config),
      },
    },
    {
      resource: 'deployments.apps',
      object: {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: meta(),
        spec: {
          ...(replicas === undefined ? {} : { replicas }),
          selector: { matchLabels: labels },
          template: { metadata: { labels: { ...labels, ...own } }, spec: podSpec(name, ports, config) },
        },
      },
    },
  ];
}

/** Whether `found` contains everything in `wanted`. Fields added by the API server are ignored. */
function containsFields(found: Json, desired: Json): boolean {
  if (Array.isArray(desired))
    return (
      Array.isArray(found) &&
      found.length === desired.length &&
      desired.every((each, i) => containsFields(found[i], each))
    );
  if (typeof desired !== 'object' || desired === null) return deepEqual(found, desired);
  return (
    typeof found === 'object' &&
    found !== null &&
    Object.entries(desired).every(([name, value]) => containsFields(found[name], value))
  );
}

/** Creates missing objects and updates those that have drifted. Returns the names of the objects written. */
export function provisionNginx(
  client: Client,
  gateway: KubeObject,
  config: NginxProvisionerConfig,
  keys: SecretData,
): string[] {
  return buildDesiredObjects(gateway, config, keys).flatMap(({ resource, object }) => {
    const found = client.find(resource, object.metadata.name, object.metadata.namespace);
    if (found && containsFields(found, object)) return [];
    if (!found) client.create(resource, object);
    else {
      client.update(resource, found, (draft) => {
        const { metadata, ...rest } = object;
        const { labels, annotations } = draft.metadata;
        Object.assign(draft.metadata, metadata, { labels: { ...labels, ...metadata.labels } });
        if (annotations) draft.metadata.annotations = { ...annotations, ...metadata.annotations };
        for (const [name, value] of Object.entries(rest))
          draft[name] = name === 'spec' ? { ...draft.spec, ...value } : value;
      });
    }
    return [`${object.metadata.name} (${object.kind})`];
  });
}
