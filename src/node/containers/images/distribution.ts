// The `registry` image (CNCF Distribution), a self-hosted container registry.
import { defineServerImage } from './server.ts';
import { formatIsoTime } from './timestamps.ts';

export const registry = defineServerImage({
  repositories: { registry: { tags: /^(latest|[2-4](\.\d+){0,2})$/, megabytes: 10 } },
  system: 'alpine',
  program: 'registry',
  entrypoint: ['/entrypoint.sh'],
  command: ['/etc/docker/registry/config.yml'],
  takesWords: true,
  ports: [5000],
  idle: [1, 10],
  log: ({ at }) => [{ text: `time="${formatIsoTime(at)}" level=info msg="listening on [::]:5000"`, stream: 'stderr' }],
  answer({ path }) {
    if (path === '/v2/_catalog') return '{"repositories":[]}\n';
    return path === '/v2/' ? '{}' : path === '/' ? '' : { status: 404, body: '404 page not found\n' };
  },
});
