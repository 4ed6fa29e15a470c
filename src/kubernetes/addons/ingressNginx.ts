// The ingress-nginx manifest: an Ingress controller with embedded nginx, and an admission webhook that validates
// Ingresses.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import {
  type AddonLabels,
  account,
  buildMetadata,
  clusterRole,
  configMap,
  envVars,
  fieldRefEnvVars,
  namespaceObject,
  roleBinding,
  rule,
  workload,
} from './objects.ts';

const name = 'ingress-nginx';
const instance: AddonLabels = { 'app.kubernetes.io/instance': name, 'app.kubernetes.io/name': name };
const controller = `${name}-controller`;
const admission = `${name}-admission`;
const read = ['get', 'list', 'watch'];

const roleRules = [
  rule([''], ['namespaces'], ['get']),
  rule([''], ['configmaps', 'pods', 'secrets', 'endpoints'], read),
  rule([''], ['services'], read),
  rule(['networking.k8s.io'], ['ingresses'], read),
  rule(['networking.k8s.io'], ['ingresses/status'], ['update']),
  rule(['networking.k8s.io'], ['ingressclasses'], read),
  { ...rule(['coordination.k8s.io'], ['leases'], ['get', 'update']), resourceNames: ['ingress-nginx-leader'] },
  rule(['coordination.k8s.io'], ['leases'], ['create']),
  rule([''], ['events'], ['create', 'patch']),
  rule(['discovery.k8s.io'], ['endpointslices'], ['list', 'watch', 'get']),
];

const clusterRoleRules = [
  rule([''], ['configmaps', 'endpoints', 'nodes', 'pods', 'secrets', 'namespaces'], ['list', 'watch']),
  rule(['coordination.k8s.io'], ['leases'], ['list', 'watch']),
  rule([''], ['nodes'], ['get']),
  rule([''], ['services'], read),
  rule(['networking.k8s.io'], ['ingresses'], read),
  rule([''], ['events'], ['create', 'patch']),
  rule(['networking.k8s.io'], ['ingresses/status'], ['update']),
  rule(['networking.k8s.io'], ['ingressclasses'], read),
  rule(['discovery.k8s.io'], ['endpointslices'], ['list', 'watch', 'get']),
];

interface IngressNginxOptions {
  version?: string;
  className?: string;
  /** The type of the controller's Service. A bare-metal cluster may have no load balancer. */
  service?: 'LoadBalancer' | 'NodePort';
}

function controllerPod({ version, className, service }: Required<IngressNginxOptions>): Json {
  const probe = (failureThreshold: number): Json => ({
    failureThreshold,
    httpGet: { path: '/healthz', port: 10254, scheme: 'HTTP' },
    initialDelaySeconds: 10,
    periodSeconds: 10,
    successThreshold: 1,
    timeoutSeconds: 1,
  });
  return {
    containers: [
      {
        name: 'controller',
        image: `registry.k8s.io/ingress-nginx/controller:${version}`,
        imagePullPolicy: 'IfNotPresent',
        args: [
          '/nginx-ingress-controller',
          ...(service === 'LoadBalancer' ? [`--publish-service=$(POD_NAMESPACE)/${controller}`] : []),
          '--election-id=ingress-nginx-leader',
          '--controller-class=k8s.io/ingress-nginx',
          `--ingress-class=${className}`,
          `--configmap=$(POD_NAMESPACE)/${controller}`,
          '--validating-webhook=:8443',
          '--validating-webhook-certificate=/usr/local/certificates/cert',
          '--validating-webhook-key=/usr/local/certificates/key',
        ],
        env: [
          ...fieldRefEnvVars({ POD_NAME: 'metadata.name', POD_NAMESPACE: 'metadata.namespace' }),
          ...envVars({ LD_PRELOAD: '/usr/local/lib/libmimalloc.so' }),
        ],
        lifecycle: { preStop: { exec: { command: ['/wait-shutdown'] } } },
        livenessProbe: probe(5),
        readinessProbe: probe(3),
        ports: Object.entries({ http: 80, https: 443, webhook: 8443 }).map(([port, containerPort]) => ({
          containerPort,
          name: port,
          protocol: 'TCP',
        })),
        resources: { requests: { cpu: '100m', memory: '90Mi' } },
        securityContext: {
          allowPrivilegeEscalation: false,
          capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
          readOnlyRootFilesystem: false,
          runAsGroup: 82,
          runAsNonRoot: true,
          runAsUser: 101,
          seccompProfile: { type: 'RuntimeDefault' },
        },
        volumeMounts: [{ mountPath: '/usr/local/certificates/', name: 'webhook-cert', readOnly: true }],
      },
    ],
    dnsPolicy: 'ClusterFirst',
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    serviceAccountName: name,
    terminationGracePeriodSeconds: 300,
    volumes: [{ name: 'webhook-cert', secret: { secretName: admission } }],
  };
}

/**
 * Builds the Job that creates the webhook's certificate, or the one that patches the webhook configuration so that the
 * API server trusts it.
 */
