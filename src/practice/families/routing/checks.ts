// The checks of a site: requests for each rule, and a comparison of all rules, which finds those that match too much.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import type { ProbeSpec } from '../../labs/checks/probe.ts';
import { constraintCheck, expectNone, expectValue, objectCheck, protectObjects, type TaskCheck } from '../checks.ts';
import { type OptionalItems, plainText, presentItems } from '../text.ts';
import { gatewayGroup, portName } from './objects.ts';
import { type Backend, describeRequests, hostsOf, type Rule, type Site } from './site.ts';

type Attempt = NonNullable<ProbeSpec['tries']>[number];

export const resourceOf = (kind: string): string =>
  kind === 'Ingress' ? 'ingresses.networking.k8s.io' : `${kind.toLowerCase()}s.${gatewayGroup}`;

/** A request from outside the cluster. */
export function requestTo(site: Site, to: Partial<Attempt['to']>): Attempt {
  const { kind, parent, namespace, secret, host } = site;
  const entry =
    kind === 'Ingress'
      ? { service: 'ingress-nginx-controller', namespace: 'ingress-nginx' }
      : { gateway: parent.name, namespace: parent.namespace ?? namespace };
  const port = secret ? { port: 443, tls: true } : { port: 80 };
  return { from: { host: 'base' }, to: { ...entry, ...port, name: host, status: 200, ...to } };
}

function listRuleRequests(site: Site, { host, path, isExact, backend, condition, rewrite }: Rule): Attempt[] {
  const query = condition?.type === 'query parameter' ? `?${condition.name}=${condition.value}` : '';
  const headers = condition?.type === 'header' && { headers: { [condition.name]: condition.value } };
  const subpath = `${path.replace(/\/$/, '')}/7`;
  const body = rewrite ? `received ${rewrite}/7` : backend.name;
  return presentItems([!rewrite && path, !isExact && subpath]).map((each) =>
    requestTo(site, { name: host, path: each + query, body, ...headers }),
  );
}

const targetOf = ({ kind, name, namespace }: Site) => ({ resource: resourceOf(kind), namespace, name });

/** Weights are compared, because a sample of requests cannot tell 20% from 25%. */
function createSplitCheck(site: Site, { backend }: Rule, canary: NonNullable<Rule['canary']>): TaskCheck {
  const { percent } = canary;
  const weighted = `a.name == "${backend.name}" && b.name == "${canary.backend.name}" && b.weight > 0 && a.weight * ${percent} == b.weight * ${100 - percent}`;
  const splits = `routeRules(object).filter(r, r.backendRefs.exists(b, b.name == "${canary.backend.name}" && b.weight > 0))`;
  return {
    id: 'split',
    needs: ['definition'],
    kind: 'converge',
    title: `${canary.backend.name} receives ${percent}% of the requests`,
    why: 'Each backend of a rule receives its weight divided by the sum of the weights in that rule.',
    weight: 30,
    ...targetOf(site),
    within: 20,
    hold: 0,
    conditions: [
      {
        that: `size(${splits}) > 0 && ${splits}.all(r, r.backendRefs.exists(a, r.backendRefs.exists(b, ${weighted})))`,
        expect: `a rule that sends ${percent}% to ${canary.backend.name} and the rest to ${backend.name}`,
        found: 'routeRules(object).map(r, r.backendRefs.map(b, b.name + " with weight " + string(b.weight)))',
      },
      {
        that: 'parentStatuses(object).exists(p, hasCondition(p, "Accepted"))',
        expect: 'an accepted route',
        found: 'object.status.parents.map(p, p.conditions.map(c, c.type + "=" + c.status))',
      },
    ],
  };
}

/** `worksAtStart` marks the rules that the user only has to preserve. */
export function createRuleChecks(site: Site, worksAtStart: (rule: Rule) => boolean = () => false, within = 15) {
  return site.rules.map((rule, i): TaskCheck => {
    if (rule.canary) return createSplitCheck(site, rule, rule.canary);
    const kept = worksAtStart(rule);
    return {
      id: `rule-${i + 1}`,
      kind: 'probe',
      title: `${rule.backend.name} receives ${plainText(describeRequests(rule))}`,
      why: 'A request reaches a backend only if its host and path match a rule that names an existing Service port.',
      weight: kept ? 5 : 15,
      kept,
      needs: ['gateway', 'definition', 'tls'],
      within,
      tries: listRuleRequests(site, rule),
    };
  });
}

const listBackendSpellings = ({ name, port }: Backend): string[] => [`${name}:${port}`, `${name}:${portName}`];

