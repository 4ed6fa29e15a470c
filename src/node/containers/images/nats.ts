// The NATS image.
import { defineServerImage } from './server.ts';
import { formatGoLogTime } from './timestamps.ts';

export const nats = defineServerImage({
  repositories: {
    nats: { tags: /^(latest|scratch|[1-3](\.\d+){0,2})(-scratch)?$/, distributions: ['alpine'], megabytes: 7 },
  },
  program: '/nats-server',
  command: ['--config', 'nats-server.conf'],
  ports: [4222, 6222, 8222],
  mute: [4222, 6222],
  idle: [1, 9],
  log: ({ at }) => [
    {
      text: `[1] ${formatGoLogTime(at + 50)}.${String((at + 50) % 1000).padStart(3, '0')}000 [INF] Server is ready`,
      stream: 'stderr',
    },
  ],
  answer: ({ path }) => (path === '/healthz' ? '{"status":"ok"}' : '<html lang="en"><title>NATS</title></html>\n'),
});
