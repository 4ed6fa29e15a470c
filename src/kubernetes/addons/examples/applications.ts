// Documentation examples for the guestbook, MongoDB, MySQL and WordPress.
import { envVars } from '../objects.ts';
import {
  claim,
  claimSpec,
  claimVolume,
  container,
  type DocsExamples,
  deployment,
  envFromKey,
  labeled,
  mounts,
  object,
  service,
  withPorts,
  withResources,
} from './builders.ts';

const smallRequests = withResources({ cpu: '100m', memory: '100Mi' });
const samples = 'us-docker.pkg.dev/google-samples/containers/gke';
const redisLabels = (name: string) => ({ app: 'redis', role: name, tier: 'backend' });
const redisDeployment = (name: string, image: string, replicas: number) =>
  deployment(
    `redis-${name}`,
    replicas,
    { app: 'redis' },
    [container(name, image, { ...smallRequests, ...withPorts(6379) })],
    { ...labeled(redisLabels(name)), podMetadata: { labels: redisLabels(name) } },
  );
const redisService = (name: string, port: object) =>
  service(`redis-${name}`, redisLabels(name), [port], labeled(redisLabels(name)));
const frontend = { app: 'guestbook', tier: 'frontend' };
const mongo = { 'app.kubernetes.io/name': 'mongo', 'app.kubernetes.io/component': 'backend' };

/** The fields of a Deployment whose only Pod uses a ReadWriteOnce volume. */
const singleInstance = (name: string, claimName: string) => ({
  strategy: { type: 'Recreate' },
  pod: { volumes: [claimVolume(`${name}-persistent-storage`, claimName)] },
});
const mysql = (version: string, env: object[]) =>
  container('mysql', `mysql:${version}`, {
    env,
    ports: [{ containerPort: 3306, name: 'mysql' }],
    ...mounts(['mysql-persistent-storage', '/var/lib/mysql']),
  });
const password = (name: string) => envFromKey(name, 'secret', 'mysql-pass', 'password');
const wordpress = labeled({ app: 'wordpress' });
const wordpressTier = (tier: string) => ({ app: 'wordpress', tier });
const wordpressClaim = (name: string) =>
  object('v1', 'PersistentVolumeClaim', name, { ...wordpress, spec: claimSpec('20Gi') });

export const applicationExamples: DocsExamples = {
  'application/guestbook/redis-leader-deployment': redisDeployment(
    'leader',
    'registry.k8s.io/redis@sha256:cb111d1bd870a6a471385a4a69ad17469d326e9dd91e0e455350cacf36e1b3ee',
    1,
  ),
  'application/guestbook/redis-leader-service': redisService('leader', { port: 6379, targetPort: 6379 }),
  'application/guestbook/redis-follower-deployment': redisDeployment('follower', `${samples}/gb-redis-follower:v2`, 2),
  'application/guestbook/redis-follower-service': redisService('follower', { port: 6379 }),
  'application/guestbook/frontend-deployment': deployment('frontend', 3, frontend, [
    container('php-redis', `${samples}/gb-frontend:v5`, {
      env: envVars({ GET_HOSTS_FROM: 'dns' }),
      ...smallRequests,
      ...withPorts(80),
    }),
  ]),
  'application/guestbook/frontend-service': service('frontend', frontend, [{ port: 80 }], labeled(frontend)),

  'application/mongodb/mongo-deployment': deployment(
    'mongo',
    1,
    mongo,
    [container('mongo', 'mongo:4.2', { args: ['--bind_ip', '0.0.0.0'], ...smallRequests, ...withPorts(27017) })],
    labeled(mongo),
  ),
  'application/mongodb/mongo-service': service('mongo', mongo, [{ port: 27017, targetPort: 27017 }], labeled(mongo)),

  'application/mysql/mysql-pv': [
    object('v1', 'PersistentVolume', 'mysql-pv-volume', {
      ...labeled({ type: 'local' }),
      spec: {
        storageClassName: 'manual',
        capacity: { storage: '20Gi' },
        accessModes: ['ReadWriteOnce'],
        hostPath: { path: '/mnt/data' },
      },
    }),
    claim('mysql-pv-claim', 'manual', '20Gi'),
  ],
  'application/mysql/mysql-deployment': [
    service('mysql', { app: 'mysql' }, [{ port: 3306 }], { clusterIP: 'None' }),
    deployment(
      'mysql',
      undefined,
      { app: 'mysql' },
      [mysql('9', envVars({ MYSQL_ROOT_PASSWORD: 'password' }))],
      singleInstance('mysql', 'mysql-pv-claim'),
    ),
  ],

  'application/wordpress/mysql-deployment': [
    service('wordpress-mysql', wordpressTier('mysql'), [{ port: 3306 }], { ...wordpress, clusterIP: 'None' }),
    wordpressClaim('mysql-pv-claim'),
    deployment(
      'wordpress-mysql',
      undefined,
      wordpressTier('mysql'),
      [
        mysql('8.0', [
          password('MYSQL_ROOT_PASSWORD'),
          ...envVars({ MYSQL_DATABASE: 'wordpress', MYSQL_USER: 'wordpress' }),
          password('MYSQL_PASSWORD'),
        ]),
      ],
      { ...wordpress, ...singleInstance('mysql', 'mysql-pv-claim') },
    ),
  ],
  'application/wordpress/wordpress-deployment': [
    service('wordpress', wordpressTier('frontend'), [{ port: 80 }], { ...wordpress, type: 'LoadBalancer' }),
    wordpressClaim('wp-pv-claim'),
    deployment(
      'wordpress',
      undefined,
      wordpressTier('frontend'),
      [
        container('wordpress', 'wordpress:6.2.1-apache', {
          env: [
            ...envVars({ WORDPRESS_DB_HOST: 'wordpress-mysql' }),
            password('WORDPRESS_DB_PASSWORD'),
            ...envVars({ WORDPRESS_DB_USER: 'wordpress' }),
          ],
          ports: [{ containerPort: 80, name: 'wordpress' }],
          ...mounts(['wordpress-persistent-storage', '/var/www/html']),
        }),
      ],
      { ...wordpress, ...singleInstance('wordpress', 'wp-pv-claim') },
    ),
  ],
};
