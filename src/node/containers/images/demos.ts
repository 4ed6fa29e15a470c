// Small demo applications for trying out a cluster. Their responses identify the instance that served the request.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { httpReasonPhrase } from '#linux/shell/index.ts';
import { anyVersionTags, resolveImageVersion } from './image.ts';
import { defineServerImage, type ServerImageRequest } from './server.ts';
import { formatGoLogTime, formatIsoTime } from './timestamps.ts';

const notFound = { status: 404, body: '404 page not found\n' };

/** `realPaths` matches the paths that the real application serves. */
const answerOtherPath = (path: string, realPaths: RegExp): typeof notFound =>
  realPaths.test(path)
    ? { status: 501, body: formatLimitNotice(`the path ${path} of this image`, 'Use the path /.') }
    : notFound;

const lowerCased = (headers: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));

const kuardVersion = (image: string): string => `v0.10.0-${/:(\w+)$/.exec(image)?.[1] ?? 'blue'}`;
const kuardConfig = {
  address: ':8080',
  debug: false,
  'debug-sitedata-dir': './sitedata',
  keygen: {
    enable: false,
    'exit-code': 0,
    'exit-on-complete': false,
    'memq-queue': '',
    'memq-server': '',
    'num-to-gen': 0,
    'time-to-run': 0,
  },
  liveness: { 'fail-next': 0 },
  readiness: { 'fail-next': 0 },
  'tls-address': ':8443',
  'tls-dir': '/tls',
};

export const kuard = defineServerImage({
  repositories: {
    'gcr.io/kuar-demo/kuard-amd64': { tags: /^(blue|green|purple|[1-3]|v0\.\d+(\.\d+)?-\w+)$/, megabytes: 11.3 },
  },
  system: 'alpine',
  program: '/kuard',
  entrypoint: [],
  command: ['/kuard'],
  ports: [8080],
  idle: [0.2, 4],
  log({ at, image }) {
    const frame = '*'.repeat(70);
    const [config = '', ...rest] = JSON.stringify(kuardConfig, undefined, 2).split('\n');
    const banner = [
      `Starting kuard version: ${kuardVersion(image)}`,
      frame,
      '* WARNING: This server may expose sensitive',
      '* and secret information. Be careful.',
      frame,
      'Config: ',
    ];
    const end = ['Could not find certificates to serve TLS', 'Serving on HTTP on :8080'];
    const stamped = (text: string): string => `${formatGoLogTime(at + 50)} ${text}`;
    return [...banner.map(stamped), config, ...rest, '', ...end.map(stamped)].map((text) => ({
      text,
      stream: 'stderr',
    }));
  },
  answer({ start, path, at, request: { method, client } }) {
    const logs = [
      { text: `${formatGoLogTime(at)} ${client}:${32768 + (at % 28000)} ${method} ${path}`, stream: 'stderr' as const },
    ];
    if (path === '/healthy' || path === '/ready') return { status: 200, body: 'ok', logs };
    if (path === '/env/api')
      return { status: 200, body: `${JSON.stringify({ commandLine: start.argv, env: start.env })}\n`, logs };
    if (path !== '/')
      return { ...answerOtherPath(path, /^\/(-|dns|fs|healthy|keygen|mem|memq|ready)\/|^\/metrics$/), logs };
    const title = `<title>KUAR Demo</title>`;
    return {
      status: 200,
      body: `<!doctype html>\n\n<html lang="en">\n<head>\n  <meta charset="utf-8">\n\n  ${title}\n</head>\n<body>\n<h1>${start.hostname}</h1>\n<div>Demo application version <i>${kuardVersion(start.image)}</i></div>\n</body>\n</html>\n`,
      logs,
    };
  },
});

const podinfoTags = { tags: /^(latest|v?[3-7]\.\d+\.\d+)$/, megabytes: 24 };
const podinfoPaths =
  /^\/(api\/echo|cache|chunked|configs|delay|echo|headers|metrics|panic|readyz|store|swagger|token|ws)\b/;
