// The steps of solutions that create, edit, inspect and test an Ingress or an HTTPRoute.
import { seeExplain } from '../docs.ts';
import { applyCommand, patchCommand, script, stepComment, tableColumns, withOutput } from '../scripts.ts';
import { paragraph, presentItems } from '../text.ts';
import { gatewayDocs, gatewayGroup, parentRefOf, siteManifest, toRouteRule } from './objects.ts';
import { backendsOf, explainSite, type Rule, type Site } from './site.ts';

export const showServices = ({ namespace }: Site): string =>
  withOutput(`kubectl get services -n ${namespace}`, tableColumns('PORT'));

export const findServicePorts = (site: Site): string =>
  script(
    stepComment(
      'Look up the ports of the Services',
      'A backend refers to the port of the Service, not to that of its Pods.',
    ),
    showServices(site),
  );

/** Leaves out the ports, which `findServicePorts` explains. */
export const summarizeSite = (site: Site): string => paragraph(...explainSite(site).slice(1).slice(-3));

export const seeSiteFields = ({ kind }: Site): string => seeExplain(`${kind.toLowerCase()}.spec --recursive`);

export function createSite(site: Site): string {
  const { kind, name, namespace, parent, rules, secret, defaultBackend } = site;
  const exceedsExample =
    parent.listener !== undefined || rules.some((rule) => rule.condition ?? rule.canary ?? rule.rewrite);
  if (kind === 'HTTPRoute')
    return script(
      stepComment(
        'Write the HTTPRoute',
        paragraph(summarizeSite(site), exceedsExample && seeSiteFields(site)),
        gatewayDocs('HTTPRoute'),
      ),
      applyCommand(siteManifest(site)),
    );
  const flags = presentItems([
    `--class=${parent.name}`,
    ...rules.map(
      ({ host, path, isExact, backend }) =>
        `--rule='${host}${path}${isExact ? '' : '*'}=${backend.name}:${backend.port}${secret ? `,tls=${secret}` : ''}'`,
    ),
    defaultBackend && `--default-backend=${defaultBackend.name}:${defaultBackend.port}`,
  ]);
  return script(
    stepComment(
      'Create the Ingress',
      'A rule has the form `HOST/PATH=SERVICE:PORT`. A `*` after the path selects the type `Prefix`, and a path without one is `Exact`.',
    ),
    `kubectl create ingress ${name} -n ${namespace} ${flags.join(' ')}`,
  );
}

/** A patch replaces whole lists, so the first `existing` rules repeat the defaults that the API server has added. */
export function editSite(site: Site, existing: number): string {
  const target = `${site.kind.toLowerCase()} ${site.name} -n ${site.namespace} --type=merge`;
  if (site.kind === 'Ingress') return patchCommand(target, { spec: siteManifest(site).spec });
  return patchCommand(target, {
    spec: {
      parentRefs: [{ group: gatewayGroup, kind: 'Gateway', ...parentRefOf(site) }],
      hostnames: [site.host],
      rules: site.rules.map((rule, i) => toRouteRule(rule, i < existing)),
    },
  });
}

export function showSite(site: Site): string {
  const { kind, name, namespace } = site;
  const get = `kubectl get ${kind.toLowerCase()} ${name} -n ${namespace}`;
  const services = `^ +name: (?:${backendsOf(site)
    .map((backend) => backend.name)
    .join('|')})(?:-svc)?$`;
  return kind === 'Ingress'
    ? withOutput(`${get} -o yaml`, '^[ -]+(?:ingressClassName|host|number|path|pathType):', services)
    : script(
        withOutput(get, tableColumns('HOSTNAMES')),
        withOutput(
          `${get} -o yaml`,
          '^  parentRefs:|^    (?:name|namespace):',
          services,
          '^[ -]+(?:port|value|replacePrefixMatch):|^ {8}type: (?:Exact|PathPrefix)',
        ),
      );
}

