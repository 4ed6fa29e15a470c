// Translates ingress-nginx annotations into proxy route settings.

import type { ProxyRedirect, ProxyRoute, ProxyRouteMatch, ProxyUpstream } from '#lib/wire/proxy.ts';
import type { Ingress, Secret } from '../../../apis/types.ts';

export interface IngressAnnotations {
  text(name: string): string | undefined;
  isOn(name: string, otherwise?: boolean): boolean;
  number(name: string, otherwise: number): number;
}

/**
 * Creates a reader for the annotations of an Ingress. `settings` is the controller's ConfigMap, which supplies the
 * defaults.
 */
export function readIngressAnnotations(
  { metadata: { annotations = {} } }: Pick<Ingress, 'metadata'>,
  settings: Readonly<Record<string, string>>,
): IngressAnnotations {
  const text = (name: string): string | undefined =>
    annotations[`nginx.ingress.kubernetes.io/${name}`] ?? settings[name];
  return {
    text,
    isOn: (name, otherwise = false) => (text(name) ?? String(otherwise)) === 'true',
    number: (name, otherwise) => (/^\d+$/.test(text(name) ?? '') ? Number(text(name)) : otherwise),
  };
}

const units: Readonly<Record<string, number>> = { '': 1, k: 1024, m: 1_048_576, g: 1_073_741_824 };

/** Parses an nginx size such as `8m`. 0 means no limit. */
function parseNginxSize(text = '1m'): number {
  const [, number = '1', unit = 'm'] = /^(\d+)([kmg]?)$/i.exec(text) ?? [];
  return Number(number) * (units[unit.toLowerCase()] as number);
}

function redirectOf(ingressAnnotations: IngressAnnotations): { redirect?: ProxyRedirect } {
  const permanent = ingressAnnotations.text('permanent-redirect');
  const temporal = ingressAnnotations.text('temporal-redirect');
  const to = permanent ?? temporal;
  return to === undefined
    ? {}
    : {
        redirect: {
          status: permanent
            ? ingressAnnotations.number('permanent-redirect-code', 301)
            : ingressAnnotations.number('temporal-redirect-code', 302),
          path: { whole: to },
        },
      };
}

/** Configures basic authentication from the `auth` key of the referenced Secret. */
function basicAuthOf(
  ingressAnnotations: IngressAnnotations,
  namespace: string,
  secrets: readonly Secret[],
): Pick<ProxyRoute, 'logins' | 'answer'> {
  if (ingressAnnotations.text('auth-type') !== 'basic') return {};
  const [name = '', home = namespace] = (ingressAnnotations.text('auth-secret') ?? '').split('/').reverse();
  const secret = secrets.find(({ metadata }) => metadata.name === name && metadata.namespace === home);
  const file = secret?.data?.auth;
  return file
    ? { logins: { realm: ingressAnnotations.text('auth-realm') ?? '', file: Buffer.from(file, 'base64').toString() } }
    : { answer: { status: 503 } };
}

function corsOf(ingressAnnotations: IngressAnnotations): Pick<ProxyRoute, 'response'> {
  if (!ingressAnnotations.isOn('enable-cors')) return {};
  const set = {
    'Access-Control-Allow-Origin': ingressAnnotations.text('cors-allow-origin') ?? '*',
    'Access-Control-Allow-Credentials': ingressAnnotations.text('cors-allow-credentials') ?? 'true',
    'Access-Control-Allow-Methods':
      ingressAnnotations.text('cors-allow-methods') ?? 'GET, PUT, POST, DELETE, PATCH, OPTIONS',
    'Access-Control-Allow-Headers':
      ingressAnnotations.text('cors-allow-headers') ??
      'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization',
    'Access-Control-Max-Age': ingressAnnotations.text('cors-max-age') ?? '1728000',
  };
  return { response: { set } };
}

/** Returns the settings that apply to every route of the Ingress. */
export function buildRouteSettings(
  ingressAnnotations: IngressAnnotations,
  namespace: string,
  secrets: readonly Secret[],
): Partial<ProxyRoute> {
  const allowed =
    ingressAnnotations.text('allowlist-source-range') ?? ingressAnnotations.text('whitelist-source-range');
  const target = ingressAnnotations.text('rewrite-target');
  const host = ingressAnnotations.text('upstream-vhost');
  const largestBody = parseNginxSize(ingressAnnotations.text('proxy-body-size'));
  return {
    ...(allowed ? { allowed: allowed.split(',').map((each) => each.trim()) } : {}),
    ...(largestBody > 0 ? { largestBody } : {}),
    ...(target || host
      ? { rewrite: { ...(host ? { host } : {}), ...(target ? { path: { pattern: target } } : {}) } }
      : {}),
    ...redirectOf(ingressAnnotations),
    ...basicAuthOf(ingressAnnotations, namespace, secrets),
    ...corsOf(ingressAnnotations),
  };
}

/** Adds a canary backend: one route for each header or cookie rule, then a weighted split for all other requests. */
export function withCanary(
  route: ProxyRoute,
  ingressAnnotations: IngressAnnotations,
  canary: ProxyUpstream,
): ProxyRoute[] {
  const [main] = route.upstreams ?? [];
  if (!main) return [route];

  const to = (upstream: ProxyUpstream, more: Partial<ProxyRouteMatch>): ProxyRoute => ({
    ...route,
    fit: { ...route.fit, ...more },
    upstreams: [{ ...upstream, weight: 1 }],
  });
  const [header, value, pattern, cookie] = [
    'canary-by-header',
    'canary-by-header-value',
    'canary-by-header-pattern',
    'canary-by-cookie',
  ].map((name) => ingressAnnotations.text(name));
  const either = (key: 'headers' | 'cookies', name: string): ProxyRoute[] => [
    to(canary, { [key]: [{ name, value: 'always' }] }),
    to(main, { [key]: [{ name, value: 'never' }] }),
  ];
  const routeByHeader = (name: string) => {
    if (value) return [to(canary, { headers: [{ name, value }] })];
    if (pattern) return [to(canary, { headers: [{ name, value: pattern, isPattern: true }] })];
    return either('headers', name);
  };
  const byHeader = header ? routeByHeader(header) : [];
  const weight = ingressAnnotations.number('canary-weight', 0);
  const total = ingressAnnotations.number('canary-weight-total', 100);
  const shares = [
    { ...main, weight: Math.max(0, total - weight) },
    { ...canary, weight },
  ].filter((each) => each.weight > 0);
  return [...byHeader, ...(cookie ? either('cookies', cookie) : []), { ...route, upstreams: shares }];
}

export const tlsOf = ({ spec }: Ingress): { hosts: readonly string[]; secretName?: string }[] =>
  (spec.tls ?? []).map(({ hosts = [], secretName }) => ({ hosts, secretName }));