/** The equivalent lines for a rule. A prefix may end with a slash, and an Ingress may refer to a port by name. */
function listRuleSpellings({ kind }: Site, rule: Rule): string[] {
  const { host, path, isExact, condition, backend, canary, rewrite } = rule;
  const paths = isExact || path === '/' ? [path] : [path, `${path}/`];
  if (kind === 'Ingress') {
    const matches = paths.map((each) => `${isExact ? 'Exact' : 'Prefix'} ${host}${each}`);
    if (path === '/') matches.push(`ImplementationSpecific ${host}/`, `ImplementationSpecific ${host}`);
    return matches.flatMap((match) => listBackendSpellings(backend).map((to) => `${match} to ${to}`));
  }
  const extra = condition ? ` ${condition.type} ${condition.name}=${condition.value}` : '';
  const backends = presentItems([backend, canary?.backend]).map(({ name, port }) => `${name}:${port}`);
  const action = `to ${backends.sort().join(' and ')}${rewrite ? ` with the filter URLRewrite to the prefix ${rewrite}` : ''}`;
  return paths.map((each) => `${isExact ? 'Exact' : 'PathPrefix'} ${each}${extra} ${action}`);
}

function expectParentRef(site: Site): CheckCondition {
  const { name, namespace = site.namespace, listener } = site.parent;

  const port = listener === 'https' ? 443 : 80;
  const selectsListener = listener ? ` && (p.sectionName == "${listener}" || p.port == ${port})` : '';
  return {
    that: `size(object.spec.parentRefs) > 0 && parentRefs(object).all(p, p.name == "${name}" && p.namespace == "${namespace}"${selectsListener})`,
    expect: `${listener ? `only the listener ${listener} of ` : ''}the Gateway ${namespace}/${name} as the parent`,
    found:
      'parentRefs(object).map(p, p.namespace + "/" + p.name + " (listener: " + (p.sectionName == "" ? "all" : p.sectionName) + ")")',
  };
}

function expectHostname(site: Site, mayOmitHostname: boolean): CheckCondition {
  const hostnames = 'object.spec.?hostnames.orValue([])';
  return {
    that: `${hostnames} == ["${site.host}"]${mayOmitHostname ? ` || size(${hostnames}) == 0` : ''}`,
    expect: `the hostname ${site.host}`,
    found: hostnames,
  };
}

/** The annotations of ingress-nginx that rewrite, redirect, widen or reject requests. */
const routingAnnotations =
  'rewrite-target|app-root|upstream-vhost|(permanent|temporal|from-to-www)-redirect|use-regex|server-alias|default-backend|mirror-target|ssl-passthrough|auth-(type|url)|.*-source-range|.*-snippet';

const annotations = 'object.metadata.?annotations.orValue({})';

export function expectParent(site: Site): CheckCondition {
  if (site.kind === 'HTTPRoute') return expectParentRef(site);

  const className = `object.spec.?ingressClassName.orValue(${annotations}[?"kubernetes.io/ingress.class"].orValue("none"))`;
  return expectValue(className, site.parent.name, `the IngressClass ${site.parent.name}`);
}

function expectDefaultBackend({ defaultBackend }: Site): CheckCondition {
  const found = 'has(object.spec.defaultBackend) ? describeIngressBackend(object.spec.defaultBackend) : "none"';
  const allowed = defaultBackend ? listBackendSpellings(defaultBackend) : ['none'];
  return {
    that: `(${found}) in ${JSON.stringify(allowed)}`,
    expect: defaultBackend ? `the default backend ${allowed[0]}` : 'no default backend',
    found,
  };
}

export function listTlsConditions(site: Site): CheckCondition[] {
  const entries = 'ingressTls(object)';
  // An entry without hosts applies to all of them.
  const entriesFor = (host: string): string =>
    `${entries}.filter(t, size(t.hosts) == 0 || t.hosts.exists(h, h in ["${host}", "${host.replace(/^[^.]+/, '*')}"]))`;
  return (site.secret ? hostsOf(site) : []).map((host) => ({
    that: `${entriesFor(host)}.map(t, t.secretName).distinct() == ["${site.secret}"]`,
    expect: `TLS for ${host} with the Secret ${site.secret}`,
    found: `${entries}.map(t, (t.secretName == "" ? "no Secret" : t.secretName) + " for [" + t.hosts.join(", ") + "]")`,
  }));
}

/** The constraint that `createSiteCheck` grades. */
export const forbidOtherRules = ({ kind }: Site): string =>
  `Do not add ${kind === 'Ingress' ? 'Ingresses, rules, rewrites or redirects' : 'routes, rules or filters'} that are not required.`;

const listCompetingKinds = ({ kind }: Site): string[] => (kind === 'Ingress' ? [kind] : [kind, 'GRPCRoute', 'Ingress']);

/** An Ingress with the name of an HTTPRoute is the one that is being migrated. */
function expectNoOtherRoutes({ name, namespace }: Site, kind: string, siblings: readonly string[]): CheckCondition {
  const allowed = (kind === 'GRPCRoute' ? [] : [name, ...siblings]).map((each) => `${namespace}/${each}`);
  const others = `every${kind}.map(o, o.metadata.namespace + "/" + o.metadata.name).filter(id, !(id in ${JSON.stringify(allowed)}))`;
  return { that: `size(${others}) == 0`, expect: `no other ${kind}`, found: others };
}

const listRuleLines = ({ kind }: Site): string =>
  kind === 'Ingress' ? 'describeIngressRules(object)' : 'describeRouteRules(object)';

