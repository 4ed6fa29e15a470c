// The goals that create a Gateway and its routes, from a description or from an Ingress.

import { expectThat, expectValue, type TaskCheck } from '../checks.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import type { Manifest } from '../manifests.ts';
import { applyCommand, script, spareScript, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, presentItems, taughtIn } from '../text.ts';
import {
  createDefinitionChecks,
  createOtherRulesCheck,
  createParentCheck,
  createRuleChecks,
  forbidOtherRules,
  protectSite,
  requestTo,
  resourceOf,
} from './checks.ts';
import { listAdditionScripts, listMistakeScripts } from './mistakes.ts';
import {
  createSecretStep,
  gatewayApiManifest,
  gatewayDocs,
  gatewayGuide,
  gatewayManifest,
  httpListener,
  httpsListener,
  type Listener,
  listBackendObjects,
  redirectGuide,
  siteManifest,
} from './objects.ts';
import {
  controllerClass,
  describeRule,
  drawSite,
  explainSite,
  noDnsRecordNote,
  type Site,
  shapeOfSite,
} from './site.ts';
import { createSite, explainRequest, findAddress, findServicePorts, requestRules, verifySite } from './steps.ts';

interface GatewaySpec {
  site: Site;
  /** The hostname of the listeners, which may be a wildcard. */
  hostname: string | undefined;
  /** Adds an HTTP listener and a route that redirects to HTTPS. */
  redirects: boolean;
}

/** The controller starts a proxy for each new Gateway. */
const startupSeconds = 45;

const listListeners = ({ site, hostname, redirects }: GatewaySpec): Listener[] =>
  presentItems([(!site.secret || redirects) && httpListener, site.secret ? httpsListener(site.secret) : undefined]).map(
    (listener) => ({ ...listener, ...(hostname && { hostname }) }),
  );

const redirectManifest = ({ name, namespace, parent, host }: Site, statusCode?: number): Manifest =>
  gatewayApiManifest('HTTPRoute', `${name}-redirect`, namespace, {
    parentRefs: [{ name: parent.name, sectionName: 'http' }],
    hostnames: [host],
    rules: [{ filters: [{ type: 'RequestRedirect', requestRedirect: { scheme: 'https', statusCode } }] }],
  });

function createListenerCheck(spec: GatewaySpec): TaskCheck {
  const { namespace, parent, secret } = spec.site;
  const listeners = listListeners(spec);
  const lines = listeners.map(
    ({ protocol, port, hostname = 'any host' }) => `${protocol} on port ${port} for ${hostname}`,
  );
  const names = listeners.map(({ name, port }) => `${name}:${port}`);
  return {
    id: 'gateway',
    kind: 'object',
    title: `Gateway ${parent.name} has the required class and listeners`,
    why: 'A Gateway accepts only the protocols, ports and hostnames of its listeners.',
    weight: 35,
    resource: resourceOf('Gateway'),
    namespace,
    name: parent.name,
    conditions: presentItems([
      expectValue('object.spec.gatewayClassName', controllerClass, `the GatewayClass ${controllerClass}`),
      expectValue(
        'object.spec.listeners.map(l, l.protocol + " on port " + string(l.port) + " for " + l.?hostname.orValue("any host")).sort()',
        lines,
        lines.join(', '),
      ),
      spec.redirects &&
        expectValue('object.spec.listeners.map(l, l.name + ":" + string(l.port)).sort()', names, names.join(', ')),
      secret !== undefined &&
        expectValue(
          `object.spec.listeners.map(l, l.?tls.?certificateRefs.orValue([]).map(c, c.?namespace.orValue("${namespace}") + "/" + c.name)).flatten()`,
          [`${namespace}/${secret}`],
          `the certificate in Secret ${secret}`,
        ),
    ]),
  };
}

