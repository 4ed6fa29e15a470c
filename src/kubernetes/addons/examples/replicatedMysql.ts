// Documentation examples for a replicated MySQL StatefulSet. Its replicas start empty and replicate everything from the
import { envVars } from '../objects.ts';
import {
  claimSpec,
  config,
  container,
  type DocsExamples,
  emptyDir,
  labeled,
  mounts,
  service,
  withResources,
  workload,
} from './builders.ts';

// primary, whereas the documentation's manifest first clones a backup with xtrabackup.

const labels = { app: 'mysql', 'app.kubernetes.io/name': 'mysql' };
const port = { name: 'mysql', port: 3306 };
const xtrabackup = 'gcr.io/google-samples/xtrabackup:1.0';
const dataMounts = {
  volumeMounts: [
    { name: 'data', mountPath: '/var/lib/mysql', subPath: 'mysql' },
    { name: 'conf', mountPath: '/etc/mysql/conf.d' },
  ],
};
const script = (...lines: string[]) => ({
  command: ['bash', '-c', ['set -e', 'ordinal=${HOSTNAME##*-}', ...lines, ''].join('\n')],
});

const initContainers = [
  container('init-mysql', 'mysql:5.7', {
    ...script(
      'printf "[mysqld]\\nserver-id=%d\\n" $((100 + ordinal)) > /mnt/conf.d/server-id.cnf',
      'if [ "$ordinal" = 0 ]; then role=primary; else role=replica; fi',
      'cp /mnt/config-map/$role.cnf /mnt/conf.d/',
    ),
    ...mounts(['conf', '/mnt/conf.d'], ['config-map', '/mnt/config-map']),
  }),
  container('clone-mysql', xtrabackup, {
    ...script('[ "$ordinal" = 0 ] || until mysqladmin -h mysql-$((ordinal - 1)).mysql ping; do sleep 1; done'),
    ...dataMounts,
  }),
];

const containers = [
  container('mysql', 'mysql:5.7', {
    env: envVars({ MYSQL_ALLOW_EMPTY_PASSWORD: '1' }),
    ports: [{ name: 'mysql', containerPort: 3306 }],
    ...dataMounts,
    ...withResources({ cpu: '500m', memory: '1Gi' }),
    livenessProbe: {
      exec: { command: ['mysqladmin', 'ping'] },
      initialDelaySeconds: 30,
      periodSeconds: 10,
      timeoutSeconds: 5,
    },
    readinessProbe: {
      exec: { command: ['mysql', '-h', '127.0.0.1', '-e', 'SELECT 1'] },
      initialDelaySeconds: 5,
      periodSeconds: 2,
      timeoutSeconds: 1,
    },
  }),
  container('xtrabackup', xtrabackup, {
    ports: [{ name: 'xtrabackup', containerPort: 3307 }],
    ...script(
      'if [ "$ordinal" != 0 ]; then',
      '  until mysqladmin -h 127.0.0.1 ping; do sleep 1; done',
      `  mysql -h 127.0.0.1 -e "CHANGE MASTER TO MASTER_HOST='mysql-0.mysql', MASTER_USER='root', MASTER_PASSWORD=''; START SLAVE"`,
      'fi',
      'exec nc -lk -p 3307',
    ),
    ...dataMounts,
    ...withResources({ cpu: '100m', memory: '100Mi' }),
  }),
];

export const replicatedMysqlExamples: DocsExamples = {
  'application/mysql/mysql-configmap': config(
    'mysql',
    { 'primary.cnf': '[mysqld]\nlog-bin\n', 'replica.cnf': '[mysqld]\nsuper-read-only\n' },
    labeled(labels),
  ),
  'application/mysql/mysql-services': [
    service('mysql', { app: 'mysql' }, [port], { ...labeled(labels), clusterIP: 'None' }),
    service('mysql-read', { app: 'mysql' }, [port], labeled({ ...labels, readonly: 'true' })),
  ],
  'application/mysql/mysql-statefulset': workload('StatefulSet', 'mysql', labels, containers, {
    serviceName: 'mysql',
    replicas: 3,
    pod: { initContainers, volumes: [emptyDir('conf'), { name: 'config-map', configMap: { name: 'mysql' } }] },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec('10Gi') }],
  }),
};
