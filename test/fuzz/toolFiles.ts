// Files that a user passes to a tool, other than those in ../damage/targets.ts.
import type { Json } from '#lib/json.ts';
import type { Target } from '../damage/targets.ts';

const file = (works: string, source: string, sample: Json, setup?: string): Target => ({
  reader: works,
  source,
  format: source.endsWith('.json') ? 'json' : 'yaml',
  sample: JSON.stringify(sample),
  works,
  error: /./,
  rejects: [],
  accepts: [],
  ...(setup && { setup }),
});

const chart = {
  apiVersion: 'v2',
  name: 'web',
  version: '1.0.0',
  appVersion: '1.29',
  kubeVersion: '>=1.20.0',
  type: 'application',
  keywords: ['web'],
  maintainers: [{ name: 'ada' }],
  annotations: { a: 'b' },
  dependencies: [{ name: 'sub', version: '0.1.0', condition: 'sub.enabled', tags: ['a'], 'import-values': ['data'] }],
};
const helm = (path: string): string =>
  `cp /root/${path} /root/web; helm lint /root/web; helm dependency list /root/web; helm template /root/web`;
const createChart = 'helm create /root/web && helm create /root/web/charts/sub';

const sandbox = {
  metadata: { name: 'box', namespace: 'default', uid: 'box', attempt: 1 },
  labels: { a: 'b' },
  linux: {},
};
const container = {
  metadata: { name: 'busy' },
  image: { image: 'busybox' },
  command: ['sleep', '9'],
  envs: [{ key: 'A', value: 'b' }],
};
const createContainer =
  'crictl pull busybox; crictl create $(crictl runp /root/pod.json) /root/container.json /root/pod.json';
const request = { CN: 'web', hosts: ['web.example'], names: [{ O: 'dev' }], key: { algo: 'ecdsa', size: 256 } };

export const toolFiles: readonly Target[] = [
  file(helm('Chart.yaml'), '/root/Chart.yaml', chart, createChart),
  file(
    helm('values.schema.json'),
    '/root/values.schema.json',
    {
      type: 'object',
      required: ['image'],
      properties: {
        replicaCount: { type: 'integer', minimum: 1, enum: [1] },
        image: { anyOf: [{ $ref: '#/$defs/a' }] },
      },
      $defs: { a: { properties: { repository: { pattern: '^n' } } } },
    },
    createChart,
  ),
  file(
    'helm template /root/web -f /root/values.yaml',
    '/root/values.yaml',
    {
      image: { tag: 'a' },
      global: { a: 'b' },
      sub: { replicaCount: 2 },
      ingress: { enabled: true, hosts: [{ host: 'a' }] },
    },
    createChart,
  ),
  file(
    'export HELM_REPOSITORY_CONFIG=/root/repositories.yaml; helm search repo; helm repo update; helm repo list',
    '/root/repositories.yaml',
    {
      repositories: [{ name: 'bitnami', url: 'https://charts.bitnami.com/bitnami' }],
    },
  ),
  file('export KUBERC=/root/kuberc; kubectl kuberc view; kubectl get nodes; kubectl pods', '/root/kuberc', {
    apiVersion: 'kubectl.config.k8s.io/v1beta1',
    kind: 'Preference',
    defaults: [{ command: 'get', options: [{ name: 'output', default: 'name' }] }],
    aliases: [{ name: 'pods', command: 'get', prependArgs: ['pods'], options: [{ name: 'output', default: 'wide' }] }],
  }),
  file(
    'kubectl debug web --image=busybox --profile=general --custom=/root/profile.yaml',
    '/root/profile.yaml',
    { env: [{ name: 'A', value: 'b' }], securityContext: { capabilities: { add: ['NET_ADMIN'] } } },
    'kubectl run web --image=nginx',
  ),
  file(createContainer, '/root/pod.json', sandbox, `echo '${JSON.stringify(container)}' > /root/container.json`),
  file(createContainer, '/root/container.json', container, `echo '${JSON.stringify(sandbox)}' > /root/pod.json`),
  file('cfssl genkey /root/csr.json', '/root/csr.json', request, 'apt-get update && apt-get install -y golang-cfssl'),
];
