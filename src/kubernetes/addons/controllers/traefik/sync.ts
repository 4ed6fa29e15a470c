// One pass of Traefik over the Ingresses of its class: builds its routers and publishes its address.
import { parseTraefikFlags, type TraefikFlags } from '#lib/formats/traefikFlags.ts';
import { deepEqual } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { ProxyRoute, TraefikState, VirtualServer } from '#lib/wire/proxy.ts';
import { formatTime, keyOf } from '../../../apimachinery/object.ts';
import type { Ingress } from '../../../apis/types.ts';
import type { ComponentContext, ComponentInstance } from '../../../client/index.ts';
import type { InformerCache } from '../addonController.ts';
import { listIngressPaths } from '../ingressnginx/classes.ts';
import { fakeCertificate } from '../ingressnginx/fakeCertificate.ts';
import { type ObjectLimit, reportLimits } from '../limitEvents.ts';
import { describeBackendService, findServiceByName, findServicePort, listReadyEndpoints } from '../services.ts';

const provider = 'providers.kubernetesingress';

const annotationOf = ({ metadata }: Ingress, name: string): string | undefined =>
  metadata.annotations?.[`traefik.ingress.kubernetes.io/router.${name}`];

/** Unlike ingress-nginx, Traefik also serves Ingresses that have no class. */
function isOwnIngress({ metadata, spec }: Ingress, cache: InformerCache, flags: TraefikFlags): boolean {
  const expected = flags.get(`${provider}.ingressclass`);
  const name = spec.ingressClassName;
  if (name === undefined) {
    const annotated = metadata.annotations?.['kubernetes.io/ingress.class'];
    return annotated === expected || (expected === undefined && annotated === 'traefik');
  }
  const ingressClass = cache('ingressclasses.networking.k8s.io').find((each) => each.metadata.name === name);
  return ingressClass?.spec.controller === 'traefik.io/ingress-controller' && (expected ?? name) === name;
}

interface Router {
  ingress: Ingress;
  /** `_` for a rule without a host. */
  host: string;
  /** The length of the router's rule. The longest matching rule wins. */
  priority: number;
  route: ProxyRoute;
}

