// The metrics-server manifest. It provides node and Pod resource usage for `kubectl top` and the
// HorizontalPodAutoscaler.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { account, buildMetadata, clusterRole, roleBinding, rule, workload } from './objects.ts';

function podSpec(version: string, flags: readonly string[]): Json {
  const probe = (path: string, initialDelaySeconds?: number): Json => ({
    failureThreshold: 3,
    httpGet: { path, port: 'https', scheme: 'HTTPS' },
    ...(initialDelaySeconds ? { initialDelaySeconds } : {}),
    periodSeconds: 10,
  });
  return {
    containers: [
      {
        name: 'metrics-server',
        image: `registry.k8s.io/metrics-server/metrics-server:${version}`,
        args: [
          '--cert-dir=/tmp',
          '--secure-port=10250',
          '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
          '--kubelet-use-node-status-port',
          '--metric-resolution=15s',
          ...flags,
        ],
        imagePullPolicy: 'IfNotPresent',
        livenessProbe: probe('/livez'),
        ports: [{ containerPort: 10250, name: 'https', protocol: 'TCP' }],
        readinessProbe: probe('/readyz', 20),
        resources: { requests: { cpu: '100m', memory: '200Mi' } },
        securityContext: {
          allowPrivilegeEscalation: false,
          capabilities: { drop: ['ALL'] },
          readOnlyRootFilesystem: true,
          runAsNonRoot: true,
          runAsUser: 1000,
          seccompProfile: { type: 'RuntimeDefault' },
        },
        volumeMounts: [{ mountPath: '/tmp', name: 'tmp-dir' }],
      },
    ],
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    priorityClassName: 'system-cluster-critical',
    serviceAccountName: 'metrics-server',
    volumes: [{ emptyDir: {}, name: 'tmp-dir' }],
  };
}

/**
 * The published manifest does not trust self-signed kubelet certificates: the administrator must add
 * `--kubelet-insecure-tls`.
 */
export function metricsServer(version = 'v0.8.0', flags: readonly string[] = []): KubeObject[] {
  const labels = { 'k8s-app': 'metrics-server' };
  const namespace = 'kube-system';
  const owner: [string, string] = ['metrics-server', namespace];
  const aggregate = Object.fromEntries(
    ['admin', 'edit', 'view'].map((name) => [`rbac.authorization.k8s.io/aggregate-to-${name}`, 'true']),
  );
  return [
    account('metrics-server', namespace, labels),
    clusterRole(
      'system:aggregated-metrics-reader',
      [rule(['metrics.k8s.io'], ['pods', 'nodes'], ['get', 'list', 'watch'])],
      { ...labels, ...aggregate },
    ),
    clusterRole(
      'system:metrics-server',
      [rule([''], ['nodes/metrics'], ['get']), rule([''], ['pods', 'nodes'], ['get', 'list', 'watch'])],
      labels,
    ),
    roleBinding('metrics-server-auth-reader', 'extension-apiserver-authentication-reader', owner, {
      in: namespace,
      role: 'Role',
      labels,
    }),
    roleBinding('metrics-server:system:auth-delegator', 'system:auth-delegator', owner, { labels }),
    roleBinding('system:metrics-server', 'system:metrics-server', owner, { labels }),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: buildMetadata('metrics-server', namespace, labels),
      spec: {
        ports: [{ appProtocol: 'https', name: 'https', port: 443, protocol: 'TCP', targetPort: 'https' }],
        selector: labels,
      },
    },
    workload('Deployment', buildMetadata('metrics-server', namespace, labels), labels, podSpec(version, flags), {
      strategy: { rollingUpdate: { maxUnavailable: 0 } },
    }),
    {
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: buildMetadata('v1beta1.metrics.k8s.io', undefined, labels),
      spec: {
        group: 'metrics.k8s.io',
        groupPriorityMinimum: 100,
        insecureSkipTLSVerify: true,
        service: { name: 'metrics-server', namespace, port: 443 },
        version: 'v1beta1',
        versionPriority: 100,
      },
    },
  ];
}
