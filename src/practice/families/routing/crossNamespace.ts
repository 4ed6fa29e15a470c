// The goal that permits references between namespaces: from a route to a Gateway or a Service, or from a Gateway to a
// Secret.

import type { PassageId } from '../../labs/pages/references.ts';
import { protectObjects, type TaskCheck } from '../checks.ts';
import { defineGoal, type TaskScript } from '../family.ts';
import { type Fields, namespaceManifest } from '../manifests.ts';
import { namespaceNames } from '../names.ts';
import { applyCommand, script, spareScript, stepComment, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, presentItems, taughtIn } from '../text.ts';
import { createRuleChecks, resourceOf } from './checks.ts';
import {
  createSecretStep,
  gatewayApiManifest,
  gatewayGroup,
  gatewayGuide,
  gatewayManifest,
  httpListener,
  httpsListener,
  type Listener,
  listBackendObjects,
  siteManifest,
} from './objects.ts';
import { drawSite, noDnsRecordNote, type Site } from './site.ts';
import { explainRequest, findAddress, requestRules } from './steps.ts';

interface Reference {
  from: { kind: 'HTTPRoute' | 'Gateway'; namespace: string };
  to: { kind: 'Service' | 'Secret'; namespace: string; name: string };
}

interface SharingSpec {
  site: Site;
  /** The namespaces from which the Gateway must accept routes. Undefined if it already accepts the route. */
  access: 'all' | 'labeled' | undefined;
  references: Reference[];
  /** The label of the namespaces whose routes the Gateway accepts. */
  accessLabel: [key: string, value: string];
}

interface Obstacle {
  step: string;
  passage: PassageId;
  note: string;
  title: string;
  check: TaskCheck;
  fix: string;
  mistake: TaskScript;
}

const gatewayNamespace = 'gateways';
const secretNamespace = 'certificates';

const listenerOf = ({ secret }: Site, namespaces: Fields): Listener => ({
  ...(secret ? httpsListener(secret, secretNamespace) : httpListener),
  allowedRoutes: { namespaces },
});

function describeAccess(site: Site, isLabeled: boolean, [labelKey, labelValue]: SharingSpec['accessLabel']): Obstacle {
  const label = `${labelKey}=${labelValue}`;
  const allow = (namespaces: Fields): string =>
    `kubectl patch gateway ${site.parent.name} -n ${gatewayNamespace} --type=json \\\n  -p ` +
    `'${JSON.stringify([{ op: 'replace', path: '/spec/listeners/0/allowedRoutes/namespaces', value: namespaces }])}'`;
  const selector = { matchLabels: { [labelKey]: labelValue } };
  const addLabel = `kubectl label namespace ${site.namespace} ${label}`;
  const terms = 'describeRequirements(n.selector)';

  // An empty selector matches all namespaces.
  const accepts = isLabeled
    ? `n.from == "Selector" && ${terms} == ["${labelKey} In ${labelValue}"]`
    : `n.from == "All" || n.from == "Selector" && size(${terms}) == 0`;
  const scope = isLabeled ? `only from namespaces labeled ${label}` : 'from all namespaces';
  return {
    title: 'Allow the route to attach to the Gateway',
    step: isLabeled
      ? `Configure the Gateway to accept routes only from namespaces labeled ${code(label)}, and add this label to ${code(site.namespace)}.`
      : 'Configure the Gateway to accept routes from all namespaces.',
    passage: 'gateway-api#overview',
    note: `By default, a listener accepts routes only from its own namespace. Set \`allowedRoutes.namespaces.from\` to ${code(isLabeled ? 'Selector' : 'All')}.`,
    check: {
      id: 'allowed-routes',
      kind: 'object',
      title: `The Gateway accepts routes ${scope}`,
      why: 'Any namespace that may attach a route can publish its Services at the address of the Gateway.',
      weight: 30,
      resource: resourceOf('Gateway'),
      namespace: gatewayNamespace,
      name: site.parent.name,
      with: { routes: { resource: 'namespaces', name: site.namespace } },
      conditions: presentItems([
        {
          that: `object.spec.listeners.map(l, l.allowedRoutes.namespaces).all(n, ${accepts})`,
          expect: `routes ${scope}`,
          found:
            'object.spec.listeners.map(l, l.allowedRoutes.namespaces).map(n, n.from == "Selector" ? describeRequirements(n.selector).join(", ") : "from: " + n.from)',
        },
        isLabeled && {
          that: `routes.metadata.labels[?"${labelKey}"].orValue("") == "${labelValue}"`,
          expect: `the label ${label} on namespace ${site.namespace}`,
          found: 'routes.metadata.labels',
        },
      ]),
    },
    fix: isLabeled ? script(allow({ from: 'Selector', selector }), addLabel) : allow({ from: 'All' }),
    mistake: isLabeled
      ? taskScript('all-namespaces', 'You accepted routes from every namespace.', allow({ from: 'All' }))
      : taskScript(
          'one-namespace',
          'You accepted routes only from labeled namespaces.',
          allow({ from: 'Selector', selector }),
          addLabel,
        ),
  };
}