function listRedirectChecks(site: Site): TaskCheck[] {
  const why = 'Clients that use HTTP cannot reach the application unless they are redirected to HTTPS.';
  const redirects = 'routeRules(object).map(r, r.filters.filter(f, has(f.requestRedirect))).flatten()';
  const filterTypes = 'routeRules(object).map(r, r.filters.map(f, f.type).join(" and "))';
  const paths = ['/', ...site.rules.map(({ path }) => path)];
  return [
    {
      id: 'redirect',
      needs: ['gateway', 'definition'],
      kind: 'probe',
      title: 'HTTP requests get status 301',
      why,
      weight: 15,
      within: startupSeconds,
      tries: paths.map((path) => requestTo(site, { port: 80, tls: false, path, status: 301 })),
    },
    {
      id: 'redirect-target',
      kind: 'object',
      title: 'The redirect leads to the same URL with HTTPS',
      why,
      weight: 10,
      resource: resourceOf('HTTPRoute'),
      namespace: site.namespace,
      name: `${site.name}-redirect`,
      conditions: [
        {
          that:
            `size(${redirects}) > 0 && ${redirects}.map(f, f.requestRedirect).all(r, r.scheme == "https" && ` +
            `!has(r.path) && r.?port.orValue(443) == 443 && r.?hostname.orValue("${site.host}") == "${site.host}")`,
          expect: 'a redirect that changes only the scheme, to https',
          found: `${redirects}.map(f, f.requestRedirect)`,
        },
        {
          that: `${filterTypes} == ["RequestRedirect"]`,
          expect: 'one rule that redirects, without other filters',
          found: `${filterTypes}.map(types, types == "" ? "a rule without a filter" : types)`,
        },
        expectThat(
          'object.spec.rules.exists(r, r.matches.exists(m, size(m) == 1 && m.path.type == "PathPrefix" && m.path.value == "/"))',
          'a rule that matches every request',
          'only rules for certain paths, methods, headers or query parameters',
        ),
        {
          that: `parentRefs(object).all(p, p.name == "${site.parent.name}" && p.namespace == "${site.parent.namespace ?? site.namespace}" && (p.sectionName == "http" || p.port == 80))`,
          expect: 'a route that is attached only to the listener http',
          found: 'object.spec.parentRefs.map(p, p.?sectionName.orValue("all listeners") + " of " + p.name)',
        },
      ],
    },
  ];
}

const tlsGuide = gatewayGuide('TLS Configuration', 'user-guides/tls', 'tls', 'Listeners with different certificates');

function solveGateway(spec: GatewaySpec, cleanup?: string): string {
  const { site, hostname, redirects } = spec;
  const note = paragraph(
    site.secret && 'An HTTPS listener names its Secret in `tls.certificateRefs`.',
    hostname?.startsWith('*') && 'The wildcard accepts routes for any subdomain.',
  );
  return script(
    findServicePorts(site),
    stepComment('Write the Gateway', note || undefined, site.secret ? tlsGuide : gatewayDocs('Gateway')),
    applyCommand(gatewayManifest(site, listListeners(spec))),
    createSite(site),
    redirects &&
      script(
        stepComment(
          'Write the route for the redirect',
          'A `RequestRedirect` filter needs no backend. Its status defaults to 302. See `kubectl explain httproute.spec.rules.filters`.',
        ),
        applyCommand(redirectManifest(site, 301)),
      ),
    cleanup &&
      script(
        stepComment(
          'Test the Gateway, and then delete the Ingress',
          paragraph('The Ingress must serve the clients until its replacement works.', explainRequest(site)),
        ),
        'sleep 20',
        findAddress(site),
        requestRules(site),
        cleanup,
      ),
    verifySite(site, cleanup ? 5 : 20, cleanup !== undefined),
    withOutput(
      `kubectl describe gateway ${site.parent.name} -n ${site.namespace}`,
      '^ {4}((?:Hostname|Port|Protocol):.*)',
    ),
    cleanup && `kubectl get ingresses -n ${site.namespace} 2>&1`,
    redirects && withOutput(`curl -sSI -H 'Host: ${site.host}' $address`, '^HTTP/|^[Ll]ocation:'),
  );
}

const listGatewayDocs = ({ site, redirects }: GatewaySpec): TaskContent['docs'] => [
  site.secret ? tlsGuide : gatewayDocs('Gateway'),
  gatewayDocs('HTTPRoute'),
  redirects && redirectGuide,
];

