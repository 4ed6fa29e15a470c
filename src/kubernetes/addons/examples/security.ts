// Documentation examples for security contexts, RBAC, certificates and auditing.
import { toYaml } from '#lib/yaml/yaml.ts';
import { binding, container, type DocsExamples, mounts, pod, role, rule, withPorts } from './builders.ts';

const readVerbs = ['get', 'watch', 'list'];
const certificates = 'certificates.k8s.io';
const signerRole = (name: string, subresource: string, verb: string) =>
  role(name, [
    rule(certificates, ['certificatesigningrequests'], ['get', 'list', 'watch']),
    rule(certificates, [`certificatesigningrequests/${subresource}`], ['update']),
    rule(certificates, ['signers'], [verb], ['example.com/my-signer-name']),
  ]);
const secretReader = { kind: 'ClusterRole', name: 'secret-reader' };
const noEscalation = { securityContext: { allowPrivilegeEscalation: false } };
const groupsPod = (more: object) =>
  pod(
    'security-context-demo',
    [
      container('sec-ctx-demo', 'registry.k8s.io/e2e-test-images/agnhost:2.45', {
        command: ['sh', '-c', 'sleep 1h'],
        ...noEscalation,
      }),
    ],
    { securityContext: { runAsUser: 1000, runAsGroup: 3000, supplementalGroups: [4000], ...more } },
  );
const coreResources = (...resources: string[]) => ({ resources: [{ group: '', resources }] });
const auditRules = [
  { level: 'RequestResponse', ...coreResources('pods') },
  { level: 'Metadata', ...coreResources('pods/log', 'pods/status') },
  { level: 'None', resources: [{ group: '', resources: ['configmaps'], resourceNames: ['controller-leader'] }] },
  { level: 'None', users: ['system:kube-proxy'], verbs: ['watch'], ...coreResources('endpoints', 'services') },
  { level: 'None', userGroups: ['system:authenticated'], nonResourceURLs: ['/api*', '/version'] },
  { level: 'Request', ...coreResources('configmaps'), namespaces: ['kube-system'] },
  { level: 'Metadata', ...coreResources('secrets', 'configmaps') },
  { level: 'Request', resources: [{ group: '' }, { group: 'extensions' }] },
  { level: 'Metadata', omitStages: ['RequestReceived'] },
];
const signingProfile = {
  usages: ['digital signature', 'key encipherment', 'server auth'],
  expiry: '876000h',
  ca_constraint: { is_ca: false },
};

export const securityExamples: DocsExamples = {
  'pods/security/security-context': pod(
    'security-context-demo',
    [
      container('sec-ctx-demo', 'busybox:1.28', {
        command: ['sh', '-c', 'sleep 1h'],
        ...mounts(['sec-ctx-vol', '/data/demo']),
        securityContext: { allowPrivilegeEscalation: false },
      }),
    ],
    {
      securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] },
      volumes: [{ name: 'sec-ctx-vol', emptyDir: {} }],
    },
  ),
  'pods/security/security-context-2': pod(
    'security-context-demo-2',
    [
      container('sec-ctx-demo-2', 'gcr.io/google-samples/hello-app:2.0', {
        securityContext: { runAsUser: 2000, allowPrivilegeEscalation: false },
      }),
    ],
    { securityContext: { runAsUser: 1000 } },
  ),
  'pods/security/security-context-3': pod('security-context-demo-3', [
    container('sec-ctx-3', 'gcr.io/google-samples/hello-app:2.0'),
  ]),
  'pods/security/security-context-4': pod('security-context-demo-4', [
    container('sec-ctx-4', 'gcr.io/google-samples/hello-app:2.0', {
      securityContext: { capabilities: { add: ['NET_ADMIN', 'SYS_TIME'] } },
    }),
  ]),
  'pods/security/security-context-5': groupsPod({}),
  'pods/security/security-context-6': groupsPod({ supplementalGroupsPolicy: 'Strict' }),
  'pods/user-namespaces-stateless': pod('userns', [container('shell', 'debian', { command: ['sleep', 'infinity'] })], {
    hostUsers: false,
  }),
  'security/example-baseline-pod': pod('nginx', [container('nginx', 'nginx', withPorts(80))]),

  'access/simple-role': role('pod-reader', [rule('', ['pods'], readVerbs)], { namespace: 'default' }),
  'access/simple-clusterrole': role('secret-reader', [rule('', ['secrets'], readVerbs)]),
  'access/simple-rolebinding-with-role': binding(
    'read-pods',
    { kind: 'User', name: 'jane' },
    { kind: 'Role', name: 'pod-reader' },
    'default',
  ),
  'access/simple-rolebinding-with-clusterrole': binding(
    'read-secrets',
    { kind: 'User', name: 'dave' },
    secretReader,
    'development',
  ),
  'access/simple-clusterrolebinding': binding('read-secrets-global', { kind: 'Group', name: 'manager' }, secretReader),
  'access/endpoints-aggregated': role(
    'custom:aggregate-to-edit:endpoints',
    [rule('', ['endpoints'], ['create', 'delete', 'deletecollection', 'patch', 'update'])],
    {
      annotations: {
        'kubernetes.io/description': 'Lets the edit and admin roles write Endpoints. See CVE-2021-25740.',
      },
      labels: { 'rbac.authorization.k8s.io/aggregate-to-edit': 'true' },
    },
  ),
  'access/certificate-signing-request/clusterrole-create': role('csr-creator', [
    rule(certificates, ['certificatesigningrequests'], ['create', 'get', 'list', 'watch']),
  ]),
  'access/certificate-signing-request/clusterrole-approve': signerRole('csr-approver', 'approval', 'approve'),
  'access/certificate-signing-request/clusterrole-sign': signerRole('csr-signer', 'status', 'sign'),

  'tls/server-signing-config.json': `${JSON.stringify({ signing: { default: signingProfile } }, null, 4)}\n`,
  'audit/audit-policy.yaml': toYaml({
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Policy',
    omitStages: ['RequestReceived'],
    rules: auditRules,
  }),
};
