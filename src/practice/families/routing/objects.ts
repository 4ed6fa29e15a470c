// The manifests, setup and documentation links of a site.
import type { IngressBackend, IngressSpec } from '#kubernetes/apis/types.ts';
import type { DocsLink } from '../../labs/lab.ts';
import { kubernetesDocs } from '../docs.ts';
import {
  coreManifest,
  echoContainer,
  type Fields,
  type Manifest,
  namespaceManifest,
  podManifest,
  serviceManifest,
} from '../manifests.ts';
import { adminKubectl } from '../scripts.ts';
import { presentItems } from '../text.ts';
import { type Backend, backendsOf, controllerClass, hostsOf, podPort, type Rule, type Site } from './site.ts';

export const gatewayGroup = 'gateway.networking.k8s.io';
export const portName = 'web';

export interface Listener {
  name: string;
  protocol: 'HTTP' | 'HTTPS';
  port: number;
  hostname?: string;
  tls?: { mode: 'Terminate'; certificateRefs: { name: string; namespace?: string }[] };
  allowedRoutes?: { namespaces: Fields };
}

export const httpListener: Listener = { name: 'http', protocol: 'HTTP', port: 80 };

export const httpsListener = (name: string, namespace?: string): Listener => ({
  name: 'https',
  protocol: 'HTTPS',
  port: 443,
  tls: { mode: 'Terminate', certificateRefs: [{ name, ...(namespace && { namespace }) }] },
});

export const gatewayApiManifest = (kind: string, name: string, namespace: string, spec: Fields): Manifest => ({
  apiVersion: `${gatewayGroup}/${kind === 'ReferenceGrant' ? 'v1beta1' : 'v1'}`,
  kind,
  metadata: { name, namespace },
  spec,
});

export const gatewayManifest = (
  { parent, namespace }: Site,
  listeners: readonly Listener[],
  gatewayClassName = controllerClass,
): Manifest =>
  gatewayApiManifest('Gateway', parent.name, parent.namespace ?? namespace, { gatewayClassName, listeners });

/** With `hasDefaults`, the rule is as the API server stores it. */
export function toRouteRule({ path, isExact, condition, backend, canary, rewrite }: Rule, hasDefaults = false): Fields {
  const field = condition?.type === 'header' ? 'headers' : 'queryParams';
  const urlRewrite = { path: { type: 'ReplacePrefixMatch', replacePrefixMatch: rewrite } };
  return {
    matches: [
      {
        path: { type: isExact ? 'Exact' : 'PathPrefix', value: path },
        ...(condition && {
          [field]: [{ name: condition.name, ...(hasDefaults && { type: 'Exact' }), value: condition.value }],
        }),
      },
    ],
    ...(rewrite && { filters: [{ type: 'URLRewrite', urlRewrite }] }),
    backendRefs: canary
      ? [
          { ...backend, weight: 100 - canary.percent },
          { ...canary.backend, weight: canary.percent },
        ]
      : [hasDefaults ? { group: '', kind: 'Service', ...backend, weight: 1 } : backend],
  };
}

export const parentRefOf = ({ parent }: Site): Fields => ({
  name: parent.name,
  namespace: parent.namespace,
  sectionName: parent.listener,
});

function toIngressSpec(site: Site, usesPortNames: boolean): IngressSpec {
  const { parent, secret, defaultBackend, rules } = site;
  const toBackend = ({ name, port }: Backend): IngressBackend => ({
    service: { name, port: usesPortNames ? { name: portName } : { number: port } },
  });
  return {
    ingressClassName: parent.name,
    ...(defaultBackend && { defaultBackend: toBackend(defaultBackend) }),
    ...(secret && { tls: [{ hosts: hostsOf(site), secretName: secret }] }),
    rules: hostsOf(site).map((host) => ({
      host,
      http: {
        paths: rules
          .filter((rule) => rule.host === host)
          .map(({ path, isExact, backend }) => ({
            path,
            pathType: isExact ? 'Exact' : 'Prefix',
            backend: toBackend(backend),
          })),
      },
    })),
  };
}

