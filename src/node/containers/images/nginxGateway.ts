// The NGINX Gateway Fabric images: the controller, and the nginx data plane created for each Gateway.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { encodeBase64 } from '#lib/formats/base64.ts';
import { getOwn } from '#lib/json.ts';
import type { DeclaredFlags } from '#lib/settings/index.ts';
import type { ProxyConfiguration } from '#lib/wire/proxy.ts';
import { parseArgvFlags } from '#linux/host/index.ts';
import { type ShellCommand, syncCommand } from '#linux/shell/index.ts';
import type { ContainerResponse, ContainerStartContext } from '../program.ts';
import { createServingProgram } from '../serving.ts';
import { nativeCommand } from '../shell/native.ts';
import { worldOf } from '../shell/tools/common.ts';
import { generateSelfSignedCerts } from './certificates.ts';
import { defineAddonProgram } from './declaredSettings.ts';
import { type Image, type ProgramFactory, releaseTags, resolveImageVersion } from './image.ts';
import { createInClusterClient } from './kubectl/connect.ts';
import { createProxyHandlers, type ProxyBehavior, type ProxyRequestContext } from './proxy/index.ts';
import { getRequestHost, headerOf } from './proxy/routeMatching.ts';
import { formatAccessLogTime, formatIsoTime } from './timestamps.ts';

const stamp = (at: number): string => `${formatIsoTime(at).slice(0, 19)}Z`;

function buildStartupLog({ at, image, env }: ContainerStartContext, flags: DeclaredFlags<'nginx-gateway'>): string[] {
  const lock = `${env.POD_NAMESPACE}/${flags.get('leader-election-lock-name') ?? 'nginx-gateway-leader-election'}`;
  const line = (more: object): string => JSON.stringify({ level: 'info', ts: stamp(at + 200), ...more });
  return [
    line({
      msg: 'Starting the NGINX Gateway Fabric control plane',
      version: resolveImageVersion(image, ['2.7.2']),
      commit: '580542620c2290118ba6dba5af7a612e6feaafbc',
      date: '2026-09-16T16:31:52Z',
      dirty: 'true',
    }),
    line({ msg: 'Starting manager' }),
    line({ logger: 'controller-runtime.metrics', msg: 'Starting metrics server' }),
    line({ msg: 'starting server', name: 'health probe', addr: `[::]:${flags.get('health-port') ?? 8081}` }),
    line({
      logger: 'controller-runtime.metrics',
      msg: 'Serving metrics server',
      bindAddress: `:${flags.get('metrics-port') ?? 9113}`,
      secure: false,
    }),
    line({ msg: 'Attempting to acquire leader lease...', lock }),
    line({ msg: 'Successfully acquired lease', lock }),
  ];
}

const ok: ContainerResponse = { status: 200, body: 'ok' };

/** The controller is ready after the initial sync of all watched resources. */
const controller = defineAddonProgram('nginx-gateway', (start, flags) => {
  const health = Number(flags.get('health-port') ?? 8081);
  return createServingProgram(start, {
    ports: [8443, Number(flags.get('metrics-port') ?? 9113), health],
    mute: [8443],
    startsIn: 300,
    component: 'nginx-gateway',
    log: buildStartupLog(start, flags).map((text, i) => ({ after: 200 + i, text, stream: 'stderr' as const })),
    respond: (port, path) =>
      port !== health || path !== '/readyz' || start.memory !== undefined
        ? ok
        : { status: 500, body: '[-]readyz failed: reason withheld\nreadyz check failed\n' },
  });
});

const year = 365 * 24 * 3600_000;

