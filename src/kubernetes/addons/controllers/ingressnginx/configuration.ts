// Builds the nginx configuration from the controller's Ingresses: for each host, one server on port 80 and one on port
// 443.

import type { ProxyConfiguration, ProxyRoute, ProxyRouteMatch, ProxyUpstream, VirtualServer } from '#lib/wire/proxy.ts';
import type { EndpointSlice, Ingress, IngressBackend, Secret, Service } from '../../../apis/types.ts';
import { describeBackendService, listExternalEndpoints, listReadyEndpoints } from '../services.ts';
import { buildRouteSettings, readIngressAnnotations, tlsOf, withCanary } from './annotations.ts';
import { type IngressPathRule, listIngressPaths } from './classes.ts';

export interface IngressResources {
  /** Sorted oldest first. */
  ingresses: readonly Ingress[];
  services: readonly Service[];
  slices: readonly EndpointSlice[];
  secrets: readonly Secret[];
  /** The data of the controller's ConfigMap. */
  settings: Readonly<Record<string, string>>;
  /** The certificate served for hosts without a TLS Secret. */
  fakeCertificate: string;
  /** The backend for requests that match no rule, if one is configured. */
  defaultBackend?: ProxyUpstream | undefined;
}

function upstreamFor(
  backend: IngressBackend,
  namespace: string,
  resources: IngressResources,
  isSecure: boolean,
): ProxyUpstream {
  const name = backend.service?.name;
  const requested = backend.service?.port?.name ?? backend.service?.port?.number;
  const reference = { namespace, name, port: requested };
  const service = describeBackendService(reference, resources.services);
  return {
    name: `${namespace}-${name}-${requested}`,
    weight: 1,
    endpoints: [...listExternalEndpoints(reference, resources.services), ...listReadyEndpoints(reference, resources)],
    ...(service && { service }),
    ...(isSecure ? { tls: true as const } : {}),
  };
}

const pathMatchTypes: Readonly<Record<string, NonNullable<ProxyRouteMatch['path']>['type']>> = {
  Exact: 'Exact',
  Prefix: 'Prefix',
};

const needsPatterns = (ingress: Ingress, resources: IngressResources): boolean => {
  const annotations = readIngressAnnotations(ingress, resources.settings);
  return annotations.isOn('use-regex') || annotations.text('rewrite-target') !== undefined;
};

const isCanary = (ingress: Ingress, resources: IngressResources): boolean =>
  readIngressAnnotations(ingress, resources.settings).isOn('canary');

const hasHost = (ingress: Ingress, host: string): boolean =>
  listIngressPaths(ingress).some((pathRule) => pathRule.host === host);

interface NginxLocation {
  pathRule: IngressPathRule;
  routes: readonly ProxyRoute[];
}

/**
 * Builds the locations of a host. The oldest Ingress that defines a path owns it, and a canary Ingress is merged into
 * that location.
 */
function locationsOf(host: string, resources: IngressResources): NginxLocation[] {
  const all = resources.ingresses.flatMap((ingress) =>
    listIngressPaths(ingress)
      .filter((pathRule) => pathRule.host === host)
      .map((pathRule) => ({ ingress, pathRule })),
  );
  // If one Ingress uses regular expressions, all paths of its host are treated as regular expressions.
  const usesPatterns = all.some(({ ingress }) => needsPatterns(ingress, resources));
  const main = all.filter(
    ({ ingress, pathRule }, i) =>
      !isCanary(ingress, resources) &&
      all.findIndex((other) => !isCanary(other.ingress, resources) && other.pathRule.path === pathRule.path) === i,
  );
  return main.map(({ ingress, pathRule }) => {
    const { namespace = '' } = ingress.metadata;
    const annotations = readIngressAnnotations(ingress, resources.settings);
    const isSecure = /^HTTPS$/i.test(annotations.text('backend-protocol') ?? '');
    const route: ProxyRoute = {
      fit: {
        path: { type: usesPatterns ? 'Pattern' : (pathMatchTypes[pathRule.pathType] ?? 'Start'), value: pathRule.path },
      },
      ...buildRouteSettings(annotations, namespace, resources.secrets),
      upstreams: [upstreamFor(pathRule.backend, namespace, resources, isSecure)],
    };
    const canary = all.find(
      (other) =>
        isCanary(other.ingress, resources) &&
        other.pathRule.path === pathRule.path &&
        other.ingress.metadata.namespace === namespace,
    );
    return {
      pathRule,
      routes: canary
        ? withCanary(
            route,
            readIngressAnnotations(canary.ingress, {}),
            upstreamFor(canary.pathRule.backend, namespace, resources, isSecure),
          )
        : [route],
    };
  });
}

