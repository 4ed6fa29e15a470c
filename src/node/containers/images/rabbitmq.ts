// The RabbitMQ image.
import { missingFromDebianSlim } from './image.ts';
import { defineServerImage } from './server.ts';

export const rabbitmq = defineServerImage({
  repositories: {
    rabbitmq: {
      tags: /^(latest|management|[3-5](\.\d+){0,2})(-management)?$/,
      distributions: ['alpine'],
      megabytes: 108,
    },
  },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  program: 'rabbitmq-server',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['rabbitmq-server'],
  ports: ({ image }) => (image.includes('management') ? [5672, 15672] : [5672]),
  mute: [5672],
  startsIn: 4000,
  idle: [12, 108],
  answer: () => '<!DOCTYPE html>\n<html>\n  <head>\n    <title>RabbitMQ Management</title>\n  </head>\n</html>\n',
});