const certgen = (action: 'create' | 'patch', args: readonly string[], labels: AddonLabels): KubeObject => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: buildMetadata(`${admission}-${action}`, name, labels),
  spec: {
    template: {
      metadata: { labels: { ...labels }, name: `${admission}-${action}` },
      spec: {
        containers: [
          {
            name: action,
            image: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.5',
            imagePullPolicy: 'IfNotPresent',
            args: [action, ...args, '--namespace=$(POD_NAMESPACE)', `--secret-name=${admission}`],
            env: fieldRefEnvVars({ POD_NAMESPACE: 'metadata.namespace' }),
            securityContext: {
              allowPrivilegeEscalation: false,
              capabilities: { drop: ['ALL'] },
              readOnlyRootFilesystem: true,
              runAsGroup: 65532,
              runAsNonRoot: true,
              runAsUser: 65532,
              seccompProfile: { type: 'RuntimeDefault' },
            },
          },
        ],
        nodeSelector: { 'kubernetes.io/os': 'linux' },
        restartPolicy: 'OnFailure',
        serviceAccountName: admission,
      },
    },
    ttlSecondsAfterFinished: 0,
  },
});

const service = (own: string, labels: AddonLabels, selector: AddonLabels, spec: Json): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: buildMetadata(own, name, labels),
  spec: { ...spec, selector: { ...selector } },
});

const role = (of: string, rules: Json[], its: AddonLabels): KubeObject => ({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'Role',
  metadata: buildMetadata(of, name, its),
  rules,
});

const buildWebhookConfiguration = (labels: AddonLabels): KubeObject => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: buildMetadata(admission, undefined, labels),
  webhooks: [
    {
      admissionReviewVersions: ['v1'],
      clientConfig: {
        service: { name: `${controller}-admission`, namespace: name, path: '/networking/v1/ingresses', port: 443 },
      },
      failurePolicy: 'Fail',
      matchPolicy: 'Equivalent',
      name: 'validate.nginx.ingress.kubernetes.io',
      rules: [
        {
          apiGroups: ['networking.k8s.io'],
          apiVersions: ['v1'],
          operations: ['CREATE', 'UPDATE'],
          resources: ['ingresses'],
        },
      ],
      sideEffects: 'None',
    },
  ],
});

export function ingressNginx(options: IngressNginxOptions = {}): KubeObject[] {
  const all = { version: 'v1.14.1', className: 'nginx', service: 'LoadBalancer' as const, ...options };
  const common = { ...instance, 'app.kubernetes.io/part-of': name, 'app.kubernetes.io/version': all.version.slice(1) };
  const labels = { 'app.kubernetes.io/component': 'controller', ...common };
  const webhook = { 'app.kubernetes.io/component': 'admission-webhook', ...common };
  const selector = { 'app.kubernetes.io/component': 'controller', ...instance };
  return [
    namespaceObject(name, instance),
    { ...account(name, name, labels), automountServiceAccountToken: true },
    { ...account(admission, name, webhook), automountServiceAccountToken: true },
    role(name, roleRules, labels),
    role(admission, [rule([''], ['secrets'], ['get', 'create'])], webhook),
    clusterRole(name, clusterRoleRules, common),
    clusterRole(
      admission,
      [rule(['admissionregistration.k8s.io'], ['validatingwebhookconfigurations'], ['get', 'update'])],
      webhook,
    ),
    roleBinding(name, name, [name, name], { in: name, role: 'Role', labels }),
    roleBinding(admission, admission, [admission, name], { in: name, role: 'Role', labels: webhook }),
    roleBinding(name, name, [name, name], { labels: common }),
    roleBinding(admission, admission, [admission, name], { labels: webhook }),
    { ...configMap(controller, name, {}, labels), data: null },
    service(controller, labels, selector, {
      ...(all.service === 'LoadBalancer' ? { externalTrafficPolicy: 'Local' } : {}),
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
      ports: Object.entries({ http: 80, https: 443 }).map(([port, number]) => ({
        appProtocol: port,
        name: port,
        port: number,
        protocol: 'TCP',
        targetPort: port,
      })),
      type: all.service,
    }),
    service(`${controller}-admission`, labels, selector, {
      ports: [{ appProtocol: 'https', name: 'https-webhook', port: 443, targetPort: 'webhook' }],
      type: 'ClusterIP',
    }),
    workload('Deployment', buildMetadata(controller, name, labels), selector, controllerPod(all), {
      minReadySeconds: 0,
      revisionHistoryLimit: 10,
      strategy: { rollingUpdate: { maxUnavailable: 1 }, type: 'RollingUpdate' },
      template: { metadata: { labels: { ...labels } } },
    }),
    certgen('create', [`--host=${controller}-admission,${controller}-admission.$(POD_NAMESPACE).svc`], webhook),
    certgen('patch', [`--webhook-name=${admission}`, '--patch-mutating=false', '--patch-failure-policy=Fail'], webhook),
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IngressClass',
      metadata: buildMetadata(all.className, undefined, labels),
      spec: { controller: 'k8s.io/ingress-nginx' },
    },
    buildWebhookConfiguration(webhook),
  ];
}
