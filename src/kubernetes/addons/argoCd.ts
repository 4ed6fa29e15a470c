// Argo CD's manifests: its CRDs and its seven workloads. Applications are stored, but not synced.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { buildCrd, freeFormSchema } from './definitions.ts';
import { account, buildMetadata, clusterRole, configMap, roleBinding, rule, workload } from './objects.ts';
import { documents, kustomizeDirectory, type Manifest, type Project } from './project.ts';

export const argoCdLimit = formatLimitNotice(
  'syncing with Argo CD',
  'Its Pods run, but Applications are not deployed. Use kubectl or helm.',
);

export const dexImage = { repository: 'ghcr.io/dexidp/dex', tag: 'v2.43.0' };

const common = { group: 'argoproj.io', version: 'v1alpha1', needsSpec: true, status: freeFormSchema };

export const argoCdDefinitions = (): KubeObject[] => [
  buildCrd({
    ...common,
    kind: 'Application',
    shortNames: ['app', 'apps'],
    columns: [
      { jsonPath: '.status.sync.status', name: 'Sync Status', type: 'string' },
      { jsonPath: '.status.health.status', name: 'Health Status', type: 'string' },
    ],
  }),
  buildCrd({ ...common, kind: 'ApplicationSet', shortNames: ['appset', 'appsets'] }),
  buildCrd({ ...common, kind: 'AppProject', shortNames: ['appproj', 'appprojs'] }),
];

interface ArgoCdComponent {
  name: string;
  /** Defaults to Argo CD's image, running `program`. */
  image?: string;
  program?: string;
  /** The Service's ports by name, each with its port and target port. */
  ports?: Readonly<Record<string, readonly [number, number]>>;
}

const components: readonly ArgoCdComponent[] = [
  { name: 'argocd-application-controller' },
  { name: 'argocd-applicationset-controller', ports: { metrics: [8080, 8080] } },
  { name: 'argocd-dex-server', image: `${dexImage.repository}:${dexImage.tag}`, ports: { http: [5556, 5556] } },
  { name: 'argocd-notifications-controller', program: 'argocd-notifications' },
  { name: 'argocd-redis', image: 'redis:7.2-alpine', ports: { 'tcp-redis': [6379, 6379] } },
  { name: 'argocd-repo-server', ports: { server: [8081, 8081] } },
  { name: 'argocd-server', ports: { http: [80, 8080], https: [443, 8080] } },
];

const labelsOf = (name: string) => ({ 'app.kubernetes.io/name': name, 'app.kubernetes.io/part-of': 'argocd' });

function buildComponent({ name, image, program = name, ports }: ArgoCdComponent, tag: string): KubeObject[] {
  const metadata = buildMetadata(name, undefined, labelsOf(name));
  const selector = { 'app.kubernetes.io/name': name };
  const container = image
    ? { image }
    : { image: `quay.io/argoproj/argocd:${tag}`, args: [`/usr/local/bin/${program}`] };
  const pod = { serviceAccountName: name, containers: [{ name, ...container }] };
  const isStateful = name === 'argocd-application-controller';
  const pods = workload('Deployment', metadata, selector, pod, isStateful ? { serviceName: name } : {});
  const servicePorts = Object.entries(ports ?? {}).map(([name, [port, targetPort]]) => ({ name, port, targetPort }));
  return [
    { ...account(name, ''), metadata },
    ...(ports ? [{ apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: servicePorts, selector } }] : []),
    isStateful ? { ...pods, kind: 'StatefulSet' } : pods,
  ];
}

/** As upstream, the objects have no namespace, and the bindings expect them in `argocd`. */
const install: Manifest = (tag) =>
  documents([
    ...argoCdDefinitions(),
    ...['argocd-application-controller', 'argocd-server'].flatMap((name) => [
      clusterRole(name, [rule(['*'], ['*'], ['*'])], labelsOf(name)),
      roleBinding(name, name, [name, 'argocd'], { labels: labelsOf(name) }),
    ]),
    ...['argocd-cm', 'argocd-cmd-params-cm', 'argocd-rbac-cm'].map((name) => configMap(name, '', {}, labelsOf(name))),
    ...components.flatMap((component) => buildComponent(component, tag.replace(/^release-(.*)/, 'v$1.0'))),
  ]);

const definitionFile = (name: string): [string, Manifest] => [
  `manifests/crds/${name}-crd.yaml`,
  () => documents(argoCdDefinitions().filter(({ spec }) => spec.names.singular === name)),
];

export const argoCdProject: Project = {
  repository: 'argoproj/argo-cd',
  tags: /^(v[23]\.\d+\.\d+|release-[23]\.\d+)$/,
  newest: 'v3.4.4',
  files: {
    'manifests/install.yaml': install,
    ...Object.fromEntries(['application', 'applicationset', 'appproject'].map(definitionFile)),
    ...kustomizeDirectory('manifests/cluster-install', install),
    ...kustomizeDirectory('manifests/crds', () => documents(argoCdDefinitions())),
  },
  limit: [/\/manifests\/(install|cluster-install\/resources)\.yaml/, argoCdLimit],
};
