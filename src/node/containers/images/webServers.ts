// Miscellaneous web server images: Ghost, PHP, Envoy, and small demos that show which Pod responded.

import { createFailingProgram, createPrintingProgram } from '../serving.ts';
import { readFileAt } from '../shell/files.ts';
import { anyVersionTags, type Image, missingFromDebianSlim, resolveImageVersion } from './image.ts';
import { createServerProgram, defineServerImage, foregroundNginx } from './server.ts';
import { formatAccessLogTime, formatDateTimeSeconds, formatIsoTime } from './timestamps.ts';

export const ghost = defineServerImage({
  repositories: {
    ghost: { tags: /^(latest|[1-8](\.\d+){0,2})$/, distributions: ['alpine', 'debian'], megabytes: 190 },
  },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  program: 'node',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['node', 'current/index.js'],
  ports: [2368],
  startsIn: 4000,
  idle: [2, 130],
  log: ({ at }) => [`[${formatDateTimeSeconds(at + 4000)}] INFO Ghost server started in 3.9s`],
  answer: () => '<!DOCTYPE html>\n<html lang="en">\n<head>\n    <title>Ghost</title>\n</head>\n</html>\n',
});

const phpVersions = ['8.4.14', '8.3.27', '8.2.29', '8.1.33', '8.0.30', '7.4.33', '5.6.40'];

/**
 * The apache tags serve /var/www/html. The plain image contains only the interpreter, which starts in interactive mode.
 */
export const php: Image = {
  repositories: {
    php: {
      tags: /^(latest|apache|fpm|cli|zts|[5789](\.\d+){0,2})(-(apache|fpm|cli|zts))?$/,
      distributions: ['alpine', 'debian'],
      megabytes: 175,
    },
  },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  has: ['curl'],
  command: ['php', '-a'],
  programs: {
    php: (start) =>
      createPrintingProgram(
        start,
        start.argv.includes('-v')
          ? `PHP ${resolveImageVersion(start.image, phpVersions)} (cli) (built: ${formatIsoTime(start.at).slice(0, 10)}) (NTS)`
          : 'Interactive shell\n',
      ),
  },
  variant(tag) {
    if (!tag.includes('apache') && !tag.includes('fpm')) return {};
    const isApache = tag.includes('apache');
    const run = createServerProgram({
      ports: [isApache ? 80 : 9000],
      mute: [9000],
      answer({ start, path, at }) {
        const body = readFileAt(start, `/var/www/html${path.endsWith('/') ? `${path}index.html` : path}`, at);
        return body === undefined ? { status: path === '/' ? 403 : 404, body: '' } : body;
      },
    });
    const name = isApache ? 'apache2-foreground' : 'php-fpm';
    return { command: [name], entrypoint: [], programs: { [name]: run }, directory: '/var/www/html' };
  },
  idle: [0.8, 12],
};

export const envoy: Image = {
  repositories: {
    'envoyproxy/envoy': { tags: /^(distroless-|contrib-|debug-)?(dev|latest|v1\.\d+(\.\d+|-latest))$/, megabytes: 60 },
  },
  system: 'debian',
  bash: true,
  entrypoint: ['/docker-entrypoint.sh'],
  command: ['envoy', '-c', '/etc/envoy/envoy.yaml'],
  programs: {
    envoy(start) {
      const path = start.argv[start.argv.indexOf('-c') + 1] ?? '/etc/envoy/envoy.yaml';
      const text = start.file(path);
      if (text === undefined) return createFailingProgram(start, 1, [`Unable to read file: ${path}`]);
      const ports = [...text.matchAll(/port_value:\s*(\d+)/g)].map(([, port]) => Number(port));
      return createServerProgram({
        ports: [...new Set(ports)],
        answer: () => ({ status: 503, body: 'no healthy upstream', headers: { Server: 'envoy' } }),
      })(start);
    },
  },
  files: {
    '/etc/envoy/envoy.yaml':
      'admin:\n  address:\n    socket_address:\n      address: 0.0.0.0\n      port_value: 9901\nstatic_resources:\n  listeners:\n  - name: listener_0\n    address:\n      socket_address:\n        address: 0.0.0.0\n        port_value: 10000\n',
  },
  idle: [2, 28],
};

/** NGINX's demo, which shows the responding server and details of the request. */
export const nginxHello = defineServerImage({
  repositories: {
    'nginxdemos/hello': { tags: /^(latest|plain-text|0\.\d(-plain-text)?)$/, megabytes: 11 },
    'nginxdemos/nginx-hello': { tags: /^(latest|plain-text)$/, megabytes: 11 },
  },
  system: 'alpine',
  ...foregroundNginx,
  ports: ({ image }) => [image.includes('nginx-hello') ? 8080 : 80],
  idle: [0.4, 3.4],
  answer({ start, port, path, at }) {
    const text = `Server address: ${start.ip}:${port}\nServer name: ${start.hostname}\nDate: ${formatAccessLogTime(at)}\nURI: ${path}\nRequest ID: ${(at * 2654435761).toString(16).padStart(32, '0').slice(-32)}\n`;
    return start.image.includes('plain-text')
      ? text
      : `<!DOCTYPE html>\n<html>\n<head>\n<title>Hello World</title>\n</head>\n<body>\n<div class="info">\n${text}</div>\n</body>\n</html>\n`;
  },
});

const tools = ['curl', 'dig', 'host', 'ss'];

/** Network tools, plus a web server that keeps the container running. */
export const multitool = defineServerImage({
  repositories: {
    'praqma/network-multitool': { tags: /^(latest|minimal|extra)$/, megabytes: 16 },
    'wbitt/network-multitool': { tags: /^(latest|minimal|extra|alpine-(minimal|extra))$/, megabytes: 20 },
  },
  system: 'alpine',
  bash: true,
  has: tools,
  program: 'nginx',
  entrypoint: ['/docker/entrypoint.sh'],
  command: ['nginx', '-g', 'daemon off;'],
  ports: ({ env }) => [Number(env.HTTP_PORT ?? 80), Number(env.HTTPS_PORT ?? 443)],
  idle: [0.4, 3.4],
  answer: ({ start }) =>
    `${start.image.includes('wbitt') ? 'WBITT' : 'Praqma'} Network MultiTool (with NGINX) - ${start.hostname} - ${start.ip}\n`,
});

/** Serves its working directory. */
export const testWebserver = defineServerImage({
  repositories: { 'registry.k8s.io/test-webserver': { tags: /^(latest|e2e)$/, megabytes: 2.3 } },
  program: '/test-webserver',
  ports: [80],
  idle: [0.1, 2.2],
  answer({ start, path, at }) {
    const body = readFileAt(start, path, at);
    if (body !== undefined) return body;
    return path === '/'
      ? '<pre>\n<a href="test-webserver">test-webserver</a>\n</pre>\n'
      : { status: 404, body: '404 page not found\n' };
  },
});

export const kubenginx = defineServerImage({
  repositories: {
    'stacksimplify/kubenginx': { tags: /^[1-4]\.0\.0$/, megabytes: 50 },
    'stacksimplify/kube-nginxapp1': { tags: anyVersionTags, megabytes: 50 },
  },
  system: 'debian',
  bash: true,
  ...foregroundNginx,
  ports: [80],
  idle: [0.4, 3.4],
  answer: ({ start }) =>
    `<!DOCTYPE html>\n<html>\n   <body style="background-color:lightgoldenrodyellow;">\n      <h1>Welcome to Stack Simplify</h1>\n      <p>Application Version: V${/:(\d)/.exec(start.image)?.[1] ?? 1}</p>\n   </body>\n</html>\n`,
});