/** A path whose Service or port does not exist gets no router, and adds a line to `errors`. */
function buildRouters(ingress: Ingress, cache: InformerCache, errors: string[]): Router[] {
  const services = cache('services');
  const slices = cache('endpointslices.discovery.k8s.io');
  const { namespace = '', name: ingressName } = ingress.metadata;
  const { defaultBackend } = ingress.spec;
  const fallback = defaultBackend ? [{ host: '_', path: '', pathType: 'Prefix', backend: defaultBackend }] : [];
  return [...listIngressPaths(ingress), ...fallback].flatMap(({ host, path, pathType, backend }): Router[] => {
    const { name, port } = backend.service ?? {};
    const reference = { namespace, name, port: port?.name ?? port?.number };
    const service = findServiceByName(services, reference);
    if (!findServicePort(service, reference.port)) {
      errors.push(
        `ERR Cannot create service error="service ${service ? 'port ' : ''}not found" ingress=${ingressName} namespace=${namespace} providerName=kubernetes serviceName=${name}`,
      );
      return [];
    }

    const isExact = pathType === 'Exact';
    const rule = `${host === '_' ? '' : `Host(\`${host}\`) && `}${isExact ? 'Path' : 'PathPrefix'}(\`${path}\`)`;
    const endpoints = listReadyEndpoints(reference, { services, slices });
    const route: ProxyRoute = {
      fit: { path: { type: isExact ? 'Exact' : 'Start', value: path } },
      upstreams: [
        {
          name: `${namespace}-${name}-${reference.port}`,
          weight: 1,
          endpoints,
          service: describeBackendService(reference, services),
        },
      ],
    };
    return [{ ingress, host, priority: path === '' ? 0 : rule.length, route }];
  });
}

function findCertificate(host: string, ingresses: readonly Ingress[], cache: InformerCache): string | undefined {
  const names = ingresses.flatMap(({ metadata, spec }) =>
    (spec.tls ?? []).flatMap(({ hosts, secretName }) =>
      (hosts?.includes(host) ?? true) ? [`${metadata.namespace}/${secretName}`] : [],
    ),
  );
  const encoded = cache('secrets').find((secret) => names.includes(keyOf(secret)))?.data?.['tls.crt'];
  return encoded ? Buffer.from(encoded, 'base64').toString() : undefined;
}

function buildServers(
  routers: readonly Router[],
  flags: TraefikFlags,
  certificateFor: (host: string) => string,
): VirtualServer[] {
  const hosts = [...new Set(['_', ...routers.map(({ host }) => host)])];
  return flags.entryPoints.flatMap(({ name, port, tls }) => {
    // The entry point `traefik` is internal, and serves only the routers that name it.
    const attached = routers.filter(
      ({ ingress }) =>
        (annotationOf(ingress, 'entrypoints')
          ?.split(/\s*,\s*/)
          .includes(name) ??
          name !== 'traefik') &&
        (tls || annotationOf(ingress, 'tls') !== 'true'),
    );
    return hosts.map((host) => ({
      port,
      ...(host === '_' ? {} : { host }),
      ...(tls ? { certificate: certificateFor(host) } : {}),
      routes: attached.filter((router) => router.host === host || router.host === '_').map(({ route }) => route),
    }));
  });
}

function publishAddresses(
  { client }: ComponentInstance,
  own: readonly Ingress[],
  cache: InformerCache,
  flags: TraefikFlags,
): void {
  const published = flags.get(`${provider}.ingressendpoint.publishedservice`);
  const service = cache('services').find((each) => keyOf(each) === published);
  if (!service) return;
  const addresses = [
    ...(service.status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip),
    ...(service.spec.externalIPs ?? []),
  ];
  const loadBalancer = addresses.length > 0 ? { ingress: addresses.map((ip) => ({ ip })) } : {};
  for (const ingress of own)
    client.updateStatus('ingresses.networking.k8s.io', ingress, (draft) =>
      Object.assign(draft, { status: { loadBalancer } }),
    );
}

function listLimits(own: readonly Ingress[], cache: InformerCache): ObjectLimit[] {
  const routes = [...cache('ingressroutes.traefik.io'), ...cache('ingressroutetcps.traefik.io')];
  return [
    ...routes.map((involvedObject) => ({
      involvedObject,
      notice: formatLimitNotice(`Traefik's ${involvedObject.kind}`, 'Use an Ingress.'),
    })),
    ...own
      .filter((ingress) => annotationOf(ingress, 'middlewares'))
      .map((involvedObject) => ({
        involvedObject,
        notice: formatLimitNotice("Traefik's Middleware", 'Requests are forwarded unchanged.'),
      })),
  ];
}

export function sync(instance: ComponentInstance, cache: InformerCache, context: ComponentContext): RequeueAt {
  const flags = parseTraefikFlags(instance.argv);
  const before = instance.memory as TraefikState | undefined;
  const own = flags.isEnabled(provider)
    ? cache('ingresses.networking.k8s.io').filter((ingress) => isOwnIngress(ingress, cache, flags))
    : [];
  const errors: string[] = [];
  const routers = own
    .flatMap((ingress) => buildRouters(ingress, cache, errors))
    .sort((a, b) => b.priority - a.priority);
  for (const error of errors) if (!before?.errors.includes(error)) instance.log(`${formatTime(context.now)} ${error}`);

  const defaultCertificate =
    before?.defaultCertificate ??
    fakeCertificate(
      instance.pod.metadata.uid ?? '',
      instance.since,
      { CN: 'TRAEFIK DEFAULT CERT', O: [] },
      'traefik.default',
    );
  const certificateFor = (host: string): string =>
    (host === '_' ? undefined : findCertificate(host, own, cache)) ?? defaultCertificate;
  const memory: TraefikState = {
    proxy: { servers: buildServers(routers, flags, certificateFor) },
    defaultCertificate,
    errors,
    limits: reportLimits(instance, context, 'traefik', listLimits(own, cache), before?.limits),
  };
  if (!deepEqual(before, memory)) instance.memory = memory;
  publishAddresses(instance, own, cache, flags);
  return undefined;
}
