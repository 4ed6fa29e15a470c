// The Traefik image. It serves the routes that its Kubernetes provider has found, and 404 otherwise.
import { parseTraefikFlags } from '#lib/formats/traefikFlags.ts';
import type { TraefikState } from '#lib/wire/proxy.ts';
import type { ContainerResponse } from '../program.ts';
import { createServingProgram, headerOf } from '../serving.ts';
import { reportOtherFlags } from './declaredSettings.ts';
import type { Image, ProgramFactory } from './image.ts';
import { createProxyHandlers, type ProxyBehavior } from './proxy/index.ts';
import { formatAccessLogTime } from './timestamps.ts';

const behavior: ProxyBehavior = {
  omitsServerHeader: true,
  forwarded: ({ start, request }) => ({
    'X-Forwarded-For': request.client,
    'X-Forwarded-Host': headerOf(request, 'host') ?? '',
    'X-Forwarded-Port': request.tls ? '443' : '80',
    'X-Forwarded-Proto': request.tls ? 'https' : 'http',
    'X-Forwarded-Server': start.hostname,
    'X-Real-Ip': request.client,
  }),
  access: ({ at, request, upstream, tried: [endpoint] }, { status, body }) =>
    `${request.client} - - [${formatAccessLogTime(at)}] "${request.method} ${request.path} HTTP/1.1" ${status} ${Buffer.byteLength(body)} "-" "-" 1 "${upstream ? `${upstream.name}@kubernetes` : '-'}" "${endpoint ? `http://${endpoint}` : '-'}" 1ms`,
  ownError: (status) => errorResponses[status] ?? notFound,
};

const plainText = (status: number, body: string): ContainerResponse => ({
  status,
  body,
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
});
const notFound = plainText(404, '404 page not found\n');
const errorResponses: Readonly<Record<number, ContainerResponse>> = {
  502: plainText(502, 'Bad Gateway'),
  503: plainText(503, 'no available server\n'),
  504: plainText(504, 'Gateway Timeout'),
};

const run: ProgramFactory = (start) => {
  const flags = parseTraefikFlags(start.argv);
  const proxy = createProxyHandlers(
    start,
    (start.memory as TraefikState | undefined)?.proxy ?? { servers: [] },
    behavior,
  );
  const pingPort = flags.isEnabled('ping')
    ? (flags.entryPoints.find(({ name }) => name === 'traefik')?.port ?? 8080)
    : undefined;
  const watchesCluster = ['kubernetesingress', 'kubernetescrd'].some((name) => flags.isEnabled(`providers.${name}`));
  const program = createServingProgram(start, {
    ports: [...new Set([...flags.entryPoints.map(({ port }) => port), ...(pingPort ? [pingPort] : [])])],
    secure: flags.entryPoints.filter(({ tls }) => tls).map(({ port }) => port),
    ...(watchesCluster ? { component: 'traefik' } : {}),
    respond(port, path, at, request) {
      if (port === pingPort && path === '/ping') return plainText(200, 'OK');
      const response = proxy.respond(port, path, at, request);
      return flags.isEnabled('accesslog') ? response : { ...response, logs: [] };
    },
    converse: proxy.converse,
  });
  return { ...program, asksNetwork: true };
};

const shippedFlags =
  /^(accesslog|ping|log\.level|entrypoints\..*\.(address|http\.tls)|providers\.kubernetes(crd|ingress).*)$/i;

export const traefik: Image = {
  repositories: { traefik: { tags: /^(latest|v?[1-4](\.\d+){0,2})$/, distributions: ['alpine'], megabytes: 49 } },
  system: 'alpine',
  entrypoint: ['/entrypoint.sh'],
  command: ['traefik'],
  programs: { traefik: reportOtherFlags('traefik', shippedFlags, run) },
  idle: [2, 30],
};