function describeGrant({ from, to }: Reference): Obstacle {
  const grant = (name?: string): string =>
    applyCommand(
      gatewayApiManifest('ReferenceGrant', `allow-${from.namespace}`, to.namespace, {
        from: [{ group: gatewayGroup, ...from }],
        to: [{ group: '', kind: to.kind, name }],
      }),
    );
  const id = to.kind.toLowerCase();
  return {
    title: `Grant access to the ${to.kind}`,
    step: `Allow ${from.kind}s in ${code(from.namespace)} to reference the ${to.kind} ${code(to.name)} in namespace ${code(to.namespace)}. Allow no other references to objects there.`,
    passage: 'gateway-api#route-to-another-namespace',
    note: `A reference to a ${to.kind} in another namespace needs a ReferenceGrant in the namespace of the ${to.kind}. Without a \`name\` in \`to\`, it covers every ${to.kind} there.`,
    check: {
      id: `${id}-grant`,
      kind: 'object',
      title: `Only the ${to.kind} ${to.name} can be referenced in namespace ${to.namespace}`,
      why: 'A wider grant lets another namespace use objects that their owner did not intend to share.',
      weight: 30,
      resource: resourceOf('ReferenceGrant'),
      namespace: to.namespace,
      conditions: [
        {
          that:
            `size(objects) > 0 && objects.all(g, g.spec.from.all(f, f.group == "${gatewayGroup}" && ` +
            `f.kind == "${from.kind}" && f.namespace == "${from.namespace}") && ` +
            `g.spec.to.all(t, t.group == "" && t.kind == "${to.kind}" && t.?name.orValue("") == "${to.name}"))`,
          expect: `access from ${from.kind} in ${from.namespace} to ${to.kind} ${to.name}`,
          found:
            'objects.map(g, "from " + g.spec.from.map(f, f.kind + " in " + f.namespace).join(", ") + " to " + g.spec.to.map(t, t.kind + " " + t.?name.orValue("(any name)")).join(", "))',
        },
      ],
    },
    fix: grant(to.name),
    mistake: taskScript(`every-${id}`, `The grant has no name, so it gives access to every ${to.kind}.`, grant()),
  };
}

const createProtectionCheck = ({ access }: SharingSpec): TaskCheck =>
  protectObjects(
    `The HTTPRoutes and the ${access ? 'other settings of the Gateway' : 'Gateway'} are unchanged`,
    'These objects belong to different teams, and already refer to the right targets.',
    10,
    ...['HTTPRoute', 'GRPCRoute'].map((kind) => ({ resource: resourceOf(kind), forbidNew: true, allowRecreate: true })),
    {
      resource: resourceOf('Gateway'),
      namespace: gatewayNamespace,
      allowRecreate: true,
      ...(access && { ignore: ['spec.listeners.*.allowedRoutes.namespaces'] }),
    },
  );

const accessDocs = gatewayGuide(
  'Cross-Namespace routing',
  'user-guides/multiple-ns',
  'cross-namespace routing',
  'Shared Gateway',
);

const grantDocs = {
  title: 'ReferenceGrant',
  url: 'https://gateway-api.sigs.k8s.io/reference/api-types/referencegrant/',
  search: 'referencegrant',
  section: 'Example',
};

const solveSharing = ({ site, access, references }: SharingSpec, obstacles: readonly Obstacle[]): string =>
  script(
    stepComment('Read why the route does not work', 'The conditions in the status name what is not permitted.'),
    withOutput(`kubectl describe httproute ${site.name} -n ${site.namespace}`, '^ +Reason:'),
    site.secret && withOutput(`kubectl describe gateway ${site.parent.name} -n ${gatewayNamespace}`, 'RefNotPermitted'),
    ...obstacles.map(({ title, note, fix }, i) =>
      script(stepComment(title, note, access && i === 0 ? accessDocs : grantDocs), fix),
    ),
    stepComment(
      'Verify what is shared, and send a request',
      paragraph(
        'The request also succeeds if you allow too much, so compare the namespaces and the names with the task.',
        explainRequest(site),
      ),
    ),
    'sleep 20',
    access && `kubectl get gateway ${site.parent.name} -n ${gatewayNamespace} -o jsonpath='{..allowedRoutes}'`,
    ...references.map(({ to }) => `kubectl get referencegrants -n ${to.namespace} -o jsonpath='{..spec}'`),
    findAddress(site),
    requestRules(site),
  );

