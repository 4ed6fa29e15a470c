// The goals that start from existing policies: extend one, repair one, and revoke access.

import type { TaskCheck } from '../checks.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { requireToPass } from '../points.ts';
import { script, stepComment, taskScript } from '../scripts.ts';
import { code, codeList, gradedBy, paragraph } from '../text.ts';
import { createPolicyCheck, createTrafficChecks, denialPoints, policyResource } from './checks.ts';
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
  policyDocs,
  selectPolicyPassage,
} from './content.ts';
import { bothTypesMistake, listMistakes, type PolicyMistake } from './mistakes.ts';
import { describePeer, describeSelection, flowsOf, listRules, oppositeOf, type Peer, type Policy } from './policy.ts';
import { addRule, drawDnsRule, drawEmptyPolicy, drawPeer, drawPolicy, drawPort } from './rules.ts';
import {
  editPolicy,
  findTargetPorts,
  listConnections,
  listPolicies,
  peerLines,
  portLines,
  showPolicy,
  summarizeRules,
  verifyTraffic,
  writePolicy,
} from './steps.ts';

const inspectHint = ({ namespace }: Policy): string =>
  `${code(`kubectl describe networkpolicy -n ${namespace}`)} shows which Pods each policy selects, and what it allows.`;

/** Grades "Do not create other NetworkPolicies". */
const createNoNewPolicyCheck = ({ name, namespace }: Policy): TaskCheck => ({
  id: 'no-new-policy',
  kind: 'absent',
  title: 'No other NetworkPolicy was created',
  why: 'Rules that are spread over several policies are harder to audit, and a new policy cannot restrict an existing one.',
  weight: 5,
  resource: policyResource,
  where: `object.metadata.name != "${name}" || object.metadata.namespace != "${namespace}"`,
  expect: `only the NetworkPolicy ${name}`,
});

const secondPolicyScript = (policy: Policy) =>
  taskScript(
    'second-policy',
    'You created a second policy instead of changing the existing one.',
    applyPolicies({ ...policy, name: `${policy.name}-2` }),
  );

interface ExtensionSpec {
  existing: Policy;
  extended: Policy;
  /** The new rule as a policy of its own. */
  addition: Policy;
  mayEdit: boolean;
}

const solveExtension = ({ extended, addition, mayEdit }: Omit<ExtensionSpec, 'existing'>): string =>
  script(
    findTargetPorts(addition),
    mayEdit
      ? script(
          stepComment(
            'Add a rule to the policy',
            paragraph("A peer in an existing rule would get that rule's ports.", summarizeRules(addition)),
            ...policyDocs(addition),
          ),
          editPolicy(extended),
        )
      : writePolicy('Write a second policy with only the new rule', addition),
    verifyTraffic(mayEdit ? extended : addition),
  );