/** Creates the Secrets with the certificates that the controller and each nginx use to authenticate each other. */
const generateCerts: ShellCommand = syncCommand((call) => {
  const world = worldOf(call);
  const flags = parseArgvFlags(call.args);
  const namespace = call.env.POD_NAMESPACE ?? '';
  const client = createInClusterClient(world, call.env, 'gateway');
  const server = `${flags.get('service')}.${namespace}.svc`;
  for (const [flag, host] of [
    ['server-tls-secret', server],
    ['agent-tls-secret', `*.${flags.get('cluster-domain') ?? 'cluster.local'}`],
  ] as const) {
    const name = flags.get(flag) ?? '';
    const { ca, cert, key } = generateSelfSignedCerts({
      authority: { CN: 'nginx-gateway', O: ['F5'] },
      subject: { CN: server, O: ['F5'] },
      hosts: [host],
      at: world.clock,
      validityMs: 3 * year,
      key: [...world.start.key, name],
    });
    const data = { 'ca.crt': encodeBase64(ca), 'tls.crt': encodeBase64(cert), 'tls.key': encodeBase64(key) };
    try {
      if (!client?.find('secrets', name, namespace))
        client?.create('secrets', {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name, namespace },
          type: 'kubernetes.io/tls',
          data,
        });
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      call.err.push(`Error: error ensuring secrets: ${error.message}\n`);
      return 1;
    }
  }
  return client ? 0 : 1;
});

const programs: Readonly<Record<string, ShellCommand>> = {
  controller: nativeCommand(controller),
  'generate-certs': generateCerts,
  // A no-op: the real command writes files for nginx, but the simulated nginx receives its configuration directly.
  initialize: syncCommand(() => 0),
};

const gateway: ShellCommand = (call) => {
  const own = getOwn(programs, call.args[0] ?? '');
  return own
    ? own(call)
    : syncCommand(({ err }) => {
        err.push(`Error: unknown command ${JSON.stringify(call.args[0] ?? '')} for "gateway"\n`);
        return 1;
      })(call);
};

export const nginxGateway: Image = {
  repositories: {
    'ghcr.io/nginx/nginx-gateway-fabric': { tags: releaseTags, megabytes: 26 },
    'ghcr.io/nginxinc/nginx-gateway-fabric': { tags: releaseTags, megabytes: 24 },
  },
  system: 'scratch',
  entrypoint: ['/usr/bin/gateway'],
  commands: { '/usr/bin/gateway': gateway },
  user: 101,
  idle: [3, 28],
};

const proxyBehavior: ProxyBehavior = {
  rejectsUnknownNames: true,
  forwarded: ({ request, port }) => ({
    'X-Forwarded-For': [headerOf(request, 'x-forwarded-for'), request.client].filter(Boolean).join(', '),
    'X-Real-IP': request.client,
    'X-Forwarded-Proto': request.tls ? 'https' : 'http',
    'X-Forwarded-Host': getRequestHost(request),
    'X-Forwarded-Port': String(port),
  }),
  access: ({ at, request }: ProxyRequestContext, { status, body }) =>
    `${request.client} - - [${formatAccessLogTime(at)}] "${request.method} ${request.path} ${request.protocol ?? 'HTTP/1.1'}" ${status} ${Buffer.byteLength(body)} "${headerOf(request, 'referer') ?? '-'}" "${headerOf(request, 'user-agent') ?? '-'}"`,
};

/** The data plane listens on the ports of its Gateway's listeners once it has received its configuration. */
const nginx: ProgramFactory = (start) => {
  const configuration = start.memory as ProxyConfiguration | undefined;
  const proxy = createProxyHandlers(start, configuration ?? { servers: [] }, proxyBehavior);
  const ports = [...new Set((configuration?.servers ?? []).map(({ port }) => port))];
  const program = createServingProgram(start, {
    ports: [...ports, 8081],
    secure: ports,
    startsIn: 500,
    stopsIn: 100,
    component: 'nginx-agent',
    processes: [
      { pid: 1, command: '/bin/sh /agent/entrypoint.sh' },
      { pid: 8, command: 'nginx: master process /usr/sbin/nginx -g daemon off;' },
      { pid: 20, command: 'nginx-agent' },
    ],
    respond: (port, path, at, request) => {
      if (port === 8081) return configuration ? ok : { status: 503, body: '' };
      return proxy.respond(port, path, at, request);
    },
    converse: proxy.converse,
  });
  return { ...program, asksNetwork: true };
};

export const nginxOfGateway: Image = {
  repositories: { 'ghcr.io/nginx/nginx-gateway-fabric/nginx': { tags: releaseTags, megabytes: 46 } },
  system: 'alpine',
  entrypoint: ['/agent/entrypoint.sh'],
  programs: { '/agent/entrypoint.sh': nginx },
  user: 101,
  idle: [2, 38],
};
