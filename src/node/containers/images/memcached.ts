// The Memcached image.
import { missingFromDebianSlim } from './image.ts';
import { defineServerImage } from './server.ts';

export const memcached = defineServerImage({
  repositories: { memcached: { tags: /^(latest|1(\.\d+){0,2})$/, distributions: ['alpine', 'debian'], megabytes: 33 } },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  program: 'memcached',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['memcached'],
  ports: [11211],
  mute: [11211],
  idle: [0.5, 2.4],
  user: 11211,
  userName: 'memcache',
  cannotListen: (port, reason) => [`bind(): ${reason}`, `failed to listen on TCP port ${port}: ${reason}`],
});
