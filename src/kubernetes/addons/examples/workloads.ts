// Documentation examples for Deployments, ReplicaSets and their autoscalers.
import { envVars } from '../objects.ts';
import {
  container,
  type DocsExamples,
  deployment,
  labeled,
  object,
  pod,
  service,
  withPorts,
  withResources,
  workload,
} from './builders.ts';

const nginx = (version: string, more = {}) => container('nginx', `nginx:${version}`, { ...withPorts(80), ...more });
const app = { app: 'nginx' };
const nginxService = service('my-nginx-svc', app, [{ port: 80 }], { ...labeled(app), type: 'LoadBalancer' });
const appliedOnServer = (replicas?: number) =>
  deployment('nginx-deployment', replicas, app, [container('nginx', 'nginx:1.14.2')], labeled(app));
const autoscaler = (version: string, name: string, target: object, minReplicas: number, more: object) =>
  object(`autoscaling/${version}`, 'HorizontalPodAutoscaler', name, {
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', ...target }, minReplicas, maxReplicas: 10, ...more },
  });
const canaryApp = { app: 'canary-demo' };
const canaryTrack = (track: string, replicas: number, version: number) =>
  deployment(
    `canary-demo-${track}`,
    replicas,
    { ...canaryApp, track },
    [
      container('canary-demo', `gcr.io/google-samples/hello-app:${version}.0`, {
        ...withPorts(8080),
        env: envVars({ VERSION: `v${version}` }),
      }),
    ],
    labeled({ ...canaryApp, track }),
  );

export const workloadExamples: DocsExamples = {
  'application/canary/app-v1-deployment': canaryTrack('stable', 3, 1),
  'application/canary/app-v2-deployment': canaryTrack('canary', 1, 2),
  'application/canary/app-service': service(
    'canary-demo-service',
    canaryApp,
    [{ protocol: 'TCP', port: 80, targetPort: 8080 }],
    { ...labeled(canaryApp), type: 'ClusterIP' },
  ),
  'application/deployment': deployment('nginx-deployment', 2, { app: 'nginx' }, [nginx('1.14.2')]),
  'application/deployment-update': deployment('nginx-deployment', 2, { app: 'nginx' }, [nginx('1.16.1')]),
  'application/deployment-scale': deployment('nginx-deployment', 4, { app: 'nginx' }, [nginx('1.16.1')]),
  'application/simple_deployment': deployment('nginx-deployment', undefined, { app: 'nginx' }, [nginx('1.14.2')], {
    minReadySeconds: 5,
  }),
  'application/update_deployment': deployment('nginx-deployment', undefined, { app: 'nginx' }, [nginx('1.16.1')]),
  'application/nginx-with-request': deployment('nginx-deployment', 2, { app: 'nginx' }, [
    container('nginx', 'nginx', {
      ...withResources(undefined, { memory: '128Mi', cpu: '500m' }),
      ...withPorts(80),
    }),
  ]),
  'application/nginx-app': [
    nginxService,
    deployment('my-nginx', 3, { app: 'nginx' }, [nginx('1.14.2')], { metadata: { labels: { app: 'nginx' } } }),
  ],
  'application/php-apache': [
    deployment('php-apache', undefined, { run: 'php-apache' }, [
      container('php-apache', 'registry.k8s.io/hpa-example', {
        ...withPorts(80),
        ...withResources({ cpu: '200m' }, { cpu: '500m' }),
      }),
    ]),
    service('php-apache', { run: 'php-apache' }, [{ port: 80 }], { metadata: { labels: { run: 'php-apache' } } }),
  ],
  'controllers/nginx-deployment': deployment('nginx-deployment', 3, { app: 'nginx' }, [nginx('1.14.2')], {
    metadata: { labels: { app: 'nginx' } },
  }),
  'controllers/frontend': workload(
    'ReplicaSet',
    'frontend',
    { tier: 'frontend' },
    [container('php-redis', 'us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5')],
    {
      metadata: { labels: { app: 'guestbook', tier: 'frontend' } },
      replicas: 3,
    },
  ),
  'controllers/replication': object('v1', 'ReplicationController', 'nginx', {
    spec: {
      replicas: 3,
      selector: { app: 'nginx' },
      template: {
        metadata: { name: 'nginx', labels: { app: 'nginx' } },
        spec: { containers: [container('nginx', 'nginx', withPorts(80))] },
      },
    },
  }),
  'admin/snowflake-deployment': deployment(
    'snowflake',
    2,
    { app: 'snowflake' },
    [container('snowflake', 'registry.k8s.io/serve_hostname', { imagePullPolicy: 'Always' })],
    {
      metadata: { labels: { app: 'snowflake' } },
    },
  ),

  'controllers/hpa-rs': autoscaler('v1', 'frontend-scaler', { kind: 'ReplicaSet', name: 'frontend' }, 3, {
    targetCPUUtilizationPercentage: 50,
  }),
  'pods/pod-rs': [1, 2].map((n) =>
    pod(
      `pod${n}`,
      [container(`hello${n}`, `gcr.io/google-samples/hello-app:${3 - n}.0`)],
      labeled({ tier: 'frontend' }),
    ),
  ),
  'application/hpa/php-apache': autoscaler('v2', 'php-apache', { kind: 'Deployment', name: 'php-apache' }, 1, {
    metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } }],
  }),
  'application/nginx/nginx-deployment': deployment('my-nginx', 3, app, [nginx('1.14.2')]),
  'application/nginx/nginx-svc': nginxService,
  'application/ssa/nginx-deployment': appliedOnServer(3),
  'application/ssa/nginx-deployment-no-replicas': appliedOnServer(),
  'application/deployment-patch': deployment('patch-demo', 2, app, [container('patch-demo-ctr', 'nginx')], {
    pod: { tolerations: [{ effect: 'NoSchedule', key: 'dedicated', value: 'test-team' }] },
  }),
  'application/deployment-retainkeys': deployment(
    'retainkeys-demo',
    undefined,
    app,
    [container('retainkeys-demo-ctr', 'nginx')],
    { strategy: { rollingUpdate: { maxSurge: '30%' } } },
  ),
};