const listViolations = (site: Site, solution: string): TaskScript[] => [
  taskScript(
    'modified-route',
    'You also removed the hostname from the HTTPRoute, which then serves every host.',
    solution,
    `kubectl patch httproute ${site.name} -n ${site.namespace} --type=merge -p '{"spec":{"hostnames":null}}'`,
  ),
  taskScript(
    'second-route',
    'You also created a second HTTPRoute.',
    solution,
    applyCommand(siteManifest({ ...site, name: `${site.name}-copy` })),
  ),
];

export const crossNamespaceGoal = defineGoal<SharingSpec>({
  id: 'cross-namespace',
  draw(draw, level) {
    const obstacles = level === 1 ? ['access'] : draw.sample(['access', 'service', 'secret'], level);
    const drawn = drawSite(draw, 'HTTPRoute', ['prefix'], obstacles.includes('secret'));
    const namespace = obstacles.includes('service') ? draw.name(namespaceNames) : undefined;
    const rules = drawn.rules.map((rule) => ({
      ...rule,
      backend: { ...rule.backend, ...(namespace && { namespace }) },
    }));
    const references: Reference[] = rules.flatMap(({ backend: { name } }) =>
      namespace
        ? { from: { kind: 'HTTPRoute', namespace: drawn.namespace }, to: { kind: 'Service', namespace, name } }
        : [],
    );
    if (drawn.secret)
      references.push({
        from: { kind: 'Gateway', namespace: gatewayNamespace },
        to: { kind: 'Secret', namespace: secretNamespace, name: drawn.secret },
      });
    const label = draw.fork('label');
    return {
      site: { ...drawn, rules, parent: { name: 'shared-gw', namespace: gatewayNamespace } },
      access: obstacles.includes('access') ? draw.pick(['all', 'labeled']) : undefined,
      references,
      accessLabel: [
        label.pick(['gateway-access', 'routing', 'public-routes', 'edge-access', 'exposure']),
        label.pick(['granted', 'allowed', 'enabled', 'approved', 'permitted']),
      ],
    };
  },
  outline: ({ access, references }) => ({
    title: 'Route traffic across namespaces',
    skills: ['gateways', 'http-routes'],
    minutes: (access ? 4 : 2) + 3 * references.length,
    shape: [access, ...references.map(({ to }) => to.kind)],
  }),
  build(spec) {
    const { site, access, references } = spec;
    const { name, namespace, host, secret, parent, rules } = site;
    const obstacles = presentItems([
      access && describeAccess(site, access === 'labeled', spec.accessLabel),
      ...references.map(describeGrant),
    ]);
    const notes = paragraph(...obstacles.map(({ note }) => note));
    const solution = script(...obstacles.map(({ fix }) => fix));
    return {
      profile: 'gw',
      namespace,
      docs: [accessDocs, grantDocs],
      setup: [
        ...listBackendObjects(site),
        secret !== undefined && namespaceManifest(secretNamespace),
        gatewayManifest(site, [listenerOf(site, { from: access ? 'Same' : 'All' })]),
        siteManifest(site),
      ],
      prepare: [createSecretStep(site, secretNamespace)],
      task: {
        context: [
          `The HTTPRoute ${code(name)} in namespace ${code(namespace)} is meant to serve ` +
            `${code(`http${secret ? 's' : ''}://${host}${rules[0]?.path}`)} through the Gateway ${code(parent.name)} in ` +
            `namespace ${code(gatewayNamespace)}, but requests fail.`,
        ],
        note: noDnsRecordNote,
        steps: [
          ...obstacles.map(({ step, passage, check }) => taughtIn(passage, gradedBy(step, check.id))),
          'Ensure that requests for that URL succeed.',
        ],
        passage: 'gateway-api#check-the-status',
        constraints: [
          'Do not create other routes.',
          `Do not modify the HTTPRoute or ${access ? 'any other setting of ' : ''}the Gateway.`,
        ],
      },
      hints: [
        'The conditions in `kubectl describe gateway,httproute -A` show which references are not permitted.',
        notes,
      ],
      checks: [
        ...obstacles.map(({ check }) => check),
        ...createRuleChecks(site, () => false, 30).map((check) => ({ ...check, needs: ['*'] })),
        createProtectionCheck(spec),
      ],
      solution: solveSharing(spec, obstacles),
      wrong: [
        ...obstacles.map((missed) => ({
          ...missed.mistake,
          breaks: [missed.check.id],
          run: script(...obstacles.map((each) => (each === missed ? each.mistake.run : each.fix))),
        })),
        ...listViolations(site, solution),
        spareScript('rule-1', solution, `kubectl delete services --all -n ${rules[0]?.backend.namespace ?? namespace}`),
      ],
      breaks: { '*': ['constraints'] },
      explanation: [
        'Each reference across namespaces needs the consent of the side that is referenced: `allowedRoutes` for a Gateway, and a ReferenceGrant for a Service or a Secret.',
      ],
    };
  },
});
