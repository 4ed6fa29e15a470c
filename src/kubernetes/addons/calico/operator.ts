// Manifests for the Tigera operator and the custom resources that configure it.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import {
  account,
  buildMetadata,
  clusterRole,
  envVars,
  fieldRefEnvVars,
  hostPathVolumes,
  mounts,
  namespaceObject,
  roleBinding,
  rule,
  workload,
} from '../objects.ts';
import { calicoDefinitions, operatorDefinitions } from './definitions.ts';

const namespace = 'tigera-operator';
const name = 'tigera-operator';

const all = ['*'];
const rules: Json[] = [
  rule(
    [''],
    [
      'nodes',
      'namespaces',
      'pods',
      'services',
      'endpoints',
      'events',
      'configmaps',
      'secrets',
      'serviceaccounts',
      'podtemplates',
      'resourcequotas',
    ],
    all,
  ),
  rule(['apps'], ['deployments', 'daemonsets', 'statefulsets'], all),
  rule(
    ['rbac.authorization.k8s.io'],
    ['clusterroles', 'clusterrolebindings', 'roles', 'rolebindings'],
    [...all, 'bind', 'escalate'],
  ),
  rule(['operator.tigera.io', 'crd.projectcalico.org', 'projectcalico.org'], all, all),
  rule(['apiextensions.k8s.io'], ['customresourcedefinitions'], ['get', 'list', 'watch', 'create', 'update']),
  rule(['apiregistration.k8s.io'], ['apiservices'], all),
  rule(['coordination.k8s.io'], ['leases'], all),
  rule(['storage.k8s.io'], ['csidrivers'], all),
  rule(['policy'], ['poddisruptionbudgets'], all),
  rule(['scheduling.k8s.io'], ['priorityclasses'], all),
  rule(['networking.k8s.io'], ['networkpolicies'], all),
];

const podSpec = (version: string): Json => ({
  nodeSelector: { 'kubernetes.io/os': 'linux' },
  tolerations: [
    { effect: 'NoExecute', operator: 'Exists' },
    { effect: 'NoSchedule', operator: 'Exists' },
  ],
  serviceAccountName: name,
  terminationGracePeriodSeconds: 60,
  hostNetwork: true,
  dnsPolicy: 'ClusterFirstWithHostNet',
  containers: [
    {
      name,
      image: `quay.io/tigera/operator:${operatorVersionFor(version)}`,
      imagePullPolicy: 'IfNotPresent',
      command: ['operator'],
      args: ['-manage-crds=true'],
      volumeMounts: mounts({ 'var-lib-calico': '/var/lib/calico ro' }),
      env: [
        ...envVars({
          WATCH_NAMESPACE: '',
          OPERATOR_NAME: name,
          TIGERA_OPERATOR_INIT_IMAGE_VERSION: operatorVersionFor(version),
        }),
        ...fieldRefEnvVars({ POD_NAME: 'metadata.name' }),
      ],
    },
  ],
  volumes: hostPathVolumes({ 'var-lib-calico': '/var/lib/calico' }),
});

const operators: Readonly<Record<number, number>> = { 25: 29, 26: 30, 27: 32, 28: 34, 29: 36, 30: 38, 31: 40, 32: 42 };

/** Returns the operator version for a Calico version. Minor versions map one to one, and patch numbers are equal. */
function operatorVersionFor(version: string): string {
  const [, minor = 0, patch = 0] = version.split('.').map(Number);
  return `v1.${operators[minor] ?? minor + 4}.${patch}`;
}

/** Returns the Calico version for an operator version. */
export function calicoVersionFor(operator: string): string {
  const [, own = 0, patch = 0] = operator.split('.').map(Number);
  const minor = Object.keys(operators).find((each) => operators[Number(each)] === own) ?? own - 4;
  return `v3.${minor}.${patch}`;
}

/** Since Calico 3.30, the CRDs ship in a separate manifest. */
export const hasSeparateCrdManifest = (version: string): boolean => Number(version.split('.')[1]) >= 30;

export const tigeraDefinitions = (): KubeObject[] => [...calicoDefinitions(), ...operatorDefinitions()];

export const tigeraOperator = (version: string): KubeObject[] => [
  namespaceObject(namespace, { name: namespace, 'pod-security.kubernetes.io/enforce': 'privileged' }),
  ...(hasSeparateCrdManifest(version) ? [] : tigeraDefinitions()),
  account(name, namespace),
  clusterRole(name, rules),
  roleBinding(name, name, [name, namespace]),
  workload('Deployment', buildMetadata(name, namespace, { 'k8s-app': name }), { name }, podSpec(version), {
    replicas: 1,
    template: { metadata: { labels: { 'k8s-app': name } } },
  }),
];

export function customResources(version: string): KubeObject[] {
  const resource = (kind: string, spec: Json = {}): KubeObject => ({
    apiVersion: 'operator.tigera.io/v1',
    kind,
    metadata: { name: 'default' },
    spec,
  });
  const pool = {
    blockSize: 26,
    cidr: '192.168.0.0/16',
    encapsulation: 'VXLANCrossSubnet',
    natOutgoing: 'Enabled',
    nodeSelector: 'all()',
  };
  return [
    resource('Installation', {
      calicoNetwork: { ipPools: [hasSeparateCrdManifest(version) ? { name: 'default-ipv4-ippool', ...pool } : pool] },
    }),
    resource('APIServer'),
    ...(hasSeparateCrdManifest(version) ? [resource('Goldmane'), resource('Whisker')] : []),
  ];
}
