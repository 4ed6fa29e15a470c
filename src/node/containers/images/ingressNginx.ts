// The ingress-nginx controller image, including its embedded nginx and its validating admission webhook for Ingresses.
import { formatKlogHeader } from '#lib/go/klog.ts';
import type { Json } from '#lib/json.ts';
import { seededBytes } from '#lib/sim/index.ts';
import type { IngressControllerState } from '#lib/wire/proxy.ts';
import { syncCommand } from '#linux/shell/index.ts';
import type { ContainerRequest, ContainerResponse, ContainerStartContext } from '../program.ts';
import { createServingProgram } from '../serving.ts';
import { defineAddonProgram } from './declaredSettings.ts';
import { type Image, releaseTags, resolveImageVersion } from './image.ts';
import { createProxyHandlers, type ProxyBehavior } from './proxy/index.ts';
import { getRequestHost, headerOf } from './proxy/routeMatching.ts';
import { formatAccessLogTime } from './timestamps.ts';

const requestId = ({ key, served = 0 }: ContainerStartContext, at: number): string =>
  Buffer.from(seededBytes(16, ...key, 'request', at, served)).toString('hex');

const proxyBehavior: ProxyBehavior = {
  omitsServerHeader: true,
  forwarded: ({ start, at, request, port }) => ({
    'X-Request-ID': requestId(start, at),
    'X-Real-IP': request.client,
    'X-Forwarded-For': request.client,
    'X-Forwarded-Host': getRequestHost(request),
    'X-Forwarded-Port': String(port),
    'X-Forwarded-Proto': request.tls ? 'https' : 'http',
    'X-Forwarded-Scheme': request.tls ? 'https' : 'http',
    'X-Scheme': request.tls ? 'https' : 'http',
  }),
  access({ start, at, request, upstream, tried }, { status, body }) {
    const size = Buffer.byteLength(body);
    const head = `${request.client} - - [${formatAccessLogTime(at)}] "${request.method} ${request.path} ${request.protocol ?? 'HTTP/1.1'}" ${status} ${size}`;
    const upstreamFields = tried.length > 0 ? `${tried.join(', ')} ${size} 0.001 ${status}` : '- - - -';
    return `${head} "${headerOf(request, 'referer') ?? '-'}" "${headerOf(request, 'user-agent') ?? '-'}" ${request.path.length + 80} 0.001 [${upstream?.name ?? (tried.length > 0 ? '' : 'upstream-default-backend')}] [] ${upstreamFields} ${requestId(start, at)}`;
  },
};

const plainPath = /^\/[\w./-]*$/;

/** Returns the reason to reject an Ingress, or undefined if it is valid. */
function validateIngress({ metadata, spec }: Json, { pathOwners }: IngressControllerState): string | undefined {
  const key = `${metadata.namespace}/${metadata.name}`;
  if (metadata.annotations?.['nginx.ingress.kubernetes.io/canary'] === 'true') return undefined;
  for (const { host = '_', http } of spec.rules ?? []) {
    for (const { path = '/', pathType } of http?.paths ?? []) {
      if (pathType !== 'ImplementationSpecific' && !plainPath.test(path))
        return `ingress contains invalid paths: path ${path} cannot be used with pathType ${pathType}`;
      const owner = pathOwners[`${host || '_'} ${path}`];
      if (owner !== undefined && owner !== key)
        return `host "${host || '_'}" and path "${path}" is already defined in ingress ${owner}`;
    }
  }
  return undefined;
}

function handleAdmissionReview(
  { body = '{}' }: ContainerRequest,
  memory: IngressControllerState,
  at: number,
): ContainerResponse {
  const { apiVersion, kind, request } = JSON.parse(body) as Json;
  const rejection = request?.object ? validateIngress(request.object, memory) : undefined;
  const key = `${request?.namespace}/${request?.name}`;
  const text = rejection
    ? `${formatKlogHeader('E', at, 7, 'main.go:96')} "invalid ingress configuration" err=${JSON.stringify(rejection)} ingress="${key}"`
    : `${formatKlogHeader('I', at, 7, 'main.go:107')} "successfully validated configuration, accepting" ingress="${key}"`;
  const response = {
    uid: request?.uid,
    allowed: rejection === undefined,
    ...(rejection ? { status: { code: 400, reason: 'BadRequest', message: rejection } } : {}),
  };
  return { status: 200, body: JSON.stringify({ apiVersion, kind, response }), logs: [{ text, stream: 'stderr' }] };
}

