// The goals that create policies: restrict one application, isolate a namespace, and connect two isolated namespaces.

import type { TaskCheck } from '../checks.ts';
import { defineGoal, type ScriptLabels, type TaskContent, type TaskGoal } from '../family.ts';
import { clientNames, namespaceNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { script, taskScript } from '../scripts.ts';
import { code, codeList, gradedBy, paragraph, taughtIn } from '../text.ts';
import { createPolicyCheck, createTrafficChecks, denialPoints, expectSelection } from './checks.ts';
import {
  allowSteps,
  applyPolicies,
  createProtectionCheck,
  deletePolicy,
  describeEnvironment,
  explainIsolation,
  explainRules,
  expressionsScript,
  labelMistakes,
  listBluntMistakes,
  mistakeScript,
  noteUnreachableRanges,
  outlinePolicy,
  selectPolicyPassage,
} from './content.ts';
import { bothTypesMistake, listMistakes } from './mistakes.ts';
import {
  type Direction,
  describePorts,
  describeRule,
  describeSelection,
  flowsOf,
  listRules,
  oppositeOf,
  type Policy,
  policyTypesOf,
  type Rule,
} from './policy.ts';
import { addRule, defaultDenyOf, drawDnsRule, drawEmptyPolicy, drawPolicy } from './rules.ts';
import { findTargetPorts, verifyDefaultDeny, verifyTraffic, writePolicy } from './steps.ts';

/** Nothing is denied until the first policy exists. Next to other policies, denying the rest is a constraint. */
const createIsolationChecks = (policies: readonly [Policy, ...Policy[]]): TaskCheck[] =>
  createTrafficChecks(policies, []).map((check) =>
    check.id === 'denied'
      ? { ...check, needs: [`policy-${policies[0].name}`], ...(policies.length > 1 && { items: [], weight: 25 }) }
      : check,
  );

export const restrictGoal = (direction: Direction): TaskGoal =>
  defineGoal<Policy>({
    id: `restrict-${direction}`,
    draw: (draw, level) => drawPolicy(draw, direction, level),
    outline: (policy) =>
      outlinePolicy(`Restrict the ${direction} traffic of an application`, 3 + 2 * policy.rules.length, policy),
    build(policy) {
      const { name, namespace, app, rules } = policy;
      const blocksDns = direction === 'egress' && !rules.some(({ isDns }) => isDns);
      const separate = rules.map((rule, i) => ({
        ...policy,
        name: i === 0 ? name : `${name}-${i + 1}`,
        rules: [rule],
      }));
      return {
        ...describeEnvironment([], [policy]),
        task: {
          note: noteUnreachableRanges(policy),
          steps: [
            gradedBy(`Create a NetworkPolicy named ${code(name)} for ${describeSelection(policy)}.`, 'policy-*'),
            ...allowSteps(policy),
            taughtIn(
              'network-policies#overview',
              gradedBy(`Deny all other ${direction} traffic${blocksDns ? ', including DNS' : ''}.`, 'denied'),
            ),
          ],
          passage: selectPolicyPassage(policy),
          constraints: [
            `Do not restrict ${oppositeOf(direction)} traffic or the traffic of other Pods.`,
            'Do not modify the Pods.',
          ],
        },
        minPoints: [denialPoints, requireToPass('rule-*')],
        hints: [
          gradedBy(
            `No kubectl command creates a NetworkPolicy. Copy an example, and see \`kubectl explain networkpolicy.spec.${direction}\`.`,
            'policy-*',
          ),
          gradedBy(
            `Create the policy in ${code(namespace)}, select ${code(`app=${app}`)}, and list only ${code(policyTypesOf(policy).join())} in \`policyTypes\`.`,
            'policy-*',
            'denied',
          ),
          gradedBy(paragraph(...explainRules(policy)), 'rule-*', 'denied'),
        ],
        checks: [
          { ...createPolicyCheck(policy), conditions: [expectSelection(policy)] },
          ...createIsolationChecks([policy]),
          createProtectionCheck([policy], []),
        ],
        solution: script(
          findTargetPorts(policy),
          writePolicy('Write the NetworkPolicy', policy),
          verifyTraffic(policy),
        ),
        also: [
          expressionsScript(policy),
          rules.length > 1 &&
            taskScript(
              'separate-policies',
              'Creates one policy per rule, which has the same effect because policies are additive.',
              applyPolicies(...separate),
            ),
        ],
        wrong: [
          ...[...listMistakes(policy), bothTypesMistake(policy)].map((mistake) => mistakeScript(mistake)),
          ...listBluntMistakes(policy),
        ],
        breaks: {
          ...labelMistakes(listMistakes(policy), [policy]),
          'all-pods': ['policy-*', 'constraints'],
          'both-types': ['constraints'],
          'no-rules': ['rule-*'],
          'default-namespace': ['policy-*', 'constraints'],
        },
        explanation: [explainIsolation(policy)],
      };
    },
  });

interface IsolationSpec {
  deny: Policy;
  exceptions: Policy[];
}

function listWrongIsolations(deny: Policy, exceptions: readonly Policy[]): TaskContent['wrong'] {
  const last = exceptions.at(-1);
  const typeMistake = deny.hasBothTypes
    ? {
        name: 'one-type',
        effect: 'lists only one policy type, so the other direction stays open',
        result: { ...deny, direction: 'ingress' as const, hasBothTypes: false },
      }
    : bothTypesMistake(deny);
  return [
    mistakeScript(typeMistake, ...exceptions),
    mistakeScript(
      {
        name: 'empty-rule',
        effect: 'has an empty rule, which allows all traffic',
        result: { ...deny, rules: [{ peers: [], ports: [] }] },
      },
      ...exceptions,
    ),
    last &&
      taskScript(
        'no-exceptions',
        'You created only the default deny policy, which also blocks the required traffic.',
        applyPolicies(deny),
      ),
    ...(last ? listMistakes(last).map((mistake) => mistakeScript(mistake, deny, ...exceptions.slice(0, -1))) : []),
    ...listBluntMistakes(deny),
  ];
}

function labelWrongIsolations({ deny, exceptions }: IsolationSpec): ScriptLabels {
  const last = exceptions.at(-1);
  const hasLocalPeer = last?.rules.some(({ peers }) => peers.some(({ scope }) => scope === 'own' || scope === 'all'));

  return {
    '*': [`policy-${deny.name}`],
    ...labelMistakes(last ? listMistakes(last) : [], exceptions),
    // Without egress, the Pods of the namespace cannot use an ingress rule.
    ...(deny.hasBothTypes && { 'no-namespace-selector': [`policy-${last?.name}`] }),
    'both-types': ['constraints', hasLocalPeer && 'rule-*'],
    'all-pods': [`policy-${last?.name}`, 'constraints'],
    'no-exceptions': ['rule-*'],
    'default-namespace': ['policy-*', 'constraints'],
  };
}

export const isolateGoal = defineGoal<IsolationSpec>({
  id: 'isolate-namespace',
  draw(draw, level) {
    const direction = level === 1 ? draw.pick(['ingress', 'egress']) : 'ingress';
    const subject = drawEmptyPolicy(draw, direction);
    const hasBothTypes = level === 3 || draw.chance(0.35);
    const deny = { ...defaultDenyOf(subject), name: draw.pick(['default-deny', 'deny-all', 'lockdown']), hasBothTypes };
    if (level === 1) return { deny, exceptions: [] };

    const dns: Policy = {
      ...deny,
      name: 'allow-dns',
      direction: 'egress',
      hasBothTypes: false,
      rules: [drawDnsRule(draw)],
    };
    if (level === 2 && hasBothTypes) return { deny, exceptions: [dns] };

    // A client in the namespace itself would also need an egress rule, which the goal `connect` covers.
    const entry = addRule(
      draw,
      { ...subject, name: `allow-${subject.app}` },
      level,
      1,
      hasBothTypes ? ['own', 'all'] : [],
    );
    return { deny, exceptions: hasBothTypes ? [dns, entry] : [entry] };
  },
  outline: ({ deny, exceptions }) =>
    outlinePolicy(
      'Deny traffic by default in a namespace',
      3 + 3 * exceptions.length,
      {
        ...deny,
        direction: deny.hasBothTypes ? 'egress' : deny.direction,
        rules: exceptions.flatMap(({ rules }) => rules),
      },
      deny.hasBothTypes && 'both-types',
    ),
  build({ deny, exceptions }) {
    const all: [Policy, ...Policy[]] = [deny, ...exceptions];
    const directions = deny.hasBothTypes ? 'ingress and egress' : deny.direction;
    const last = exceptions.at(-1);
    const except = (policy: Policy): string =>
      `Create a NetworkPolicy named ${code(policy.name)} for ${describeSelection(policy)} that allows ${listRules(policy)}`;
    return {
      ...describeEnvironment([], all),
      task: {
        context: [`The namespace ${code(deny.namespace)} has no NetworkPolicies.`],
        steps: [
          `Create a NetworkPolicy named ${code(deny.name)} that denies all ${directions} traffic for all current and future Pods in ${code(deny.namespace)}.`,
          ...exceptions.map((policy, i) =>
            taughtIn(selectPolicyPassage(policy), gradedBy(except(policy), `policy-${policy.name}`, `rule-${i + 1}`)),
          ),
        ],
        passage: 'network-policies#deny-all-traffic-by-default',
        constraints: [
          last && 'Do not allow any other traffic.',
          `Do not restrict ${deny.hasBothTypes ? '' : `${oppositeOf(deny.direction)} traffic or `}the Pods of other namespaces.`,
          'Do not modify the Pods.',
        ],
      },
      minPoints: [
        requireToPass(`policy-${deny.name}`),
        { ...denialPoints, checks: ['denied', `policy-${deny.name}`] },
        requireToPass('rule-*'),
      ],
      hints: [
        gradedBy('An empty `podSelector` selects every Pod in the namespace.', `policy-${deny.name}`),
        gradedBy(
          `A policy that lists ${codeList(policyTypesOf(deny))} in \`policyTypes\` and has no rules allows nothing.`,
          `policy-${deny.name}`,
        ),
        last && paragraph(...new Set(exceptions.flatMap(explainRules))),
      ],
      checks: [
        ...createIsolationChecks(all).map((check) => ({ ...check, weight: check.weight / 2 })),
        ...all.map((policy) => ({ ...createPolicyCheck(policy), weight: 25 })),
        createProtectionCheck(all, []),
      ],
      solution: script(
        writePolicy(
          'Write the default deny policy',
          deny,
          'An empty `podSelector` selects all Pods. A policy type without rules allows nothing.',
        ),
        ...exceptions.map((policy) =>
          script(findTargetPorts(policy), writePolicy(`Write the exception ${policy.name}`, policy)),
        ),
        last?.direction === 'ingress'
          ? verifyTraffic(last, [deny, ...exceptions.slice(0, -1)])
          : verifyDefaultDeny(deny, exceptions),
      ),
      also: [last && expressionsScript(...all)],
      wrong: listWrongIsolations(deny, exceptions),
      breaks: labelWrongIsolations({ deny, exceptions }),
      explanation: [
        'An empty `podSelector` also selects the Pods that are created later. Take care not to write an empty rule (`{}`), which allows all traffic. Policies are additive, so each further policy makes an exception.',
      ],
    };
  },
});

interface ConnectionSpec {
  ingress: Policy;
  egress: Policy;
  /** Set if the clients must also resolve the name of the Service. */
  dns: Rule | undefined;
}

/** DNS to any destination includes the server, whose own policy must still deny that port. */
const createServerPortsCheck = (ingress: Policy): TaskCheck => ({
  id: 'server-ports',
  kind: 'probe',
  title: 'The server accepts no other port',
  why: 'A rule without a port number allows every port.',
  weight: 5,
  kept: true,
  traffic: {
    deny: ingress.rules.flatMap((rule) => flowsOf(ingress, { ...rule, ports: [] })),
    tolerate: ingress.rules.flatMap((rule) => flowsOf(ingress, rule)),
  },
});

const listConnectionSteps = ({ ingress, egress, dns }: ConnectionSpec) => [
  gradedBy(
    `Create NetworkPolicies that allow ${ingress.rules.map(describePorts).join()} from ${describeSelection(egress)} to ${describeSelection(ingress)}.`,
    'rule-1',
  ),
  dns &&
    gradedBy(`For the Pods labeled ${code(`app=${egress.app}`)}, also allow ${describeRule(dns, 'egress')}.`, 'rule-2'),
];

export const connectGoal = defineGoal<ConnectionSpec>({
  id: 'connect',
  levels: [2, 3],
  draw(draw, level) {
    const server = addRule(draw, drawEmptyPolicy(draw, 'ingress'), level);
    const rule = draw.pick(server.rules);
    const app = draw.name(clientNames);
    const scope = level === 2 && draw.chance(0.4) ? 'own' : 'named';
    const namespace = scope === 'own' ? server.namespace : draw.name(namespaceNames);
    const ruleFor = (end: Pick<Policy, 'namespace' | 'app'>): Rule[] => [
      { ...rule, peers: [{ scope, namespace: end.namespace, team: '', labels: { app: end.app ?? '' } }] },
    ];
    return {
      ingress: { ...server, name: `${server.app}-ingress`, rules: ruleFor({ namespace, app }) },
      egress: { name: `${app}-egress`, namespace, app, direction: 'egress', rules: ruleFor(server) },
      dns: level === 3 || rule.service ? drawDnsRule(draw) : undefined,
    };
  },
  outline: ({ egress, dns }) => ({
    ...outlinePolicy('Allow one connection between isolated Pods', dns ? 9 : 7, {
      ...egress,
      rules: dns ? [...egress.rules, dns] : egress.rules,
    }),
    skills: ['egress-policies', 'network-policies', 'pod-connectivity'],
  }),
  build({ ingress, egress: withoutDns, dns }) {
    const dnsRules = dns ? [dns] : [];
    const egress = { ...withoutDns, rules: [...withoutDns.rules, ...dnsRules] };
    const namespaces = [...new Set([egress.namespace, ingress.namespace])];
    const initial = namespaces.map((namespace) => ({ ...defaultDenyOf(ingress), namespace, hasBothTypes: true }));
    const intended = [ingress, { ...egress, rules: dnsRules }, ...initial];
    return {
      ...describeEnvironment(initial, [ingress, egress]),
      task: {
        context: [
          `All ingress and egress traffic is denied by default in ${namespaces.length > 1 ? 'the namespaces' : 'namespace'} ${codeList(namespaces)}.`,
        ],
        steps: listConnectionSteps({ ingress, egress, dns }),
        passage: 'network-policies#allow-egress-to-an-ip-range-and-to-dns',
        constraints: [
          'Do not allow or block any other traffic.',
          'Do not modify the Pods or the existing NetworkPolicies.',
        ],
      },
      hints: [
        gradedBy('A connection must be allowed at both ends. Replies need no rule.', 'rule-1'),
        gradedBy(
          `Create an egress policy for ${code(`app=${egress.app}`)} and an ingress policy for ${code(`app=${ingress.app}`)}, each in the namespace of its Pods.`,
          'rule-1',
        ),
        paragraph(...explainRules(egress)),
      ],
      checks: [
        ...createTrafficChecks(intended, initial),
        dns?.peers.length === 0 && createServerPortsCheck(ingress),
        createProtectionCheck([ingress, egress], initial),
      ],
      solution: script(
        findTargetPorts(ingress),
        writePolicy('Allow the egress traffic of the client', egress),
        writePolicy(
          'Allow the ingress traffic of the server',
          ingress,
          'Each policy belongs in the namespace of the Pods that it selects.',
        ),
        verifyTraffic(ingress, [egress]),
      ),
      also: [expressionsScript(egress, ingress)],
      wrong: [
        taskScript(
          'ingress-only',
          "You allowed only the server's ingress traffic, so the client's egress traffic is still denied.",
          applyPolicies(ingress),
        ),
        taskScript(
          'egress-only',
          "You allowed only the client's egress traffic, so the server's ingress traffic is still denied.",
          applyPolicies(egress),
        ),
        taskScript(
          'no-default-deny',
          'You deleted the default deny policies, which allows all traffic.',
          ...initial.map(deletePolicy),
        ),
        ...listBluntMistakes(egress).slice(-1),
      ],
      breaks: {
        'ingress-only': ['rule-*'],
        'no-default-deny': ['constraints'],
        'default-namespace': ['rule-*', 'constraints'],
      },
      explanation: [
        `Both ends are isolated, so the connection needs an egress rule for ${code(egress.app ?? '')} and an ingress rule for ${code(ingress.app ?? '')}. Replies are allowed automatically.`,
      ],
    };
  },
});