const podinfoVersion = (image: string): string => resolveImageVersion(image, ['6.9.2']);
export const podinfo = defineServerImage({
  repositories: { 'stefanprodan/podinfo': podinfoTags, 'ghcr.io/stefanprodan/podinfo': podinfoTags },
  system: 'alpine',
  has: ['curl'],
  program: './podinfo',
  entrypoint: [],
  command: ['./podinfo'],
  directory: '/home/app',
  user: 100,
  userName: 'app',
  ports: ({ argv, env }) => [
    Number(argv.find((word) => word.startsWith('--port='))?.slice(7) ?? env.PODINFO_PORT ?? 9898),
  ],
  idle: [1, 14],
  log: ({ at, image }) =>
    [
      {
        caller: 'podinfo/main.go:153',
        msg: 'Starting podinfo',
        version: podinfoVersion(image),
        revision: '',
        port: '9898',
      },
      { caller: 'http/server.go:224', msg: 'Starting HTTP Server.', addr: ':9898' },
    ].map((line) => JSON.stringify({ level: 'info', ts: formatIsoTime(at + 50), ...line })),
  answer({ start, path }) {
    const version = podinfoVersion(start.image);
    if (path === '/healthz' || path === '/readyz') return '{\n  "status": "OK"\n}';
    if (path === '/version') return JSON.stringify({ commit: '', version }, undefined, 2);
    if (path === '/env')
      return JSON.stringify(
        Object.entries(start.env).map((pair) => pair.join('=')),
        undefined,
        2,
      );

    const status = Number(/^\/status\/(\d+)$/.exec(path)?.[1] ?? 0);
    if (status) return { status, body: JSON.stringify({ status }, undefined, 2) };

    const info = {
      hostname: start.hostname,
      version,
      revision: '',
      color: start.env.PODINFO_UI_COLOR ?? '#34577c',
      logo: 'https://raw.githubusercontent.com/stefanprodan/podinfo/gh-pages/cuddle_clap.gif',
      message: start.env.PODINFO_UI_MESSAGE ?? `greetings from podinfo v${version}`,
      goos: 'linux',
      goarch: 'amd64',
      runtime: 'go1.25.1',
      num_goroutine: '8',
      num_cpu: '2',
    };
    return path === '/' || path === '/api/info'
      ? JSON.stringify(info, undefined, 2)
      : answerOtherPath(path, podinfoPaths);
  },
});

/** Formats the request and the server's environment variables as JSON. */
function formatRequestAsJson({
  start,
  path,
  request: { method, path: whole, headers, client, body },
}: ServerImageRequest): string {
  const query = Object.fromEntries(new URLSearchParams(whole.split('?')[1] ?? ''));
  return JSON.stringify({
    host: { hostname: (headers.Host ?? '').replace(/:\d+$/, ''), ip: `::ffff:${client}`, ips: [] },
    http: { method, baseUrl: '', originalUrl: whole, protocol: 'http' },
    request: {
      params: { 0: path },
      query,
      cookies: {},
      body: body ? { [body]: '' } : {},
      headers: lowerCased(headers),
    },
    environment: start.env,
  });
}
export const ealenEchoServer = defineServerImage({
  repositories: { 'ealen/echo-server': { tags: anyVersionTags, megabytes: 40 } },
  system: 'alpine',
  program: 'node',
  entrypoint: [],
  command: ['node', 'webserver'],
  ports: ({ env }) => [Number(env.PORT ?? 80)],
  idle: [0.4, 30],
  answer: formatRequestAsJson,
});

export const echoServer = defineServerImage({
  repositories: { 'jmalloc/echo-server': { tags: /^(latest|v?0\.[1-3]\.\d+)$/, megabytes: 3 } },
  program: '/bin/echo-server',
  ports: ({ env }) => [Number(env.PORT ?? 8080)],
  idle: [0.1, 2],
  log: ({ env }) => [`Echo server listening on port ${env.PORT ?? 8080}.`],
  answer({ start, request: { method, path, headers, client }, at }) {
    const sent = Object.entries(headers).map(([name, value]) => `${name}: ${value}\n`);
    const logs = [{ text: `${client}:${32768 + (at % 28000)} | ${method} ${path}`, stream: 'stdout' as const }];
    return {
      status: 200,
      body: `Request served by ${start.hostname}\n\n${method} ${path} HTTP/1.1\n\n${sent.join('')}\n`,
      logs,
    };
  },
});

export const helloKubernetes = defineServerImage({
  repositories: { 'paulbouwer/hello-kubernetes': { tags: /^(latest|1(\.\d+){0,2})$/, megabytes: 40 } },
  system: 'alpine',
  program: 'node',
  entrypoint: [],
  command: ['node', 'server.js'],
  ports: ({ env }) => [Number(env.PORT ?? env.CONTAINER_PORT ?? 8080)],
  idle: [0.4, 30],
  answer: ({ start: { env, hostname } }) =>
    `<!DOCTYPE html>\n<html>\n<head>\n    <title>Hello Kubernetes!</title>\n</head>\n<body>\n  <div id="message">\n  ${env.MESSAGE ?? 'Hello world!'}\n</div>\n<table>\n  <tr>\n    <th>pod:</th>\n    <td>${hostname}</td>\n  </tr>\n</table>\n</body>\n</html>\n`,
});

export const rolloutsDemo = defineServerImage({
  repositories: {
    'argoproj/rollouts-demo': { tags: /^((bad|slow)-)?(blue|green|yellow|orange|red|purple)$/, megabytes: 6 },
  },
  program: '/rollouts-demo',
  ports: [8080],
  idle: [0.2, 4],
  answer({ start, path }) {
    const [, fault, color = ''] = /:(?:(bad|slow)-)?(\w+)$/.exec(start.image) ?? [];
    if (path !== '/color')
      return path === '/' ? '<html>\n<head>\n<title>Argo Rollouts Demo</title>\n</head>\n</html>\n' : notFound;
    return fault === 'bad'
      ? { status: 500, body: httpReasonPhrase(500) }
      : { status: 200, body: `"${color}"`, ...(fault === 'slow' ? { took: 2000 } : {}) };
  },
});
