// A site is what one Ingress or HTTPRoute serves. This file draws sites and describes them in English.
import type { TaskDraw } from '../draw.ts';
import { clientNames, namespaceNames, serverNames } from '../names.ts';
import { code, presentItems } from '../text.ts';

export interface Backend {
  name: string;
  /** The port of the Service, which is never that of its Pod. */
  port: number;
  namespace?: string;
}

export interface Rule {
  host: string;
  path: string;
  isExact: boolean;
  backend: Backend;
  /** Takes some of the requests of the previous rule. */
  condition?: { type: 'header' | 'query parameter'; name: string; value: string };
  canary?: { backend: Backend; percent: number };
  /** The prefix that replaces `path`. */
  rewrite?: string;
}

export type SiteKind = 'Ingress' | 'HTTPRoute';

export interface Site {
  kind: SiteKind;
  name: string;
  namespace: string;
  host: string;
  /** The IngressClass or the Gateway. */
  parent: { name: string; namespace?: string; listener?: string };
  rules: Rule[];
  /** The TLS Secret. Requests use HTTPS if it is set. */
  secret?: string;
  defaultBackend?: Backend;
}

export type RuleFeature = 'prefix' | 'exact' | 'host' | 'header' | 'query' | 'split' | 'rewrite';

/** The name of the IngressClass and of the GatewayClass in the cluster profiles. */
export const controllerClass = 'edge';
export const podPort = 5678;

export const drawBackend = (draw: TaskDraw, name = draw.name(serverNames)): Backend => ({
  name,
  port: draw.pick([80, 3000, 8000, 8080, 9000]),
});

function drawRule(draw: TaskDraw, feature: RuleFeature, host: string, previous: Rule | undefined): Rule {
  if (previous && (feature === 'header' || feature === 'query')) {
    const isHeader = feature === 'header';
    const name = draw.pick(isHeader ? ['x-release', 'x-track', 'x-channel'] : ['release', 'track', 'channel']);
    const value = draw.name(['beta', 'preview', 'canary']);
    const { path, isExact, backend } = previous;
    const condition = { type: isHeader ? 'header' : 'query parameter', name, value } as const;
    return { host, path, isExact, condition, backend: drawBackend(draw, `${value}-${backend.name.slice(0, 3)}`) };
  }

  const backend = drawBackend(draw);
  const rule = { host, path: `/${backend.name}`, isExact: feature === 'exact', backend };
  if (feature === 'host') return { ...rule, host: host.replace(/^[^.]+/, backend.name), path: '/' };
  if (feature === 'rewrite') return { ...rule, rewrite: draw.pick(['/v2', '/api', '/internal']) };
  if (feature !== 'split') return rule;

  const percent = draw.pick([10, 20, 25, 30]);
  return { ...rule, canary: { backend: drawBackend(draw, `${backend.name}-next`), percent } };
}

/** Draws one rule for each feature. */
export function drawSite(draw: TaskDraw, kind: SiteKind, features: readonly RuleFeature[], hasTls = false): Site {
  const namespace = draw.name(namespaceNames);
  const name = draw.name(clientNames);
  const host = `${draw.pick(['www', 'app', 'shop', 'api'])}.${namespace}.example`;
  const rules: Rule[] = [];
  for (const feature of features) rules.push(drawRule(draw, feature, host, rules.at(-1)));
  const parent = { name: kind === 'Ingress' ? controllerClass : `${namespace}-gw` };
  return { kind, name, namespace, host, parent, rules, ...(hasTls && { secret: `${name}-tls` }) };
}

export const hostsOf = ({ rules }: Site): string[] => [...new Set(rules.map(({ host }) => host))];

export const backendsOf = ({ rules, defaultBackend }: Site): Backend[] =>
  presentItems([...rules.flatMap(({ backend, canary }) => [backend, canary?.backend]), defaultBackend]);

export function shapeOfRule({ isExact, condition, canary, rewrite, path }: Rule): string {
  if (condition) return condition.type;
  if (canary) return 'split';
  if (rewrite) return 'rewrite';
  if (isExact) return 'exact';
  return path === '/' ? 'host' : 'prefix';
}

/** Two rules of the same form need the same fields, so they count once. */
export const shapeOfSite = ({ rules, secret, defaultBackend, parent }: Site): string[] =>
  presentItems([
    ...new Set(rules.map(shapeOfRule)),
    secret !== undefined && 'tls',
    defaultBackend && 'default-backend',
    parent.namespace !== undefined && 'shared-gateway',
    parent.listener !== undefined && 'listener',
  ]);

export function describeRequests({ host, path, isExact, condition }: Rule, showsHost = false): string {
  if (path === '/') return `all requests for the second host ${code(host)}`;
  const requests = `requests${showsHost ? ` for ${code(host)}` : ''} with the ${isExact ? 'exact path' : 'path prefix'} ${code(path)}`;
  if (!condition) return requests;
  const { type, name, value } = condition;
  return `${requests} and the ${type} ${code(`${name}${type === 'header' ? ': ' : '='}${value}`)}`;
}

/** Without `showsPort`, the user looks up the only port of each Service. A rule that `isAdded` must make sense alone. */
export function describeRule(rule: Rule, showsPort = false, isAdded = false): string {
  const { backend, canary, rewrite, condition } = rule;
  const service = `the Service ${code(backend.name)}${showsPort ? ` on port ${code(backend.port)}` : ''}`;
  const requests = describeRequests(rule, isAdded);
  if (canary)
    return `Send ${canary.percent}% of the ${requests} to the Service ${code(canary.backend.name)}, and the rest to ${service}.`;
  const ending = rewrite ? `, and replace the prefix with ${code(rewrite)}` : condition && !isAdded ? ' instead' : '';
  return `Send ${requests} to ${service}${ending}.`;
}

/** One sentence for each feature of the site that is easy to get wrong. */
export function explainSite({ kind, rules, secret, defaultBackend, parent }: Site): string[] {
  const isIngress = kind === 'Ingress';
  const conditions = rules.flatMap(({ condition }) => condition?.type ?? []);
  return presentItems([
    'A backend refers to the `port` of its Service, which `kubectl get service` shows.',
    rules.some(({ isExact }) => !isExact) &&
      `The path type ${code(isIngress ? 'Prefix' : 'PathPrefix')} also matches subpaths.`,
    rules.some(({ isExact }) => isExact) && 'The path type `Exact` does not match subpaths.',
    rules.some(({ path }) => path === '/') && 'Each host needs its own entry in `rules`.',
    conditions.length > 0 &&
      `A \`path\` and ${code(conditions[0] === 'header' ? 'headers' : 'queryParams')} in the same item of \`matches\` must both match, and the more specific rule takes precedence.`,
    rules.some(({ canary }) => canary) &&
      'The `backendRefs` of one rule share its requests in proportion to their `weight`.',
    rules.some(({ rewrite }) => rewrite) &&
      'A `URLRewrite` filter of the type `ReplacePrefixMatch` replaces the prefix and keeps the rest of the path.',
    isIngress && secret !== undefined && 'An entry in `tls` names the Secret and the hosts that it is used for.',
    defaultBackend && 'The `defaultBackend` receives the requests that match no rule.',
    parent.namespace !== undefined && 'A reference to a Gateway in another namespace needs the `namespace` field.',
    parent.listener !== undefined &&
      'A route attaches to every listener that accepts it, unless `sectionName` selects one.',
  ]);
}

export const noDnsRecordNote = 'There are no DNS records, so test with `curl --resolve`.';
