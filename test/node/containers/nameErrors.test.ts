// Programs tell a name that does not exist from a DNS server that does not respond.
import { expect, test } from 'vitest';
import { createKubectlTerminal } from './clusterSession.ts';

function startClients(): ReturnType<typeof createKubectlTerminal> {
  const terminal = createKubectlTerminal();
  terminal.apply(`
apiVersion: v1
kind: ConfigMap
metadata: {name: proxy}
data:
  default.conf: 'server { listen 80; resolver 10.96.0.10; location / { set $to db.default.svc.cluster.local; proxy_pass http://$to; } }'
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  volumes: [{name: proxy, configMap: {name: proxy}}]
  containers:
  - {name: nginx, image: nginx, volumeMounts: [{name: proxy, mountPath: /etc/nginx/conf.d}]}
  - {name: postgres, image: postgres, command: [sleep, 1d]}
  - {name: mysql, image: mysql, command: [sleep, 1d]}
  - {name: redis, image: "redis:alpine", command: [sleep, 1d]}
  - {name: python, image: python, command: [sleep, 1d]}
`);
  return terminal;
}

function listErrors({ type }: ReturnType<typeof createKubectlTerminal>): string[] {
  const run = (container: string, command: string): string =>
    type(`exec client -c ${container} -- ${command}`).split('\n').at(-4) ?? '';

  type('exec client -c nginx -- curl -s localhost');
  const log = type('logs client -c nginx').match(/(?<=\[error\] 29#29: (\*\d+ )?)[a-z].*?\(\d.*?\)/g) ?? [];
  return [
    ...log,
    run('postgres', 'psql -h db'),
    run('mysql', 'mysql -h db'),
    run('redis', 'redis-cli -h db ping'),
    run('python', `python -c 'import socket; socket.gethostbyname("db")'`),
  ];
}

const temporaryErrors = [
  'db.default.svc.cluster.local could not be resolved (110: Operation timed out)',
  'psql: error: could not translate host name "db" to address: Temporary failure in name resolution',
  "ERROR 2005 (HY000): Unknown MySQL server host 'db' (-3)",
  'Could not connect to Redis at db:6379: Try again',
  'socket.gaierror: [Errno -3] Temporary failure in name resolution',
];

test('a name does not exist', () => {
  expect(listErrors(startClients())).toEqual([
    'db.default.svc.cluster.local could not be resolved (3: Host not found)',
    'psql: error: could not translate host name "db" to address: Name or service not known',
    "ERROR 2005 (HY000): Unknown MySQL server host 'db' (-2)",
    'Could not connect to Redis at db:6379: Name does not resolve',
    'socket.gaierror: [Errno -2] Name or service not known',
  ]);
});

test('a NetworkPolicy drops the queries', () => {
  const terminal = startClients();
  terminal.apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny},
    spec: {podSelector: {}, policyTypes: [Egress]}}`);

  expect(listErrors(terminal)).toEqual(temporaryErrors);
});

test('the DNS Service has no endpoints', () => {
  const terminal = startClients();
  terminal.type('scale deployment coredns -n kube-system --replicas=0');
  terminal.pass(60);

  expect(listErrors(terminal)).toEqual(['recv() failed (111: Connection refused)', ...temporaryErrors]);
});
