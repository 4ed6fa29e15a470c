// The release manifests of cert-manager. The webhook runs, but is not registered with the API server.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import {
  account,
  buildMetadata,
  clusterRole,
  fieldRefEnvVars,
  namespaceObject,
  roleBinding,
  rule,
  workload,
} from '../objects.ts';
import { documents, type Project } from '../project.ts';
import { certManagerDefinitions, certManagerLabels } from './definitions.ts';

const namespace = 'cert-manager';

export const certManagerRules: Json[] = [
  rule(['cert-manager.io', 'acme.cert-manager.io'], ['*'], ['*']),
  rule([''], ['secrets', 'events', 'pods', 'services', 'configmaps'], ['*']),
  rule(['networking.k8s.io'], ['ingresses'], ['get', 'list', 'watch']),
];

const metricsPort = { name: 'http-metrics', port: 9402, targetPort: 9402 };

const components = [
  { component: 'cainjector', port: metricsPort, args: ['--leader-election-namespace=kube-system'] },
  {
    component: 'controller',
    port: metricsPort,
    args: ['--cluster-resource-namespace=$(POD_NAMESPACE)', '--leader-election-namespace=kube-system'],
  },
  { component: 'webhook', port: { name: 'https', port: 443, targetPort: 10250 }, args: ['--secure-port=10250'] },
];

function buildComponent({ component, port, args }: (typeof components)[number], version: string): KubeObject[] {
  const [name, app] = component === 'controller' ? [namespace, namespace] : [`cert-manager-${component}`, component];
  const selector = {
    'app.kubernetes.io/component': component,
    'app.kubernetes.io/instance': 'cert-manager',
    'app.kubernetes.io/name': app,
  };
  const labels = { ...certManagerLabels(app, version), ...selector };
  const metadata = buildMetadata(name, namespace, labels);
  const container = {
    name: `cert-manager-${component}`,
    image: `quay.io/jetstack/cert-manager-${component}:${version}`,
    args: ['--v=2', ...args],
    env: fieldRefEnvVars({ POD_NAMESPACE: 'metadata.namespace' }),
    ports: [{ name: port.name, containerPort: port.targetPort }],
  };
  const pod = { serviceAccountName: name, containers: [container] };
  return [
    account(name, namespace, labels),
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: [port], selector } },
    workload('Deployment', metadata, selector, pod, { replicas: 1, template: { metadata: { labels } } }),
  ];
}

function buildManifest(version: string): KubeObject[] {
  const role = 'cert-manager-controller';
  const labels = certManagerLabels('cert-manager', version);
  return [
    namespaceObject(namespace),
    ...certManagerDefinitions(version),
    clusterRole(role, certManagerRules, labels),
    roleBinding(role, role, ['cert-manager', namespace], { labels }),
    ...components.flatMap((component) => buildComponent(component, version)),
  ];
}

/** The project moved from the second repository to the first. */
export const certManagerProjects: readonly Project[] = ['cert-manager', 'jetstack'].map((owner) => ({
  repository: `${owner}/cert-manager`,
  tags: /^v1\.(1?\d|2[01])\.\d+$/,
  newest: 'v1.21.1',
  attached: {
    'cert-manager.yaml': (tag) => documents(buildManifest(tag)),
    'cert-manager.crds.yaml': (tag) => documents(certManagerDefinitions(tag)),
  },
}));
