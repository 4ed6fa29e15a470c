// Log collector images: Fluentd and Fluent Bit.
import { defineServerImage } from './server.ts';
import { formatDateTimeSeconds, formatGoLogTime } from './timestamps.ts';

const formatFluentdLine = (at: number, text: string): string => `${formatDateTimeSeconds(at)} +0000 [info]: ${text}`;

const fluentdLike = {
  system: 'alpine',
  idle: [1, 44],
  startsIn: 900,
  log: ({ at }: { at: number }) => [
    formatFluentdLine(at + 300, 'parsing config file is succeeded path="/fluentd/etc/fluent.conf"'),
    formatFluentdLine(at + 600, 'starting fluentd-1.17.1 pid=7 ruby="3.2.6"'),
    formatFluentdLine(at + 900, '#0 fluentd worker is now running worker=0'),
  ],
} as const;

const tags = /^(latest|edge|v?\d+(\.\d+){1,2}(-(1|\d\.\d))?(-?(debian|alpine)(-\d+\.\d+)?)?)$/;

/** Like the image's own: events arrive on the forward port and are written to files. */
const defaultConfiguration = `<source>
  @type forward
  port 24224
</source>

<match **>
  @type file
  path /fluentd/log/data.*.log
  symlink_path /fluentd/log/data.log
  append true
</match>
`;

export const fluentd = defineServerImage({
  ...fluentdLike,
  repositories: { fluentd: { tags, megabytes: 17 }, 'fluent/fluentd': { tags, megabytes: 17 } },
  program: 'fluentd',
  entrypoint: ['/bin/entrypoint.sh'],
  command: ['fluentd'],
  ports: [24224],
  mute: [24224],
  files: { '/fluentd/etc/fluent.conf': defaultConfiguration },
});

/** Fluentd preconfigured for Kubernetes, to collect the nodes' logs. */
export const fluentdElasticsearch = defineServerImage({
  ...fluentdLike,
  repositories: {
    'quay.io/fluentd_elasticsearch/fluentd': { tags: /^(latest|v\d+\.\d+\.\d+)$/, megabytes: 60 },
    'registry.k8s.io/fluentd-elasticsearch': { tags: /^(latest|1\.\d+|v2\.\d\.\d)$/, megabytes: 120 },
    'registry.k8s.io/fluentd-gcp': { tags: /^(1\.\d+|2\.\d\.\d+)$/, megabytes: 190 },
  },
  system: 'debian',
  bash: true,
  program: '/entrypoint.sh',
});

export const fluentBit = defineServerImage({
  repositories: {
    'fluent/fluent-bit': { tags: /^(latest|\d\.\d+(\.\d+)?(-debug)?)$/, megabytes: 35 },
    'cr.fluentbit.io/fluent/fluent-bit': { tags: /^(latest|\d\.\d+\.\d+(-debug)?)$/, megabytes: 35 },
  },
  program: '/fluent-bit/bin/fluent-bit',
  command: ['-c', '/fluent-bit/etc/fluent-bit.conf'],
  ports: [2020],
  idle: [0.6, 11],
  log: ({ at }) => [{ text: `[${formatGoLogTime(at + 50)}] [ info] [sp] stream processor started`, stream: 'stderr' }],
  answer: () => '{"fluent-bit":{"edition":"Community"}}',
});