/** `cleanup` runs after the objects are applied. */
function buildGatewayTask(spec: GatewaySpec, cleanup?: string): Omit<TaskContent, 'task'> {
  const { site, hostname, redirects } = spec;
  const gateway = gatewayManifest(site, listListeners(spec));
  const render = (first: Manifest, route: Site, status = 301): string =>
    script(applyCommand(first, siteManifest(route), ...(redirects ? [redirectManifest(site, status)] : [])), cleanup);
  const notes = presentItems([
    site.secret !== undefined && 'An HTTPS listener names its Secret in `tls.certificateRefs`.',
    hostname?.startsWith('*') && 'A wildcard hostname on a listener accepts routes for any of its subdomains.',
    'An HTTPRoute attaches to a Gateway through `parentRefs`.',
    redirects && 'A `RequestRedirect` filter needs no backend, and its status defaults to 302.',
    ...explainSite(site),
  ]);
  return {
    profile: 'gw',
    namespace: site.namespace,
    docs: listGatewayDocs(spec),
    setup: listBackendObjects(site),
    prepare: [createSecretStep(site)],
    hints: [
      `\`kubectl explain gateway.spec.listeners\` describes a listener. ${code(`kubectl describe gateway,httproute -n ${site.namespace}`)} shows whether the objects are accepted.`,
      paragraph(...notes),
    ],
    checks: [
      createListenerCheck(spec),
      ...createRuleChecks(site, () => false, startupSeconds).map((check) => ({ ...check, weight: 15 })),
      { ...createParentCheck(site), weight: 10 },
      ...createDefinitionChecks(site, { mayOmitHostname: hostname === site.host }),
      createOtherRulesCheck(site, redirects ? [`${site.name}-redirect`] : []),
      ...(redirects ? listRedirectChecks(site) : []),
      protectSite(site, false).check,
    ],
    solution: solveGateway(spec, cleanup),
    wrong: [
      taskScript(
        'gateway-class',
        'The Gateway has the class `example-class` of the documentation, which no controller implements.',
        render(gatewayManifest(site, listListeners(spec), 'example-class'), site),
      ),
      hostname !== undefined &&
        taskScript(
          'any-host',
          'The listener has no hostname, so it accepts every host.',
          render(gatewayManifest(site, listListeners({ ...spec, hostname: undefined })), site),
        ),
      redirects &&
        taskScript(
          'temporary',
          'The redirect has the status code 302 instead of the required one.',
          render(gateway, site, 302),
        ),
      ...listMistakeScripts(site, (route) => render(gateway, route)).slice(-2),
      ...listAdditionScripts(site, render(gateway, site)),
      cleanup !== undefined && spareScript('ingress', applyCommand(gateway, siteManifest(site))),
    ],
    breaks: { temporary: ['redirect'] },
    explanation: [
      'A Gateway defines where traffic enters: the ports, the hostnames and the certificates. An HTTPRoute attaches to it through `parentRefs`, and defines where the requests go.',
    ],
  };
}

function describeListeners({ site, hostname, redirects }: GatewaySpec): string {
  const scope = hostname ? `for the hostname ${code(hostname)}` : 'without a hostname';
  if (!site.secret) return `one HTTP listener on port \`80\` ${scope}`;
  const secret = `the existing TLS Secret ${code(site.secret)}`;
  return redirects
    ? `the listeners \`http\` (HTTP, port \`80\`) and \`https\` (HTTPS, port \`443\`, with ${secret}), both ${scope}`
    : `one HTTPS listener on port \`443\` ${scope}, with ${secret}`;
}

export const gatewayGoal = defineGoal<GatewaySpec>({
  id: 'gateway',
  draw(draw, level) {
    const site = drawSite(draw, 'HTTPRoute', [draw.pick(['prefix', 'exact'])], level > 1);
    const hostname = draw.pick([site.host, site.host, site.host.replace(/^[^.]+/, '*'), '']) || undefined;
    const redirects = level === 3;
    return { site: redirects ? { ...site, parent: { ...site.parent, listener: 'https' } } : site, hostname, redirects };
  },
  outline: ({ site, hostname, redirects }) => ({
    title: 'Expose a Service with a Gateway',
    skills: ['gateways', 'http-routes'],
    minutes: redirects ? 11 : site.secret ? 8 : 6,
    shape: [...shapeOfSite(site), hostname !== undefined && 'hostname', redirects && 'redirect'],
  }),
  build(spec) {
    const { site, redirects } = spec;
    const { name, namespace, host, parent, rules } = site;
    return {
      ...buildGatewayTask(spec),
      task: {
        note: noDnsRecordNote,
        lead: `In namespace ${code(namespace)}:`,
        steps: [
          gradedBy(
            `Create a Gateway named ${code(parent.name)} of the class ${code(controllerClass)}. Give it ${describeListeners(spec)}.`,
            'gateway',
          ),
          taughtIn(
            'gateway-api#create-an-httproute',
            paragraph(
              `Create an HTTPRoute named ${code(name)} for the host ${code(host)}, and attach it ${redirects ? 'only to the listener `https`' : 'to the Gateway'}.`,
              ...rules.map((rule) => describeRule(rule)),
            ),
          ),
          redirects &&
            taughtIn(
              'gateway-api#redirect-rewrite-and-mirror-requests',
              gradedBy(
                `Create an HTTPRoute named ${code(`${name}-redirect`)} that redirects all requests for that host on the listener \`http\` to HTTPS, with status \`301\`.`,
                'redirect*',
              ),
            ),
        ],
        passage: spec.site.secret ? 'gateway-api#terminate-tls' : 'gateway-api#overview',
        constraints: [forbidOtherRules(site), protectSite(site, false).constraint],
      },
    };
  },
});