/** Shows the address of the Gateway or the Ingress controller, and stores it for `requestRule`. */
export function findAddress({ kind, namespace, parent, secret }: Site): string {
  const [get, column, path] =
    kind === 'Ingress'
      ? ['kubectl get service ingress-nginx-controller -n ingress-nginx', 'EXTERNAL-IP', 'loadBalancer.ingress[0].ip']
      : [`kubectl get gateway ${parent.name} -n ${parent.namespace ?? namespace}`, 'ADDRESS', 'addresses[0].value'];
  const hasPort = kind === 'Ingress' && secret !== undefined;
  return script(
    kind === 'Ingress'
      ? withOutput(
          'kubectl get services -A',
          tableColumns('NAME', column, hasPort && 'PORT'),
          'ingress-nginx-controller\\s',
        )
      : withOutput(get, tableColumns(column)),
    `address=$(${get} -o jsonpath='{.status.${path}}')`,
    hasPort && `port=$(${get} -o jsonpath='{.spec.ports[?(@.name=="https")].port}')`,
  );
}

/** Requests a subpath, unless the rule is exact. */
export function requestRule({ kind, secret }: Site, { host, path, isExact, condition }: Rule, flags = ''): string {
  const query = condition?.type === 'query parameter' ? `?${condition.name}=${condition.value}` : '';
  const header = condition?.type === 'header' ? ` -H '${condition.name}: ${condition.value}'` : '';
  const url = `${secret ? `https://${host}` : '$address'}${isExact ? path : `${path.replace(/\/$/, '')}/test`}${query}`;
  const target = secret ? `-k --resolve ${host}:${kind === 'Ingress' ? '$port' : 443}:$address` : `-H 'Host: ${host}'`;
  return `curl -sS${flags} ${target}${header} ${query ? `"${url}"` : url}`;
}

export const requestRules = (site: Site): string =>
  script(
    ...site.rules.map((rule) =>
      withOutput(requestRule(site, rule), `^${rule.backend.name}${rule.canary ? `|^${rule.canary.backend.name}` : ''}`),
    ),
  );

export const explainRequest = ({ secret }: Site): string =>
  `The host has no DNS record, so ${secret ? '`--resolve` supplies the address. `-k` accepts the self-signed certificate' : 'send its name in the `Host` header'}.`;

/** Shows what a successful request does not: path types, filters, the listener, the Secret, and further objects. */
const readBackSite = ({ kind, namespace }: Site): string =>
  kind === 'Ingress'
    ? script(
        withOutput(`kubectl describe ingress -n ${namespace}`, '^(?:Name|Ingress Class|TLS|Annotations):| terminates '),
        withOutput(`kubectl get ingress -n ${namespace} -o yaml | grep -E ' path(Type)?:'`, 'path'),
      )
    : withOutput(
        `kubectl describe httproutes -n ${namespace}`,
        '^(Name:.*)|^ {4}(Section Name:.*)|^ +(Headers:|Query Params:)',
        '(Type: +(?:Exact|PathPrefix|URLRewrite)|Value:.*)',
      );

export const verifySite = (site: Site, seconds = 10, isAddressKnown = false): string =>
  script(
    stepComment(
      'Verify the rules, and send a request for each',
      paragraph(
        'A rule that matches too much also responds, so compare each path and its type with the task.',
        !isAddressKnown && explainRequest(site),
        'Each backend responds with its name.',
        site.rules.some(({ canary }) => canary) &&
          'One request cannot show a split, so read the weight of each backend.',
      ),
    ),
    `sleep ${seconds}`,
    readBackSite(site),
    ...site.rules.map(
      ({ canary }, i) =>
        canary &&
        `kubectl get httproute ${site.name} -n ${site.namespace} -o jsonpath='{.spec.rules[${i}].backendRefs}'`,
    ),
    !isAddressKnown && findAddress(site),
    requestRules(site),
    ...site.rules
      .slice(0, 1)
      .map((rule) => site.defaultBackend && requestRule(site, { ...rule, path: '/other', isExact: true })),
  );