/** A filter that is not required violates the constraint, but leaves the rule in place. */
function expectRule(site: Site, rule: Rule): CheckCondition {
  const spellings = listRuleSpellings(site, rule);
  const line = rule.rewrite || site.kind === 'Ingress' ? 'line' : 'line.split(" with the filter")[0]';
  return {
    that: `${listRuleLines(site)}.exists(line, ${line} in ${JSON.stringify(spellings)})`,
    expect: `the rule ${spellings[0]}`,
    found: listRuleLines(site),
  };
}

export const createParentCheck = (site: Site): TaskCheck & { kind: 'object' } =>
  objectCheck(
    targetOf(site),
    'definition',
    `${site.kind} ${site.name} has the required ${site.kind === 'Ingress' ? 'class' : 'parent'}`,
    'A controller serves only the routes that refer to it.',
    expectParent(site),
  );

/** The settings of an Ingress that are items of their own. */
export const createIngressChecks = (site: Site): OptionalItems<TaskCheck> => [
  site.secret !== undefined &&
    objectCheck(
      targetOf(site),
      'tls',
      'TLS uses the required Secret',
      'Without it, the controller serves a default certificate that no client trusts.',
      ...listTlsConditions(site),
    ),
  site.defaultBackend && {
    ...objectCheck(
      targetOf(site),
      'default-backend-definition',
      'The Ingress has the default backend',
      'The default backend receives the requests that match no rule.',
      expectDefaultBackend(site),
    ),
    weight: 10,
  },
];

interface DefinitionOptions {
  worksAtStart?(rule: Rule): boolean;
  /** The route's listener already has the hostname. */
  mayOmitHostname?: boolean;
  /** What every rule depends on, if no item of its own states it. */
  shared?: readonly CheckCondition[];
}

/** Requests are only samples, so each rule is also read from the object. */
export const createDefinitionChecks = (
  site: Site,
  { worksAtStart, mayOmitHostname = false, shared = [] }: DefinitionOptions = {},
): TaskCheck[] =>
  site.rules.map((rule, i) => ({
    ...objectCheck(
      targetOf(site),
      `rule-${i + 1}-definition`,
      `${site.kind} ${site.name} has the rule for ${rule.backend.name}`,
      'A rule that matches other requests exposes too much or too little of the application.',
      expectRule(site, rule),
      site.kind === 'HTTPRoute' && expectHostname(site, mayOmitHostname),
      ...shared,
    ),
    ...(worksAtStart?.(rule) && { kept: true, weight: 5 }),
  }));

/**
 * Grades `forbidOtherRules`. A rule in place of a missing one is a mistake in that item only. `siblings` names the other
 * routes that the task requires.
 */
export function createOtherRulesCheck(site: Site, siblings: readonly string[] = []): TaskCheck {
  const isIngress = site.kind === 'Ingress';
  const spellings = site.rules.flatMap((rule) => listRuleSpellings(site, rule));
  const excess = `${listRuleLines(site)}.filter(line, !(line in ${JSON.stringify(spellings)}))`;
  const missing = site.rules.map((rule) => `(${expectRule(site, rule).that} ? 0 : 1)`).join(' + ');
  const changes = `${annotations}.filter(key, key.matches("^nginx.*/(${routingAnnotations})$") && ${annotations}[key] != "false")`;

  const check = constraintCheck(
    targetOf(site),
    'other-rules',
    'No additional rule routes or changes requests',
    'An additional rule exposes more of the application, or changes what it receives.',
    { that: `size(${excess}) <= ${missing}`, expect: 'no other rules', found: excess },
    isIngress && expectNone(changes, 'no annotation that changes how requests are routed'),
    isIngress && !site.defaultBackend && expectDefaultBackend(site),
    ...listCompetingKinds(site).map((kind) => expectNoOtherRoutes(site, kind, siblings)),
  );
  const lists = listCompetingKinds(site).map((kind) => [`every${kind}`, { resource: resourceOf(kind) }]);
  return { ...check, weight: 12, with: Object.fromEntries(lists) };
}

/** Grades "Do not modify" for the Services, and for the Gateway or the Secret if they are protected. */
export function protectSite({ namespace, parent, secret }: Site, hasGateway: boolean) {
  const names = presentItems(['the Services', hasGateway && 'the Gateway', secret !== undefined && 'the Secret']);
  const list = (word: string): string => names.join(', ').replace(/, (?=[^,]*$)/, ` ${word} `);
  const check: TaskCheck = protectObjects(
    `${list('and').replace('the', 'The')} are unchanged`,
    'Other clients rely on these objects, so the routing rules must adapt to them.',
    8,
    { resource: 'services', namespace, allowRecreate: true },
    hasGateway && {
      resource: resourceOf('Gateway'),
      namespace: parent.namespace ?? namespace,
      name: parent.name,
      allowRecreate: true,
    },
    secret !== undefined && { resource: 'secrets', namespace, name: secret, allowRecreate: true },
  );
  return { constraint: `Do not modify ${list('or')}.`, check };
}