const solveMigration = ({ name, namespace }: Site, content: Pick<TaskContent, 'solution'>): string =>
  script(
    stepComment(
      'Read the rules of the Ingress',
      'It refers to the ports by name, but an HTTPRoute needs their numbers. The path type `Prefix` becomes `PathPrefix`.',
    ),
    withOutput(
      `kubectl get ingress ${name} -n ${namespace} -o yaml`,
      '^[ -]+(?:host|secretName|path|pathType):',
      '^ {12}name:',
    ),
    content.solution,
  );

export const migrateGoal = defineGoal<{ site: Site; deletesIngress: boolean }>({
  id: 'migrate',
  levels: [2, 3],
  draw: (draw, level) => ({
    site: drawSite(
      draw,
      'HTTPRoute',
      level === 2 ? [draw.pick(['prefix', 'exact'])] : ['prefix', 'exact', 'prefix'],
      level === 3 || draw.chance(0.7),
    ),
    deletesIngress: draw.chance(),
  }),
  outline: ({ site, deletesIngress }) => ({
    title: 'Migrate an Ingress to Gateway API',
    skills: ['gateways', 'http-routes', 'ingress'],
    minutes: 7 + site.rules.length,
    shape: [...shapeOfSite(site), deletesIngress && 'delete'],
  }),
  build({ site, deletesIngress }) {
    const { name, namespace, host, parent, secret } = site;
    const spec = { site, hostname: host, redirects: false };
    const deletion = `kubectl delete ingress ${name} -n ${namespace}`;
    const content = buildGatewayTask(spec, deletesIngress ? deletion : undefined);
    const ingress = { id: 'ingress', weight: 10, resource: resourceOf('Ingress'), namespace, name };
    const why = 'An Ingress that is left behind exposes the application again if its controller is installed.';
    return {
      ...content,
      solution: solveMigration(site, content),
      docs: [...content.docs, gatewayGuide('Migrating from Ingress', 'getting-started/migrating-from-ingress')],
      setup: [
        ...listBackendObjects(site),
        siteManifest({ ...site, kind: 'Ingress', parent: { name: 'legacy' } }, true),
      ],
      task: {
        context: [
          `The Ingress ${code(name)} in namespace ${code(namespace)} no longer has a controller, and must be migrated to Gateway API.`,
        ],
        note: noDnsRecordNote,
        steps: [
          gradedBy(
            `Create a Gateway named ${code(parent.name)} of the class ${code(controllerClass)} in the same namespace. ` +
              `Give it one ${secret ? 'HTTPS listener on port `443`, with the hostname and the TLS Secret' : 'HTTP listener on port `80`, with the hostname'} ` +
              `of the Ingress.`,
            'gateway',
          ),
          taughtIn(
            'gateway-api#create-an-httproute',
            `Create an HTTPRoute named ${code(name)} in that namespace. Attach it to the Gateway, and give it the same routing rules as the Ingress.`,
          ),
          deletesIngress && taughtIn('kubectl#update-and-delete-objects', gradedBy('Delete the Ingress.', 'ingress')),
        ],
        passage: secret ? 'gateway-api#terminate-tls' : 'gateway-api#overview',
        constraints: [
          forbidOtherRules(site),
          !deletesIngress && 'Do not modify or delete the Ingress.',
          protectSite(site, false).constraint,
        ],
      },
      hints: [
        `${code(`kubectl get ingress ${name} -n ${namespace} -o yaml`)} shows the rules. It refers to the Service ports by name, but an HTTPRoute needs their numbers.`,
        ...content.hints,
      ],
      checks: [
        ...content.checks,
        deletesIngress
          ? {
              ...ingress,
              kind: 'absent',
              title: 'The Ingress is deleted',
              why,
              goal: true,
              expect: `no Ingress ${name}`,
            }
          : {
              ...ingress,
              kind: 'unchanged',
              title: 'The Ingress is unchanged',
              why: 'It is needed to undo the migration.',
            },
      ],
    };
  },
});
