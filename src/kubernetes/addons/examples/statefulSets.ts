// Documentation examples for StatefulSets and disruption budgets.
import { envVars } from '../objects.ts';
import {
  claimSpec,
  container,
  type DocsExamples,
  envFromField,
  labeled,
  mounts,
  object,
  service,
  withResources,
  withShellCommand,
  workload,
} from './builders.ts';

const web = (mode: object, tag: string) => [
  service('nginx', { app: 'nginx' }, [{ port: 80, name: 'web' }], {
    metadata: { labels: { app: 'nginx' } },
    clusterIP: 'None',
  }),
  workload(
    'StatefulSet',
    'web',
    { app: 'nginx' },
    [
      container('nginx', `registry.k8s.io/nginx-slim:${tag}`, {
        ports: [{ containerPort: 80, name: 'web' }],
        ...mounts(['www', '/usr/share/nginx/html']),
      }),
    ],
    {
      serviceName: 'nginx',
      ...mode,
      replicas: 2,
      volumeClaimTemplates: [
        {
          metadata: { name: 'www' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
        },
      ],
    },
  ),
];
const zookeeperPorts = {
  client: { port: 2181, name: 'client' },
  server: { port: 2888, name: 'server' },
  election: { port: 3888, name: 'leader-election' },
};
const zookeeperProbe = {
  exec: { command: ['sh', '-c', 'zookeeper-ready 2181'] },
  initialDelaySeconds: 10,
  timeoutSeconds: 5,
};
const ensemble =
  '--servers=3 --data_dir=/var/lib/zookeeper/data --data_log_dir=/var/lib/zookeeper/data/log --conf_dir=/opt/zookeeper/conf --client_port=2181 --election_port=3888 --server_port=2888 --tick_time=2000 --init_limit=10 --sync_limit=5 --heap=512M --max_client_cnxns=60 --snap_retain_count=3 --purge_interval=12 --max_session_timeout=40000 --min_session_timeout=4000 --log_level=INFO';
const zookeeper = container('kubernetes-zookeeper', 'registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10', {
  imagePullPolicy: 'Always',
  ...withResources({ memory: '1Gi', cpu: '0.5' }),
  ports: Object.values(zookeeperPorts).map(({ port, name }) => ({ containerPort: port, name })),
  command: ['sh', '-c', `start-zookeeper ${ensemble}`],
  readinessProbe: zookeeperProbe,
  livenessProbe: zookeeperProbe,
  ...mounts(['datadir', '/var/lib/zookeeper']),
});

const zookeeperBudget = (limit: object) =>
  object('policy/v1', 'PodDisruptionBudget', 'zk-pdb', {
    spec: { ...limit, selector: { matchLabels: { app: 'zookeeper' } } },
  });
const cassandraResources = { cpu: '500m', memory: '1Gi' };
const cassandra = container('cassandra', 'gcr.io/google-samples/cassandra:v13', {
  imagePullPolicy: 'Always',
  ports: Object.entries({ 'intra-node': 7000, 'tls-intra-node': 7001, jmx: 7199, cql: 9042 }).map(
    ([name, containerPort]) => ({ containerPort, name }),
  ),
  ...withResources(cassandraResources, cassandraResources),
  securityContext: { capabilities: { add: ['IPC_LOCK'] } },
  lifecycle: { preStop: { exec: withShellCommand('nodetool drain') } },
  env: [
    ...envVars({
      MAX_HEAP_SIZE: '512M',
      HEAP_NEWSIZE: '100M',
      CASSANDRA_SEEDS: 'cassandra-0.cassandra.default.svc.cluster.local',
      CASSANDRA_CLUSTER_NAME: 'K8Demo',
      CASSANDRA_DC: 'DC1-K8Demo',
      CASSANDRA_RACK: 'Rack1-K8Demo',
    }),
    envFromField('POD_IP', 'status.podIP'),
  ],
  readinessProbe: {
    exec: { command: ['/bin/bash', '-c', '/ready-probe.sh'] },
    initialDelaySeconds: 15,
    timeoutSeconds: 5,
  },
  ...mounts(['cassandra-data', '/cassandra_data']),
});

export const statefulSetExamples: DocsExamples = {
  'application/web/web': web({}, '0.21'),
  'application/web/web-parallel': web({ podManagementPolicy: 'Parallel' }, '0.24'),
  'application/zookeeper/zookeeper': [
    service('zk-hs', { app: 'zk' }, [zookeeperPorts.server, zookeeperPorts.election], {
      metadata: { labels: { app: 'zk' } },
      clusterIP: 'None',
    }),
    service('zk-cs', { app: 'zk' }, [zookeeperPorts.client], { metadata: { labels: { app: 'zk' } } }),
    object('policy/v1', 'PodDisruptionBudget', 'zk-pdb', {
      spec: { selector: { matchLabels: { app: 'zk' } }, maxUnavailable: 1 },
    }),
    workload('StatefulSet', 'zk', { app: 'zk' }, [zookeeper], {
      serviceName: 'zk-hs',
      replicas: 3,
      updateStrategy: { type: 'RollingUpdate' },
      podManagementPolicy: 'OrderedReady',
      pod: {
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              {
                labelSelector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['zk'] }] },
                topologyKey: 'kubernetes.io/hostname',
              },
            ],
          },
        },
        securityContext: { runAsUser: 1000, fsGroup: 1000 },
      },
      volumeClaimTemplates: [
        {
          metadata: { name: 'datadir' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } },
        },
      ],
    }),
  ],

  'policy/zookeeper-pod-disruption-budget-maxunavailable': zookeeperBudget({ maxUnavailable: 1 }),
  'policy/zookeeper-pod-disruption-budget-minavailable': zookeeperBudget({ minAvailable: 2 }),
  'application/cassandra/cassandra-service': service('cassandra', { app: 'cassandra' }, [{ port: 9042 }], {
    ...labeled({ app: 'cassandra' }),
    clusterIP: 'None',
  }),
  'application/cassandra/cassandra-statefulset': [
    workload('StatefulSet', 'cassandra', { app: 'cassandra' }, [cassandra], {
      ...labeled({ app: 'cassandra' }),
      serviceName: 'cassandra',
      replicas: 3,
      pod: { terminationGracePeriodSeconds: 500 },
      volumeClaimTemplates: [{ metadata: { name: 'cassandra-data' }, spec: claimSpec('1Gi', 'fast') }],
    }),
    object('storage.k8s.io/v1', 'StorageClass', 'fast', {
      provisioner: 'k8s.io/minikube-hostpath',
      parameters: { type: 'pd-ssd' },
    }),
  ],
};