const rule = '-'.repeat(79);

function buildStartupLog({ at, image }: ContainerStartContext): string[] {
  const line = (source: string, text: string, severity: 'I' | 'W' = 'I'): string =>
    `${formatKlogHeader(severity, at + 300, 7, source)} ${text}`;
  return [
    rule,
    'NGINX Ingress controller',
    `  Release:       v${resolveImageVersion(image, ['1.14.1'])}`,
    '  Build:         8f2593bb8b9b2a4e4a5a0b1c6d1d5b2f7e3a9c10',
    '  Repository:    https://github.com/kubernetes/ingress-nginx',
    '  nginx version: nginx/1.27.1',
    '',
    rule,
    '',
    line(
      'client_config.go:667',
      'Neither --kubeconfig nor --master was specified.  Using the inClusterConfig.  This might not work.',
      'W',
    ),
    line('main.go:205', '"Creating API client" host="https://10.96.0.1:443"'),
    line(
      'main.go:101',
      '"SSL fake certificate created" file="/etc/ingress-controller/ssl/default-fake-certificate.pem"',
    ),
    line('nginx.go:273', '"Starting NGINX Ingress controller"'),
    line('nginx.go:319', '"Starting NGINX process"'),
  ];
}

const unsyncedState: IngressControllerState = { proxy: { servers: [] }, fakeCertificate: '', seen: {}, pathOwners: {} };

/** The ports of the embedded nginx and of the admission webhook. */
const servedPorts = [80, 443, 8443];

/** Until the controller has synced all Ingresses, nginx does not run and the health check fails. */
const controller = defineAddonProgram('ingress-nginx', (start) => {
  const memory = (start.memory as IngressControllerState | undefined) ?? unsyncedState;
  const isReady = memory !== unsyncedState;
  const proxy = createProxyHandlers(start, memory.proxy, proxyBehavior);
  const program = createServingProgram(start, {
    ports: [...(isReady ? servedPorts : []), 10254],
    secure: servedPorts,
    startsIn: 1500,
    stopsIn: 1000,
    component: 'ingress-nginx',
    log: buildStartupLog(start).map((text, i) => ({ after: 300 + i, text, stream: 'stderr' as const })),
    processes: [
      { pid: 1, command: '/usr/bin/dumb-init -- /nginx-ingress-controller' },
      { pid: 7, command: start.argv.filter((word) => !/dumb-init|^--$/.test(word)).join(' ') },
      { pid: 26, command: 'nginx: master process /usr/bin/nginx -c /etc/nginx/nginx.conf' },
      { pid: 31, command: 'nginx: worker process' },
    ],
    respond(port, path, at, request) {
      if (port === 10254)
        return path === '/healthz' && !isReady
          ? {
              status: 500,
              body: '[+]ping ok\n[-]nginx-ingress-controller failed: reason withheld\nhealthz check failed\n',
            }
          : { status: 200, body: 'ok' };
      return port === 8443 ? handleAdmissionReview(request, memory, at) : proxy.respond(port, path, at, request);
    },
    converse: (port, at, request) =>
      port === 8443 && request.method === 'tls'
        ? { status: 200, body: start.file('/usr/local/certificates/cert') ?? '' }
        : proxy.converse(port, at, request),
  });
  return { ...program, asksNetwork: true };
});

export const ingressController: Image = {
  repositories: {
    'registry.k8s.io/ingress-nginx/controller': { tags: releaseTags, megabytes: 105 },
    'quay.io/kubernetes-ingress-controller/nginx-ingress-controller': {
      tags: /^(master|0\.\d+\.\d+)$/,
      megabytes: 110,
    },
  },
  system: 'alpine',
  bash: true,
  has: ['curl'],
  entrypoint: ['/usr/bin/dumb-init', '--'],
  command: ['/nginx-ingress-controller'],
  programs: { '/usr/bin/dumb-init': controller, '/nginx-ingress-controller': controller },
  commands: { '/wait-shutdown': syncCommand(() => 0) },
  idle: [3, 92],
};