export const extendGoal = defineGoal<ExtensionSpec>({
  id: 'extend',
  draw(draw, level) {
    const direction = draw.pick(['ingress', 'ingress', 'egress']);
    const first = addRule(draw, drawEmptyPolicy(draw, direction), 1);
    const existing = direction === 'egress' ? { ...first, rules: [drawDnsRule(draw), ...first.rules] } : first;
    const extended = addRule(draw, existing, level, level === 3 ? 2 : 1);
    const addition = { ...extended, name: `${first.app}-extra`, rules: extended.rules.slice(-1) };
    return { existing, extended, addition, mayEdit: draw.chance() };
  },
  outline: ({ addition, mayEdit }) =>
    outlinePolicy(
      'Allow more traffic for isolated Pods',
      4 + addition.rules.flatMap(({ peers }) => peers).length,
      addition,
      mayEdit ? 'edit' : 'add',
    ),
  build({ existing, extended, addition, mayEdit }) {
    const { name, direction } = existing;
    const answer = mayEdit ? extended : addition;
    const traffic = listRules(addition);
    return {
      ...describeEnvironment([existing], [extended]),
      task: {
        context: [
          `The NetworkPolicy ${code(name)} restricts the ${direction} traffic of ${describeSelection(existing)}.`,
        ],
        note: noteUnreachableRanges(extended),
        steps: [
          mayEdit
            ? `Change the policy so that it also allows ${traffic}`
            : `Create a NetworkPolicy named ${code(addition.name)} for the same Pods that allows ${traffic}`,
        ],
        passage: selectPolicyPassage(addition),
        constraints: [
          'Do not allow or block any other traffic.',
          mayEdit
            ? 'Do not create other NetworkPolicies or modify the Pods.'
            : 'Do not modify the Pods or the existing NetworkPolicy.',
        ],
      },
      hints: [
        inspectHint(existing),
        mayEdit
          ? `Add a rule to \`spec.${direction}\`. A peer in an existing rule would get that rule's ports.`
          : 'Policies are additive, so the new policy needs the same `podSelector` and only the new rule.',
        paragraph(...explainRules(addition)),
      ],
      checks: [
        ...createTrafficChecks([extended], [existing]),
        mayEdit ? createNoNewPolicyCheck(existing) : createPolicyCheck(addition),
        createProtectionCheck([extended], mayEdit ? [] : [existing]),
      ],
      solution: solveExtension({ extended, addition, mayEdit }),
      also: [expressionsScript(answer)],
      wrong: [
        ...listMistakes(answer, answer.rules.length - 1).map((mistake) => mistakeScript(mistake)),
        taskScript(
          'replaced',
          'You replaced the existing rules, which blocks the traffic that they allowed.',
          applyPolicies({ ...addition, name }),
        ),
        taskScript('deleted', 'You deleted the policy, which allows all traffic.', deletePolicy(existing)),
        mayEdit && secondPolicyScript({ ...addition, name }),
        mistakeScript(bothTypesMistake(answer)),
      ],
      breaks: {
        '*': ['policy-*', 'constraints'],
        ...labelMistakes(listMistakes(answer, answer.rules.length - 1), [extended]),
        'all-pods': ['policy-*', 'constraints'],
        'both-types': ['constraints'],
      },
      explanation: [
        `A connection is allowed if any rule of any policy that selects the Pod matches it, so the new rule leaves the traffic that ${code(name)} allowed as it is.`,
      ],
    };
  },
});

interface RepairSpec {
  policy: Policy;
  fault: PolicyMistake;
  /** The policy also lists the wrong policy types. */
  hasSecondFault: boolean;
}

const portFaults = ['dns-over-tcp', 'no-ports', 'service-port', 'default-protocol', 'no-end-port', 'no-dns'];

const solveRepair = ({ policy, fault }: RepairSpec, diagnosis: string): string =>
  script(
    findTargetPorts(policy),
    stepComment('Compare the policy with the requirements', diagnosis),
    showPolicy(
      policy,
      ...(portFaults.includes(fault.name)
        ? [`${portLines}|^ +-{5}`]
        : fault.name === 'one-rule'
          ? [portLines, '^ +(?:From|To):']
          : [peerLines]),
      'Policy Types',
    ),
    stepComment('Fix the policy', undefined, ...policyDocs(policy)),
    editPolicy(policy),
    verifyTraffic(policy),
  );

