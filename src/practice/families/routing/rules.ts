// The goals that create, extend or repair one Ingress or HTTPRoute.

import type { PassageId, SymptomHelp } from '../../labs/pages/references.ts';
import type { TaskCheck } from '../checks.ts';
import type { TaskDraw } from '../draw.ts';
import {
  defineGoal,
  type ScriptLabels,
  type TaskContent,
  type TaskGoal,
  type TaskLevel,
  type TaskOutline,
} from '../family.ts';
import { defeatedPoints } from '../points.ts';
import { applyCommand, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import {
  code,
  codeList,
  gradedBy,
  type OptionalItems,
  paragraph,
  presentItems,
  type TaskText,
  taughtIn,
} from '../text.ts';
import {
  createDefinitionChecks,
  createIngressChecks,
  createOtherRulesCheck,
  createParentCheck,
  createRuleChecks,
  expectParent,
  forbidOtherRules,
  listTlsConditions,
  protectSite,
  requestTo,
} from './checks.ts';
import { listAdditionScripts, listMistakeScripts, listMistakes, type SiteMistake } from './mistakes.ts';
import {
  createSecretStep,
  gatewayManifest,
  httpListener,
  type Listener,
  listBackendObjects,
  listSiteDocs,
  siteManifest,
} from './objects.ts';
import {
  describeRule,
  drawBackend,
  drawSite,
  explainSite,
  hostsOf,
  noDnsRecordNote,
  type Rule,
  type RuleFeature,
  type Site,
  type SiteKind,
  shapeOfRule,
  shapeOfSite,
} from './site.ts';
import {
  createSite,
  editSite,
  explainRequest,
  findAddress,
  findServicePorts,
  requestRule,
  seeSiteFields,
  showServices,
  showSite,
  summarizeSite,
  verifySite,
} from './steps.ts';

const featuresOf = (kind: SiteKind): readonly RuleFeature[] =>
  kind === 'Ingress' ? ['prefix', 'exact', 'host'] : ['exact', 'header', 'query', 'split', 'rewrite'];

/** Adds what level 3 requires besides the rules. */
function harden(draw: TaskDraw, site: Site, level: TaskLevel): Site {
  if (level < 3) return site;
  if (site.kind === 'Ingress') return draw.chance() ? site : { ...site, defaultBackend: drawBackend(draw, 'fallback') };
  return { ...site, parent: { ...site.parent, ...draw.pick([{ namespace: 'gateways' }, { listener: 'http' }]) } };
}

const outlineSite = (title: string, minutes: number, { kind }: Site, shape: OptionalItems<string>): TaskOutline => ({
  title: `${title} an ${kind}`,
  skills: kind === 'Ingress' ? ['ingress'] : ['http-routes'],
  minutes,
  shape,
});

function listListeners({ parent }: Site): Listener[] {
  if (parent.namespace) return [{ ...httpListener, allowedRoutes: { namespaces: { from: 'All' } } }];
  return presentItems([httpListener, parent.listener !== undefined && { ...httpListener, name: 'admin', port: 8080 }]);
}

const describeGateway = ({ parent: { name, namespace, listener } }: Site): string =>
  `${listener ? `only the listener ${code(listener)} of ` : ''}the Gateway ${code(name)}${namespace ? ` in namespace ${code(namespace)}` : ''}`;

const gradeRule = (kind: SiteKind, step: string, rule: Rule, index: number) =>
  taughtIn(
    selectRulePassage(kind, rule),
    gradedBy(step, rule.canary ? 'split' : `rule-${index + 1}`, `rule-${index + 1}-definition`),
  );

function selectRulePassage(kind: SiteKind, { condition, canary, rewrite }: Rule): PassageId {
  if (kind === 'Ingress') return 'ingress#overview';
  if (rewrite) return 'gateway-api#redirect-rewrite-and-mirror-requests';
  return condition || canary ? 'gateway-api#match-headers-and-split-traffic' : 'gateway-api#create-an-httproute';
}

const describeTls = (site: Site): string | undefined =>
  site.secret && `Terminate TLS for ${codeList(hostsOf(site))} with the existing Secret ${code(site.secret)}.`;

const describeDefault = ({ defaultBackend }: Site): string | undefined =>
  defaultBackend && `Use the Service ${code(defaultBackend.name)} as the default backend.`;

const createDefaultCheck = (site: Site): TaskCheck | undefined =>
  site.defaultBackend && {
    id: 'default-backend',
    needs: ['definition', 'tls', 'rule-1'],
    kind: 'probe',
    title: `${site.defaultBackend.name} receives the requests that match no rule`,
    why: 'Without a default backend, the controller responds to these requests with status 404.',
    weight: 15,
    within: 15,
    tries: [requestTo(site, { path: '/unknown', body: site.defaultBackend.name })],
  };

interface SiteTask {
  site: Site;
  initial?: Site;
  text: TaskText;
  hint: string;
  ruleChecks: OptionalItems<TaskCheck>;
  breaks: ScriptLabels;
  solution: string;
}

function buildSiteTask({ site, initial, text, hint, ruleChecks, breaks, solution }: SiteTask): TaskContent {
  const { kind, namespace, host, secret } = site;
  const isIngress = kind === 'Ingress';
  const { defaultBackend: _, ...withoutDefault } = site;
  const { constraint, check } = protectSite(site, !isIngress);
  const address = isIngress ? `kubectl get ingress -n ${namespace}` : 'kubectl get gateway -A';
  const [options, port, scheme] = secret ? ['-k ', 443, 'https'] : ['', 80, 'http'];
  return {
    profile: isIngress ? 'ing' : 'gw',
    namespace,
    docs: listSiteDocs(site),
    setup: [
      ...listBackendObjects(site),
      !isIngress && gatewayManifest(site, listListeners(site)),
      initial && siteManifest(initial),
    ],
    prepare: [createSecretStep(site)],
    task: {
      ...text,
      note: noDnsRecordNote,
      constraints: [...(text.constraints ?? []), forbidOtherRules(site), constraint],
    },
    hints: [
      hint,
      paragraph(...explainSite(site)),
      `Get the address from ${code(address)}, and test with ${code(`curl ${options}--resolve ${host}:${port}:ADDRESS ${scheme}://${host}${site.rules[0]?.path}`)}.`,
    ],
    checks: [...ruleChecks, createDefaultCheck(site), createOtherRulesCheck(site), check],
    solution,
    also: [
      isIngress &&
        taskScript(
          'port-names',
          'Refers to the ports of the Services by name.',
          applyCommand(siteManifest(site, true)),
        ),
    ],
    wrong: [
      ...listMistakeScripts(site),
      ...listAdditionScripts(site, applyCommand(siteManifest(site))),
      spareScript('default-backend', applyCommand(siteManifest(withoutDefault))),
    ],
    breaks,
    explanation: [
      isIngress
        ? 'The controller of the IngressClass selects a rule by the host and the path of a request. It responds with 404 if none matches, and with 503 if the backend has no endpoints.'
        : 'An HTTPRoute takes effect only if the Gateway in `parentRefs` accepts it. The conditions in its status show that, and whether its backends exist.',
    ],
  };
}

export const createGoal = (kind: SiteKind): TaskGoal =>
  defineGoal<{ site: Site; showsPorts: boolean }>({
    id: `create-${kind.toLowerCase()}`,
    draw(draw, level) {
      const features: RuleFeature[] =
        level === 1 ? [draw.pick(['prefix', 'exact'])] : ['prefix', draw.pick(featuresOf(kind))];
      const hasTls = kind === 'Ingress' && (level === 3 || (level === 2 && draw.chance()));
      return { site: harden(draw, drawSite(draw, kind, features, hasTls), level), showsPorts: level === 1 };
    },
    outline: ({ site }) => outlineSite('Create', 3 + shapeOfSite(site).length, site, shapeOfSite(site)),
    build({ site, showsPorts }) {
      const { name, namespace, host, parent, rules } = site;
      const isIngress = kind === 'Ingress';
      const attachment = isIngress
        ? `Use the IngressClass ${code(parent.name)}`
        : `Attach it to ${describeGateway(site)}`;
      return buildSiteTask({
        site,
        text: {
          lead: `Create an ${kind} named ${code(name)} in namespace ${code(namespace)} for the host ${code(host)}:`,
          steps: [
            gradedBy(`${attachment}.`, 'definition'),
            ...rules.map((rule, i) => gradeRule(kind, describeRule(rule, showsPorts), rule, i)),
            taughtIn('ingress#terminate-tls', gradedBy(describeTls(site), 'tls')),
            gradedBy(describeDefault(site), 'default-backend*'),
          ],
          passage: isIngress ? 'ingress#overview' : 'gateway-api#create-an-httproute',
        },
        hint:
          `${code(`kubectl get services -n ${namespace}`)} shows the ports. ` +
          `${isIngress ? '`kubectl create ingress --help` has examples.' : '`kubectl explain httproute.spec.rules` describes the fields.'}`,
        ruleChecks: [
          createParentCheck(site),
          ...createRuleChecks(site),
          ...createDefinitionChecks(site),
          ...createIngressChecks(site),
        ],
        breaks: { host: ['rule-*', 'tls'], secret: ['tls'] },
        solution: script(!showsPorts && findServicePorts(site), createSite(site), verifySite(site)),
      });
    },
  });

export const extendGoal = (kind: SiteKind): TaskGoal =>
  defineGoal<{ site: Site; initial: Site }>({
    id: `extend-${kind.toLowerCase()}`,
    draw(draw, level) {
      const added = level === 1 ? [draw.pick(['prefix', 'exact'])] : draw.sample(featuresOf(kind), 1);
      if (level === 3 && kind === 'HTTPRoute') added.push(added.includes('split') ? 'rewrite' : 'split');
      const drawn = drawSite(draw, kind, ['prefix', ...added], kind === 'Ingress' && level > 1 && draw.chance(0.7));
      const { secret: _secret, ...plain } = drawn;
      const site = kind === 'Ingress' ? harden(draw, drawn, level) : drawn;
      return { site, initial: { ...plain, rules: drawn.rules.slice(0, 1) } };
    },
    outline({ site }) {
      const shape = shapeOfSite({ ...site, rules: site.rules.slice(1) });
      return outlineSite('Extend', 2 + 2 * shape.length, site, shape);
    },
    build({ site, initial }) {
      const { name, namespace, host, rules, secret } = site;
      const worksAtStart = (rule: Rule): boolean => rule === rules[0];
      const content = buildSiteTask({
        site,
        initial,
        text: {
          context: [`The ${kind} ${code(name)} in namespace ${code(namespace)} serves ${code(`http://${host}`)}.`],
          lead: `Extend the ${kind} as follows:`,
          steps: [
            ...rules.slice(1).map((rule, i) => gradeRule(kind, describeRule(rule, false, true), rule, i + 1)),
            taughtIn('ingress#terminate-tls', gradedBy(describeTls(site), 'tls')),
            gradedBy(describeDefault(site), 'default-backend*'),
          ],
          passage: 'ingress#overview',
          constraints: ['Do not remove the existing rule or change its effect.'],
        },
        hint: `Use ${code(`kubectl edit ${kind.toLowerCase()} ${name} -n ${namespace}`)}, and start from a copy of the existing rule.`,
        // The controller serves HTTPS with a default certificate, so the existing rule also works before TLS is added.
        ruleChecks: [
          ...createRuleChecks(site, worksAtStart).map((check, i) =>
            i === 0 ? { ...check, maxPoints: defeatedPoints } : check,
          ),
          ...createDefinitionChecks(site, { worksAtStart }),
          ...createIngressChecks(site),
          { ...createParentCheck(site), kept: true, weight: 5 },
        ],
        breaks: {
          '*': ['rule-*', 'default-backend'],
          host: ['rule-*', 'tls'],
          secret: ['tls'],
          replaced: ['constraints'],
          'no-tls': ['tls', 'default-backend'],
        },
        solution: script(
          findServicePorts(site),
          stepComment(
            `Extend the ${kind}`,
            paragraph(summarizeSite({ ...site, rules: rules.slice(1) }), seeSiteFields(site)),
          ),
          editSite(site, 1),
          verifySite(site),
        ),
      });
      const replaced = applyCommand(siteManifest({ ...site, rules: rules.slice(1) }));
      const withoutTls = applyCommand(siteManifest({ ...initial, rules }));
      return {
        ...content,
        wrong: [
          ...content.wrong,
          taskScript('replaced', 'You replaced the existing rule instead of adding to it.', replaced),
          secret !== undefined && taskScript('no-tls', 'You added the rule, but not TLS.', withoutTls),
        ],
      };
    },
  });

const describeFaults = (kind: SiteKind, faults: readonly SiteMistake[]): string =>
  paragraph(...faults.map(({ effect }, i) => `${i === 0 ? `The ${kind}` : 'It also'} ${effect}.`));

function solveRepair(site: Site, faults: readonly SiteMistake[]): string {
  const { kind } = site;
  const broken = site.rules.filter((rule) => faults.some((fault) => fault.broken.includes(rule)));
  return script(
    stepComment('Reproduce the failure', `${explainRequest(site)} A backend responds with its name.`),
    findAddress(site),
    ...broken.slice(0, 1).map((rule) => withOutput(requestRule(site, rule, 'i'), '^HTTP/|^[a-z-]+(?: received .*)?$')),
    stepComment(`Compare the ${kind} with the task and the Services`, describeFaults(kind, faults)),
    showSite(site),
    showServices(site),
    faults.some(({ name }) => name === 'class') && withOutput('kubectl get ingressclasses', tableColumns('CONTROLLER')),
    stepComment(`Fix the ${kind}`, seeSiteFields(site)),
    editSite(site, site.rules.length),
    verifySite(site, 10, true),
  );
}

export const repairGoal = (kind: SiteKind): TaskGoal =>
  defineGoal<{ site: Site; faults: SiteMistake[] }>({
    id: `repair-${kind.toLowerCase()}`,
    draw(draw, level) {
      const second = draw.pick(featuresOf(kind).filter((feature) => feature !== 'split'));
      const drawn = drawSite(
        draw,
        kind,
        level === 1 ? ['prefix'] : ['prefix', second],
        kind === 'Ingress' && level > 2,
      );
      const site = kind === 'Ingress' ? drawn : harden(draw, drawn, level);
      const outages = draw.shuffle(listMistakes(site).filter(({ broken }) => broken.length > 0));
      // Two changes of the same field would overwrite each other.
      const fieldOf = ({ name }: SiteMistake): string =>
        name.replace(/-namespace$/, '').replace('service-name', 'target-port');
      const faults = [...new Map(outages.map((fault) => [fieldOf(fault), fault])).values()].slice(0, level);
      return { site, faults };
    },
    outline: ({ site, faults }) => ({
      ...outlineSite('Fix', 2 + 2 * faults.length, site, []),
      title: `Requests through an ${kind} fail`,
      causes: faults.map(({ name, broken: [rule] }) => (name === 'condition' && rule ? shapeOfRule(rule) : name)),
    }),
    build({ site, faults }) {
      const { name, namespace, host, secret, rules } = site;
      const url = code(`http${secret ? 's' : ''}://${host}`);
      const entry = kind === 'Ingress' ? "the cluster's Ingress controller" : describeGateway(site);
      const worksAtStart = (rule: Rule): boolean => !faults.some(({ broken }) => broken.includes(rule));
      const initial = faults.reduce((broken, fault) => fault.apply(broken), site);
      const task = buildSiteTask({
        site,
        initial,
        text: {
          context: [
            `The ${kind} ${code(name)} in namespace ${code(namespace)} is meant to serve ${url} through ${entry}, but it does not work as intended.`,
          ],
          lead: `Fix the ${kind} so that it routes requests as follows:`,
          steps: rules.map((rule, i) => gradeRule(kind, describeRule(rule), rule, i)),
        },
        hint: `Compare ${code(`kubectl describe ${kind.toLowerCase()} ${name} -n ${namespace}`)} with the task, the Services and the ${kind === 'Ingress' ? 'IngressClasses' : 'Gateway'}.`,
        ruleChecks: [
          ...createRuleChecks(site, worksAtStart).map((check) => ({ ...check, needs: [] })),
          ...createDefinitionChecks(site, { worksAtStart, shared: [expectParent(site), ...listTlsConditions(site)] }),
          {
            ...createParentCheck(site),
            title: `${kind} ${name} can receive requests`,
            weight: 5,
            items: [1],
            kept: initial.parent === site.parent,
          },
        ],
        breaks: { '*': ['rule-*'] },
        solution: solveRepair(site, faults),
      });
      const symptom: SymptomHelp =
        kind === 'Ingress'
          ? { passage: 'ingress#troubleshooting', tutorial: 'ingress' }
          : { passage: 'gateway-api#check-the-status', tutorial: 'gateway' };
      const cause = `${describeFaults(kind, faults)} Correct that with ${code(`kubectl edit ${kind.toLowerCase()} ${name} -n ${namespace}`)}.`;
      return { ...task, hints: [...task.hints, cause], hidesFault: true, symptoms: [symptom] };
    },
  });
