// A kustomization that uses every simulated field and every kind of file, by path.
import type { Json } from '#lib/json.ts';

const web = { apiVersion: 'apps/v1', kind: 'Deployment' };
const replacement = {
  source: { kind: 'Deployment', fieldPath: 'metadata.labels.app', options: { delimiter: '-', index: 0 } },
  targets: [
    {
      select: { kind: 'Thing' },
      reject: [{ name: 'other' }],
      fieldPaths: ['spec.note'],
      options: { create: true, delimiter: '/', index: 1 },
    },
  ],
};

export const kustomizationFiles: Readonly<Record<string, Json>> = {
  'kustomization.yaml': {
    apiVersion: 'kustomize.config.k8s.io/v1beta1',
    kind: 'Kustomization',
    resources: ['web.yaml', 'list.yaml'],
    components: ['component'],
    namespace: 'shop',
    namePrefix: 'a-',
    nameSuffix: '-z',
    commonLabels: { team: 'a' },
    commonAnnotations: { note: 'a' },
    labels: [{ pairs: { tier: 'web' }, includeTemplates: true, fields: [{ path: 'spec/labels', kind: 'Thing' }] }],
    images: [{ name: 'nginx', newName: 'httpd', newTag: 'alpine' }],
    replicas: [{ name: 'web', count: 2 }],
    configMapGenerator: [{ name: 'conf', literals: ['a=b'], files: ['web.yaml'], options: { labels: { a: 'b' } } }],
    secretGenerator: [{ name: 'key', type: 'Opaque', literals: ['a=b'] }],
    generatorOptions: { annotations: { a: 'b' }, disableNameSuffixHash: false },
    patches: [
      { path: 'merge.yaml', options: { allowNameChange: true } },
      { path: 'operations.yaml', target: { kind: 'Deployment', labelSelector: 'app=web' } },
    ],
    patchesStrategicMerge: ['merge.yaml'],
    replacements: [replacement, { path: 'replacement.yaml' }],
    sortOptions: { order: 'legacy', legacySortOptions: { orderFirst: ['Secret'], orderLast: ['Thing'] } },
  },
  'component/kustomization.yaml': { kind: 'Component', commonAnnotations: { from: 'component' } },
  'web.yaml': {
    ...web,
    metadata: { name: 'web', namespace: 'default', labels: { app: 'web' }, annotations: { a: 'b' } },
    spec: {
      replicas: 1,
      selector: { matchLabels: { app: 'web' } },
      template: {
        spec: {
          containers: [
            { name: 'web', image: 'nginx', args: ['$(WEB)'], envFrom: [{ configMapRef: { name: 'conf' } }] },
          ],
        },
      },
    },
  },
  'list.yaml': {
    apiVersion: 'v1',
    kind: 'List',
    items: [
      {
        apiVersion: 'example.com/v1',
        kind: 'Thing',
        metadata: { name: 'thing' },
        spec: { note: 'a/b', ref: { name: 'conf' } },
      },
      {
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'RoleBinding',
        metadata: { name: 'view' },
        roleRef: { kind: 'ClusterRole', name: 'view' },
        subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
      },
    ],
  },
  'merge.yaml': {
    ...web,
    metadata: { name: 'web' },
    spec: { $patch: 'merge', template: { spec: { containers: [{ name: 'web', ports: [{ containerPort: 80 }] }] } } },
  },
  'operations.yaml': [
    { op: 'replace', path: '/metadata', value: { name: 'web', labels: { app: 'web' } } },
    { op: 'copy', from: '/spec/replicas', path: '/spec/minReadySeconds' },
  ],
  'replacement.yaml': [replacement],
};