export const repairGoal = defineGoal<RepairSpec>({
  id: 'repair',
  draw(draw, level) {
    const policy = drawPolicy(draw, level === 1 ? 'ingress' : draw.pick(['ingress', 'egress']), level);
    const fault = draw.pick(listMistakes(policy).filter(({ name }) => name !== 'all-pods'));
    return { policy, fault, hasSecondFault: level === 3 && draw.chance() };
  },
  outline: ({ policy, fault, hasSecondFault }) => ({
    ...outlinePolicy('A NetworkPolicy does not work as intended', 3 + policy.rules.length + Number(hasSecondFault), {
      ...policy,
      rules: [],
    }),
    causes: [fault.name, hasSecondFault && 'both-types'],
  }),
  build({ policy, fault, hasSecondFault }) {
    const { name, direction } = policy;
    const broken = { ...fault.result, hasBothTypes: hasSecondFault };
    const diagnosis = paragraph(
      `The policy ${fault.effect}.`,
      hasSecondFault && `It also ${bothTypesMistake(policy).effect}.`,
    );
    return {
      ...describeEnvironment([broken], [policy]),
      hidesFault: true,
      symptoms: [{ passage: 'network-policies#inspect-and-test-policies', tutorial: 'network-policies' }],
      task: {
        context: [`The NetworkPolicy ${code(name)} for ${describeSelection(policy)} does not work as intended.`],
        note: noteUnreachableRanges(policy),
        lead: 'Fix the policy so that it meets these requirements:',
        steps: [
          ...allowSteps(policy),
          gradedBy(
            `Deny all other ${direction} traffic, and do not restrict ${oppositeOf(direction)} traffic or the traffic of other Pods.`,
            'denied',
            'other-*',
          ),
        ],
        passage: 'network-policies#overview',
        constraints: ['Do not create other NetworkPolicies or modify the Pods.'],
      },
      minPoints: [
        fault.change !== 'narrower' && denialPoints,
        fault.change && fault.rule && requireToPass(`rule-${policy.rules.indexOf(fault.rule) + 1}`),
      ],
      hints: [
        inspectHint(policy),
        'Compare the policy types, and the peers and ports of each rule, with the task.',
        diagnosis,
      ],
      checks: [
        ...createTrafficChecks([policy], [broken]),
        createNoNewPolicyCheck(policy),
        createProtectionCheck([policy], []),
      ],
      solution: solveRepair({ policy, fault, hasSecondFault }, diagnosis),
      also: [
        taskScript(
          'recreated',
          'Deletes the policy and creates it again, which leaves the Pods unprotected for a moment.',
          deletePolicy(policy),
          applyPolicies(policy),
        ),
      ],
      wrong: [
        taskScript('deleted', 'You deleted the policy, which allows all traffic.', deletePolicy(policy)),
        secondPolicyScript(policy),
        mistakeScript(bothTypesMistake(policy)),
        ...listBluntMistakes(policy),
      ],
      breaks: {
        '*': ['denied'],
        'second-policy': ['constraints', (hasSecondFault || fault.change !== 'narrower') && 'denied'],
        'no-rules': ['rule-*'],
        'default-namespace': ['all', 'other-traffic', 'constraints'],
      },
      explanation: [explainIsolation(policy)],
    };
  },
});

interface RevocationSpec {
  /** The policy that remains. */
  policy: Policy;
  revoked: Peer;
  /** The main policy at the start, and any other policy that allows the revoked peer. */
  initial: [Policy, ...Policy[]];
  hasOwnRule: boolean;
}

function listWrongRevocations({ policy, revoked, initial, hasOwnRule }: RevocationSpec): TaskContent['wrong'] {
  const [main, ...others] = initial;
  const emptied = main.rules.map((rule) => ({ ...rule, peers: rule.peers.filter((peer) => peer !== revoked) }));
  return [
    taskScript('deleted', 'You deleted all policies, which allows all traffic.', ...initial.map(deletePolicy)),
    taskScript(
      'deny-policy',
      'You added a policy without rules, which cannot override a rule that allows the traffic.',
      applyPolicies({ ...policy, name: 'deny', rules: [] }),
    ),
    others.length > 0 &&
      taskScript(
        'one-policy',
        'You changed only one of the policies that allow the connection.',
        applyPolicies(policy),
      ),
    hasOwnRule &&
      mistakeScript({
        name: 'no-peers',
        effect: 'keeps the rule without its peer, which opens that port to every peer',
        result: { ...main, rules: emptied },
      }),
    ...listBluntMistakes(policy),
  ];
}

function solveRevocation({ policy, revoked, initial, hasOwnRule }: RevocationSpec): string {
  const [main, ...others] = initial;
  const before = { ...main, rules: main.rules.slice(0, 1).map((rule) => ({ ...rule, peers: [revoked] })) };
  return script(
    stepComment(
      'Find every rule that allows the connection',
      'Policies are additive, so read all that select these Pods.',
    ),
    listPolicies(policy),
    ...initial.map((each) => showPolicy(each, peerLines)),
    hasOwnRule
      ? stepComment('Remove the whole rule', 'A rule without peers would match every peer.')
      : stepComment('Remove the peer from the rule'),
    editPolicy(policy),
    others.length > 0 &&
      script(
        stepComment(
          `Delete the other ${others.length > 1 ? 'policies, which allow' : 'policy, which allows'} nothing else`,
        ),
        ...others.map(deletePolicy),
      ),
    verifyTraffic(policy, [], listConnections(before, false)),
    listPolicies(policy),
  );
}

