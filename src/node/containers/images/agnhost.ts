// agnhost, the Kubernetes end-to-end test image, which bundles many small servers.
import { getOwn, mapValues } from '#lib/json.ts';
import type { Instant } from '#lib/sim/index.ts';
import { parseArgvFlags } from '#linux/host/index.ts';
import type { ContainerResponse, ContainerStartContext } from '../program.ts';
import { createFailingProgram, headerOf } from '../serving.ts';
import type { ProgramFactory } from './image.ts';
import { getImageFiles } from './rootfs.ts';
import { createServerProgram, defineServerImage, type ServerImageRequest } from './server.ts';
import { formatDateTimeMs, formatKlogPrefix } from './timestamps.ts';

const portIn = (argv: readonly string[], fallback: number, flag = 'http-port'): number =>
  Number(parseArgvFlags(argv).get(flag) ?? parseArgvFlags(argv).get('port') ?? fallback);

/** Formats a log line. Its source location in log.go depends on the Go version that the image was built with. */
function formatLogLine(
  { image }: ContainerStartContext,
  at: Instant,
  text: string,
): { text: string; stream: 'stderr' } {
  const minor = Number(/:2\.(\d+)/.exec(image)?.[1] ?? 53);
  return { text: `${formatKlogPrefix(at, minor < 45 ? 'log.go:195' : 'log.go:245')} ${text}`, stream: 'stderr' };
}

/** Formats a time like Go's time.Now(), as in `2026-11-21 01:00:00.02 +0000 UTC m=+4.02`. */
const goTime = (at: Instant, { at: since }: ContainerStartContext): string =>
  `${formatDateTimeMs(at).replace(/\.?0+$/, '')} +0000 UTC m=+${((at - since) / 1000).toFixed(9)}`;

/** Returns netexec's response and log line for a request. */
function handleNetexecRequest({ start, port, path, at, request }: ServerImageRequest): ContainerResponse {
  const query = new URLSearchParams(request.path.split('?')[1] ?? '');
  const of = (name: string): string => query.get(name) ?? '';
  const log = (text: string): ContainerResponse['logs'] => [formatLogLine(start, at, `GET ${text}`)];
  const page = (body: string, text = path, status = 200): ContainerResponse => ({ status, body, logs: log(text) });
  switch (path) {
    case '/hostname':
    case '/hostName':
      return page(start.hostname, '/hostname');
    case '/clientip':
      return page(`${request.client}:${32768 + (at % 28000)}`);
    case '/serverport':
      return page(String(port));
    case '/healthz':
      return page('');
    case '/readyz':
      return page('ok');
    case '/echo':
      return page(of('msg'), `/echo?msg=${of('msg')}&code=${of('code')}`, Number(of('code')) || 200);
    case '/header':
      return of('key')
        ? page(headerOf(request, of('key')) ?? '', `/header?key=${of('key')}`)
        : page(JSON.stringify(mapValues(request.headers, (value) => [value])));
    case '/redirect':
      return {
        ...page('', `/redirect?location=${of('location')}&code=${of('code')}`, Number(of('code')) || 302),
        headers: { Location: of('location') },
      };
    default:
      return page(`NOW: ${goTime(at, start)}`, '/');
  }
}

const netexec: ProgramFactory = createServerProgram({
  ports: ({ argv }) => [portIn(argv, 8080)],
  log: (start) => [
    formatLogLine(start, start.at + 50, `Started HTTP server on port ${portIn(start.argv, 8080)}`),
    formatLogLine(start, start.at + 51, `Started UDP server on port  ${portIn(start.argv, 8081, 'udp-port')}`),
  ],
  answer: handleNetexecRequest,
});

const hostname: ProgramFactory = createServerProgram({
  ports: ({ argv }) => [portIn(argv, 9376)],
  log: (start) => [formatLogLine(start, start.at + 50, `Serving on port ${portIn(start.argv, 9376)}.`)],
  answer: ({ start }) => start.hostname,
});

/** The liveness server reports healthy for this many milliseconds. */
const healthyDurationMs = 10_000;
const liveness: ProgramFactory = createServerProgram({
  ports: [8080],
  changesIn: healthyDurationMs + 1,
  answer({ start, path, at }) {
    const seconds = (at - start.at) / 1000;
    if (path === '/started') return `${seconds}s`;
    if (path !== '/healthz') return { status: 404, body: '404 page not found\n' };
    return at - start.at > healthyDurationMs ? { status: 500, body: `error: ${seconds}` } : 'ok';
  },
});

const idleMode: ProgramFactory = createServerProgram({});
/** Subcommands that only wait for clients or are needed only by tests. They are simulated as idle. */
const idleModeNames =
  'audit-proxy connect crd-conversion-webhook dns-server-list dns-suffix entrypoint-tester etc-hosts external-metrics fake-gitserver fake-registry-server guestbook help inclusterclient logs-generator mounttest mtlsclient mtlsserver net nettest no-snat-test no-snat-test-proxy nonewprivs podcertificatesigner port-forward-tester porter resource-consumer-controller stress tcp-reset test-service-account-issuer-discovery webhook'.split(
    ' ',
  );
const modes: Readonly<Record<string, ProgramFactory>> = {
  ...Object.fromEntries(idleModeNames.map((name) => [name, idleMode])),
  netexec,
  liveness,
  pause: createServerProgram({ log: () => ['Paused'] }),
  'serve-hostname': hostname,
  'test-webserver': createServerProgram({ ports: ({ argv }) => [portIn(argv, 80)], answer: () => '' }),
  'grpc-health-checking': createServerProgram({
    ports: ({ argv }) => [portIn(argv, 5000), portIn(argv, 8080)],
    mute: [5000],
  }),
};

const agnhostRun: ProgramFactory = (start) => {
  const mode = start.argv[1] ?? 'help';
  return (
    getOwn(modes, mode)?.(start) ??
    createFailingProgram(start, 1, [`Error: unknown command "${mode}" for "app"`, "Run 'app --help' for usage."])
  );
};

const tags = /^2\.\d+(\.\d+)?$/;
const image = defineServerImage({
  repositories: { 'registry.k8s.io/e2e-test-images/agnhost': { tags, megabytes: 52 } },
  system: 'alpine',
  bash: true,
  has: ['curl', 'dig', 'host', 'ss'],
  program: '/agnhost',
  command: ['pause'],
  idle: [0.3, 6.2],
});
const { '/etc/passwd': users, '/etc/group': groups } = getImageFiles(image);
/** Accounts for testing supplementalGroupsPolicy. */
const files = {
  '/etc/passwd': `${users}user-defined-in-image:x:1000:1000:Linux User,,,:/home/user-defined-in-image:/bin/ash\n`,
  '/etc/group': `${groups}user-defined-in-image:x:1000:\ngroup-defined-in-image:x:50000:user-defined-in-image\n`,
};
export const agnhost = { ...image, files, programs: { '/agnhost': agnhostRun, agnhost: agnhostRun } };

/** serve_hostname was a separate image before it was merged into agnhost. */
export const serveHostname = {
  ...image,
  repositories: { 'registry.k8s.io/serve_hostname': { tags: /^(latest|v?1\.\d)$/, megabytes: 2.4 } },
  command: [],
  entrypoint: ['/serve_hostname'],
  programs: { '/serve_hostname': hostname },
};