/** The priority of a location: exact paths first, then longer paths. */
const priorityOf = ({ pathRule: { path, pathType } }: NginxLocation): number =>
  (pathType === 'Exact' ? 1e6 : 0) + path.length;

/** Returns the certificate for a host, or undefined if no Ingress configures TLS for it. */
function certificateFor(host: string, { ingresses, secrets, fakeCertificate }: IngressResources): string | undefined {
  for (const ingress of ingresses.filter((each) => hasHost(each, host))) {
    const tls = tlsOf(ingress).find(({ hosts }) => hosts.includes(host) || hosts.length === 0);
    if (!tls) continue;
    const secret = secrets.find(
      ({ metadata }) => metadata.name === tls.secretName && metadata.namespace === ingress.metadata.namespace,
    );
    return Buffer.from(secret?.data?.['tls.crt'] ?? '', 'base64').toString() || fakeCertificate;
  }
  return undefined;
}

function serversFor(host: string, resources: IngressResources): VirtualServer[] {
  const certificate = certificateFor(host, resources);
  const owner = resources.ingresses.find((each) => hasHost(each, host));
  const annotations = owner && readIngressAnnotations(owner, resources.settings);
  const isSecure =
    annotations?.isOn('force-ssl-redirect') ||
    (certificate !== undefined && (annotations?.isOn('ssl-redirect', true) ?? true));
  const routes = [...locationsOf(host, resources)]
    .sort((a, b) => priorityOf(b) - priorityOf(a))
    .flatMap((each) => each.routes);
  const root = annotations?.text('app-root');
  const start: ProxyRoute[] = root
    ? [{ fit: { path: { type: 'Exact', value: '/' } }, redirect: { status: 302, path: { whole: root } } }]
    : [];
  const all = [...start, ...routes, ...buildDefaultRoutes(host, resources)];
  const name = host === '_' ? {} : { host };
  return [
    {
      port: 80,
      ...name,
      routes: isSecure ? routes.map(({ fit }) => ({ fit, redirect: { status: 308, scheme: 'https' } })) : all,
    },
    { port: 443, ...name, certificate: certificate ?? resources.fakeCertificate, routes: all },
  ];
}

/**
 * Returns the catch-all route, from the defaultBackend of an Ingress or else the controller's
 * --default-backend-service.
 */
function buildDefaultRoutes(host: string, resources: IngressResources): ProxyRoute[] {
  const ingress = resources.ingresses.find(
    (each) => each.spec.defaultBackend && (host === '_' ? !each.spec.rules?.length : hasHost(each, host)),
  );
  const upstream = ingress
    ? upstreamFor(ingress.spec.defaultBackend!, ingress.metadata.namespace ?? '', resources, false)
    : resources.defaultBackend;
  // The controller applies no rewrite to the catch-all server, and skips one whose target is the location's own path.
  const annotations = ingress && host !== '_' ? readIngressAnnotations(ingress, resources.settings) : undefined;
  const pattern = annotations?.text('rewrite-target');
  const rewrite = pattern && pattern !== '/' ? { rewrite: { path: { pattern } } } : {};
  return upstream ? [{ fit: { path: { type: 'Start', value: '/' } }, ...rewrite, upstreams: [upstream] }] : [];
}

export function buildIngressProxyConfiguration(resources: IngressResources): ProxyConfiguration {
  const hosts = new Set(['_', ...resources.ingresses.flatMap(listIngressPaths).map(({ host }) => host)]);
  return { servers: [...hosts].flatMap((host) => serversFor(host, resources)) };
}