export const revokeGoal = defineGoal<RevocationSpec>({
  id: 'revoke',
  draw(draw, level) {
    const direction = level > 1 ? draw.pick(['ingress', 'egress']) : 'ingress';
    const drawn = addRule(draw, drawEmptyPolicy(draw, direction), level === 1 ? 1 : 2);
    const policy = direction === 'egress' ? { ...drawn, rules: [...drawn.rules, drawDnsRule(draw)] } : drawn;
    const revoked = drawPeer(draw, policy, draw.pick(['own-pods', 'named-pods']));
    const ownRule = () => ({ peers: [revoked], ports: [drawPort(draw)] });
    const hasOwnRule = draw.chance();
    const shared = policy.rules.map((rule) => (rule.isDns ? rule : { ...rule, peers: [revoked, ...rule.peers] }));
    const main = { ...policy, rules: hasOwnRule ? [ownRule(), ...policy.rules] : shared };
    const others = draw
      .sample(['legacy-access', 'maintenance', 'migration'], level - 1)
      .map((name) => ({ ...policy, name, rules: [ownRule()] }));
    return { policy, revoked, initial: [main, ...others], hasOwnRule };
  },
  outline: ({ policy, initial, hasOwnRule }) =>
    outlinePolicy(
      'Revoke the network access of an application',
      3 + initial.length,
      { ...policy, rules: [] },
      hasOwnRule ? 'rule' : 'peer',
      initial.length > 1 && 'delete',
    ),
  build({ policy, revoked, initial, hasOwnRule }) {
    const others = initial.slice(1);
    const isIngress = policy.direction === 'ingress';
    const [client, server] = isIngress
      ? [describePeer(revoked), describeSelection(policy)]
      : [describeSelection(policy), describePeer(revoked)];
    const place = paragraph(
      `Remove the ${hasOwnRule ? 'first rule' : 'first peer of the first rule'} from ${code(policy.name)}.`,
      others.length > 0 &&
        `Also delete ${codeList(others.map(({ name }) => name))}, which ${others.length > 1 ? 'allow' : 'allows'} nothing else.`,
    );
    return {
      ...describeEnvironment(initial, initial),
      task: {
        context: [`The ${policy.direction} traffic of ${describeSelection(policy)} is restricted.`],
        note: noteUnreachableRanges(policy),
        steps: [
          `Change the NetworkPolicies in ${code(policy.namespace)} so that ${client} can no longer connect to ${server} on any port.`,
        ],
        passage: 'network-policies#overview',
        constraints: ['Do not allow or block any other traffic.', 'Do not modify the Pods.'],
      },
      hints: [
        inspectHint(policy),
        'NetworkPolicies have no deny rules. Find every rule that allows the connection.',
        place,
      ],
      checks: [
        ...createTrafficChecks([policy], initial, flowsOf(policy, { peers: [revoked], ports: [] })),
        createProtectionCheck(initial, []),
      ],
      solution: solveRevocation({ policy, revoked, initial, hasOwnRule }),
      also: [
        others.length > 0 &&
          taskScript(
            'no-rules-left',
            'Removes the rules of the other policies instead of deleting them.',
            applyPolicies(policy, ...others.map((other) => ({ ...other, rules: [] }))),
          ),
      ],
      wrong: listWrongRevocations({ policy, revoked, initial, hasOwnRule }),
      breaks: {
        '*': ['revoked', 'constraints'],
        'deny-policy': ['revoked'],
        'one-policy': ['revoked'],
        'no-rules': [others.length > 0 && 'revoked', 'constraints'],
      },
      explanation: [
        'NetworkPolicies have no deny rules, so the connection works as long as any rule of any policy matches it. Do not delete the last policy that selects the Pods, because all their traffic is then allowed.',
      ],
    };
  },
});
