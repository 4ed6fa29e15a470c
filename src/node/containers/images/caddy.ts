// The Caddy web server image.
import { readFileAt } from '../shell/files.ts';
import { defineServerImage } from './server.ts';

const root = '/usr/share/caddy';

export const caddy = defineServerImage({
  repositories: { caddy: { tags: /^(latest|[23](\.\d+){0,2})$/, distributions: ['alpine'], megabytes: 21 } },
  system: 'alpine',
  program: 'caddy',
  entrypoint: [],
  command: ['caddy', 'run', '--config', '/etc/caddy/Caddyfile', '--adapter', 'caddyfile'],
  files: {
    [`${root}/index.html`]: '<!DOCTYPE html>\n<html>\n<head>\n\t<title>Caddy works!</title>\n</head>\n</html>\n',
    '/etc/caddy/Caddyfile': ':80 {\n\troot * /usr/share/caddy\n\tfile_server\n}\n',
  },
  ports: [80],
  idle: [1, 12],
  log: ({ at }) => [
    { text: JSON.stringify({ level: 'info', ts: at / 1000, msg: 'serving initial configuration' }), stream: 'stderr' },
  ],
  answer({ start, path, at }) {
    const body = readFileAt(start, `${root}${path.endsWith('/') ? `${path}index.html` : path}`, at);
    return {
      ...(body === undefined ? { status: 404, body: '' } : { status: 200, body }),
      headers: { Server: 'Caddy' },
    };
  },
});
