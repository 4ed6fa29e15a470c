// Images of databases, caches and queues for which only the open ports and HTTP responses are simulated.
import { imageTagOf } from '#lib/formats/imageReference.ts';
import { missingFromDebianSlim } from './image.ts';
import { defineServerImage, type ServerImageSpec } from './server.ts';
import { formatDateTimeSeconds } from './timestamps.ts';

const debianBase = {
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
} as const satisfies Partial<ServerImageSpec>;

export const cassandra = defineServerImage({
  ...debianBase,
  repositories: {
    cassandra: { tags: /^(latest|[2-7](\.\d+){0,2})$/, distributions: ['debian', 'ubuntu'], megabytes: 150 },
    'gcr.io/google-samples/cassandra': { tags: /^v1[1-5]$/, megabytes: 120 },
  },
  program: 'cassandra',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['cassandra', '-f'],
  ports: [7000, 9042],
  mute: [7000, 9042],
  startsIn: 12_000,
  idle: [30, 1100],
  log: ({ at }) => [
    `INFO  [main] ${formatDateTimeSeconds(at + 12_000)},412 CassandraDaemon.java:749 - Startup complete`,
  ],
});

export const elasticsearch = defineServerImage({
  ...debianBase,
  repositories: {
    elasticsearch: { tags: /^(([5-9]|10)(\.\d+){2})$/, megabytes: 620 },
    'docker.elastic.co/elasticsearch/elasticsearch': { tags: /^(([5-9]|10)(\.\d+){2})$/, megabytes: 620 },
    'quay.io/pires/docker-elasticsearch-kubernetes': { tags: /^[156]\.\d\.\d$/, megabytes: 90 },
  },
  program: 'eswrapper',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['eswrapper'],
  has: ['curl'],
  ports: [9200, 9300],
  mute: [9300],
  startsIn: 15_000,
  idle: [25, 1300],
  answer: ({ start, path }) =>
    path.startsWith('/_cluster/health')
      ? '{"cluster_name":"docker-cluster","status":"green","timed_out":false,"number_of_nodes":1,"number_of_data_nodes":1}'
      : `{\n  "name" : "${start.hostname}",\n  "cluster_name" : "docker-cluster",\n  "version" : {\n    "number" : "${imageTagOf(start.image)}"\n  },\n  "tagline" : "You Know, for Search"\n}\n`,
});

export const hazelcast = defineServerImage({
  repositories: {
    'quay.io/pires/hazelcast-kubernetes': { tags: /^(latest|[0-3]\.\d(\.\d)?)$/, megabytes: 60 },
    'hazelcast/hazelcast': { tags: /^(latest(-slim)?|[3-6]\.\d+(\.\d+)?(-slim)?)$/, megabytes: 290 },
  },
  system: 'alpine',
  bash: true,
  program: 'hz',
  entrypoint: [],
  command: ['hz', 'start'],
  ports: [5701],
  startsIn: 3000,
  idle: [8, 190],
  log: ({ at, ip }) => [
    `${formatDateTimeSeconds(at + 3000)},104 [ INFO] [main] [c.h.c.LifecycleService]: [${ip}]:5701 is STARTED`,
  ],
  answer: ({ path }) =>
    path === '/hazelcast/health/ready'
      ? ''
      : path === '/hazelcast/health'
        ? '{"nodeState":"ACTIVE","clusterState":"ACTIVE","clusterSafe":true,"migrationQueueSize":0,"clusterSize":1}'
        : { status: 400, body: '' },
});

export const minio = defineServerImage({
  repositories: {
    'minio/minio': { tags: /^(latest|edge|RELEASE\.\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ)$/, megabytes: 60 },
    'quay.io/minio/minio': { tags: /^(latest|RELEASE\.\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ)$/, megabytes: 60 },
  },
  system: 'busybox',
  program: 'minio',
  entrypoint: ['/usr/bin/docker-entrypoint.sh'],
  command: ['minio'],
  ports: ({ argv }) => (argv.includes('server') ? [9000] : []),
  idle: [1, 95],
  answer: ({ path }) =>
    path.startsWith('/minio/health/')
      ? ''
      : {
          status: 403,
          body: '<?xml version="1.0" encoding="UTF-8"?>\n<Error><Code>AccessDenied</Code><Message>Access Denied.</Message></Error>',
        },
});

export const cockroach = defineServerImage({
  repositories: { 'cockroachdb/cockroach': { tags: /^(latest|v\d+\.\d+\.\d+)$/, megabytes: 190 } },
  system: 'debian',
  bash: true,
  program: '/cockroach/cockroach.sh',
  ports: ({ argv }) => (argv.some((word) => word.startsWith('start')) ? [26257, 8080] : []),
  mute: [26257],
  startsIn: 2000,
  idle: [20, 280],
  answer: ({ path }) => (path.startsWith('/health') ? '{\n}' : '<!DOCTYPE html>\n<title>Cockroach Console</title>\n'),
});

export const kafka = defineServerImage({
  ...debianBase,
  repositories: {
    'apache/kafka': { tags: /^(latest|[3-5]\.\d\.\d)$/, megabytes: 220 },
    'quay.io/strimzi/kafka': {
      tags: /^(latest|latest-kafka-\d\.\d\.\d|\d\.\d+\.\d-kafka-\d\.\d\.\d)$/,
      megabytes: 330,
    },
    'confluentinc/cp-kafka': { tags: /^(latest|[5-9]\.\d\.\d+)$/, megabytes: 400 },
  },
  program: '/etc/kafka/docker/run',
  entrypoint: [],
  command: ['/etc/kafka/docker/run'],
  ports: [9092],
  mute: [9092],
  startsIn: 5000,
  idle: [14, 360],
  log: ({ at }) => [
    `[${formatDateTimeSeconds(at + 5000)},210] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)`,
  ],
});

export const zookeeper = defineServerImage({
  ...debianBase,
  repositories: { zookeeper: { tags: /^(latest|[34](\.\d+){0,2})$/, megabytes: 115 } },
  program: 'zkServer.sh',
  entrypoint: ['/docker-entrypoint.sh'],
  command: ['zkServer.sh', 'start-foreground'],
  ports: [2181, 2888, 3888, 8080],
  mute: [2181, 2888, 3888],
  startsIn: 1500,
  idle: [3, 90],
  answer: () => '<a href="/commands/ruok">ruok</a><br/>\n',
});

export const rethinkdb = defineServerImage({
  repositories: {
    rethinkdb: { tags: /^(latest|2(\.\d(\.\d)?)?)$/, megabytes: 60 },
    'registry.k8s.io/rethinkdb': { tags: /^(latest|1\.16\.0_1)$/, megabytes: 100 },
  },
  system: 'debian',
  bash: true,
  program: 'rethinkdb',
  entrypoint: [],
  command: ['rethinkdb', '--bind', 'all'],
  ports: [8080, 28015, 29015],
  mute: [28015, 29015],
  idle: [4, 90],
  log: () => ['Listening for client driver connections on port 28015', 'Server ready'],
  answer: () =>
    '<!DOCTYPE html>\n<html>\n<head>\n  <title>RethinkDB Administration Console</title>\n</head>\n</html>\n',
});