export function siteManifest(site: Site, usesPortNames = false): Manifest {
  const { kind, name, namespace, rules } = site;
  if (kind === 'Ingress') {
    const spec = toIngressSpec(site, usesPortNames);
    return { apiVersion: 'networking.k8s.io/v1', kind, metadata: { name, namespace }, spec };
  }
  return gatewayApiManifest(kind, name, namespace, {
    parentRefs: [parentRefOf(site)],
    hostnames: hostsOf(site),
    rules: rules.map((rule) => toRouteRule(rule)),
  });
}

/** A server that responds with the path that it received. */
function listPathEchoObjects(name: string, namespace: string): Manifest[] {
  const config = `server {\n  listen ${podPort};\n  return 200 "${name} received $request_uri\\n";\n}\n`;
  return [
    coreManifest('ConfigMap', name, namespace, { data: { 'default.conf': config } }),
    podManifest(name, namespace, {
      containers: [{ name, image: 'nginx:1.29', volumeMounts: [{ name: 'config', mountPath: '/etc/nginx/conf.d' }] }],
      volumes: [{ name: 'config', configMap: { name } }],
    }),
  ];
}

/** The namespaces, and a Pod and a Service for each backend. */
export function listBackendObjects(site: Site): Manifest[] {
  const backends = backendsOf(site);
  const namespaces = presentItems([site.namespace, site.parent.namespace, ...backends.map((each) => each.namespace)]);
  return [
    ...[...new Set(namespaces)].map((name) => namespaceManifest(name)),
    ...backends.flatMap(({ name, port, namespace = site.namespace }) => [
      ...(site.rules.some(({ rewrite, backend }) => rewrite && backend.name === name)
        ? listPathEchoObjects(name, namespace)
        : [podManifest(name, namespace, { containers: [echoContainer(name, podPort)] })]),
      serviceManifest(name, namespace, { ports: [{ name: portName, port, targetPort: podPort }] }),
    ]),
  ];
}

/** The setup step that creates the site's TLS Secret, if it has one. */
export function createSecretStep(site: Site, namespace = site.namespace): string | undefined {
  const names = hostsOf(site).map((host) => `DNS:${host}`);
  const commands = [
    `openssl req -x509 -newkey rsa:2048 -nodes -days 365 -keyout /tmp/tls.key -out /tmp/tls.crt -subj /CN=${site.host} -addext subjectAltName=${names.join()}`,
    `${adminKubectl} create secret tls ${site.secret} -n ${namespace} --cert=/tmp/tls.crt --key=/tmp/tls.key`,
    'rm /tmp/tls.key /tmp/tls.crt',
  ];
  return site.secret && `ssh controlplane '${commands.join(' && ')}'`;
}

export const gatewayDocs = (section: string): DocsLink =>
  kubernetesDocs('Gateway API', 'concepts/services-networking/gateway', 'gateway api', section);

export const gatewayGuide = (title: string, page: string, search?: string, section?: string): DocsLink => ({
  title,
  url: `https://gateway-api.sigs.k8s.io/guides/${page}/`,
  ...(search && { search }),
  ...(section && { section }),
});

export const redirectGuide = gatewayGuide('HTTP path redirects and rewrites', 'user-guides/http-redirect-rewrite');

export function listSiteDocs(site: Site): DocsLink[] {
  const { kind, secret, rules } = site;
  if (kind === 'Ingress') {
    const section = secret ? 'TLS' : hostsOf(site).length > 1 ? 'Name based virtual hosting' : 'Simple fanout';
    return [kubernetesDocs('Ingress', 'concepts/services-networking/ingress', 'ingress', section)];
  }
  return presentItems([
    gatewayDocs('HTTPRoute'),
    rules.some(({ condition }) => condition) && gatewayGuide('HTTP routing', 'user-guides/http-routing'),
    rules.some(({ canary }) => canary) && gatewayGuide('HTTP traffic splitting', 'user-guides/traffic-splitting'),
    rules.some(({ rewrite }) => rewrite) && redirectGuide,
  ]);
}
