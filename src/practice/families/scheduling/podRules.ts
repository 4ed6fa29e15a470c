// The goal that places Pods relative to other Pods, with inter-Pod affinity or anti-affinity.

import { expectThat, type TaskCheck } from '../checks.ts';
import { appManifest, deploymentTarget, describeApp, livePods, patchApp, type TaskApp } from '../deployment.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceManifest } from '../manifests.ts';
import { clientNames, namespaceNames } from '../names.ts';
import { proofScript, script, stepComment, taskScript } from '../scripts.ts';
import { code, gradedBy, paragraph } from '../text.ts';
import {
  createAvailableCheck,
  drawPlacement,
  ensureAvailable,
  fewerReplicasScript,
  forbidOtherScheduling,
  otherRulesConstraint,
  type PlacementSpec,
  pinTo,
  placementDocs,
  protectNodes,
  schedulingRules,
  showNodesOfPods,
  startOnOtherNode,
  verifyPlacement,
} from './placement.ts';

export const hostname = 'kubernetes.io/hostname';

interface AffinitySpec extends PlacementSpec {
  relation: 'near' | 'apart' | 'one-per-node';
  /** The Deployment that the rule refers to. */
  anchor: TaskApp;
}

function affinityOf(
  { namespace, relation, anchor }: AffinitySpec,
  { isRequired = true, topologyKey = hostname, scope = {} } = {},
): object {
  const term = {
    labelSelector: { matchLabels: { app: anchor.app } },
    ...(anchor.namespace !== namespace && { namespaces: [anchor.namespace] }),
    ...scope,
    topologyKey,
  };
  const rule = isRequired
    ? { requiredDuringSchedulingIgnoredDuringExecution: [term] }
    : { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: term }] };
  return { affinity: { [relation === 'near' ? 'podAffinity' : 'podAntiAffinity']: rule } };
}

export const distinctNodes = `${livePods}.filter(p, has(p.spec.nodeName)).map(p, p.spec.nodeName)`;

/** CEL for whether a label selector matches all Pods with the label `app`, whatever other labels they have. */
const selectsAllOf = (selector: string, app: string): string =>
  `selects(${selector}, {"app": "${app}"}) && requirements(${selector}).all(e, e.key == "app")`;

/** An affinity must not match further Pods. An anti-affinity may, because it then still keeps the Pods apart. */
function createAffinityCheck({ app, namespace, relation, anchor }: AffinitySpec): TaskCheck {
  const isNear = relation === 'near';
  const kind = isNear ? 'a required Pod affinity' : 'a required Pod anti-affinity';
  const selected = `namespaces.filter(n, has(t.namespaceSelector) && selects(t.namespaceSelector, n.metadata.labels)).map(n, n.metadata.name)`;
  const scope = `(size(t.?namespaces.orValue([])) > 0 || has(t.namespaceSelector) ? t.?namespaces.orValue([]) + ${selected} : ["${namespace}"])`;
  const tests: [that: string, found: string][] = [
    [`t.topologyKey == "${hostname}"`, 'its topologyKey does not identify a node'],
    [
      `has(t.labelSelector) && ${selectsAllOf('t.labelSelector', anchor.app)} && size(t.?matchLabelKeys.orValue([]) + t.?mismatchLabelKeys.orValue([])) == 0`,
      'it does not select all Pods with that label',
    ],
    [isNear ? `requiresLabel(t.labelSelector, "app", "${anchor.app}")` : 'true', 'it also selects other Pods'],
    [`"${anchor.namespace}" in ${scope}`, 'it does not cover that namespace'],
    [isNear ? `size(${scope}.distinct()) == 1` : 'true', 'it also covers other namespaces'],
  ];
  const firstFault = `${tests.map(([that, found]) => `!(${that}) ? "${found}" : `).join('')}""`;
  const faults = `${schedulingRules[kind]}.map(t, ${firstFault})`;
  return {
    id: 'rule',
    kind: 'object',
    title: `The placement follows the Pods of ${anchor.app}`,
    why: 'Pods move between nodes, so the rule must refer to the Pods rather than to their current node.',
    weight: 45,
    ...deploymentTarget(app, namespace),
    with: { namespaces: { resource: 'namespaces' } },
    conditions: [
      {
        that: `"" in ${faults}`,
        expect: `a required rule about the Pods labeled app=${anchor.app} in namespace ${anchor.namespace}`,
        found: `(${faults} + ["the Pod template has no required rule of the right kind"])[0]`,
      },
      expectThat(`size(${schedulingRules[kind]}) <= 1`, 'one rule', 'several rules'),
    ],
  };
}

function describeAffinity({ relation, anchor, namespace }: AffinitySpec): string {
  if (relation === 'one-per-node')
    return `a Pod is never scheduled on a node that already runs a Pod labeled ${code(`app=${anchor.app}`)} from that namespace`;
  const place = anchor.namespace === namespace ? 'the same namespace' : `namespace ${code(anchor.namespace)}`;
  return `its Pods are ${relation === 'near' ? 'scheduled only' : 'never scheduled'} on a node that runs a Pod labeled ${code(`app=${anchor.app}`)} in ${place}`;
}

function listAffinityMistakes(spec: AffinitySpec): TaskContent['wrong'] {
  const { namespace, relation, anchor, target } = spec;
  const hasAnchor = relation !== 'one-per-node';
  const isForeign = anchor.namespace !== namespace;
  return [
    taskScript(
      'preferred',
      'You wrote a preferred rule, which the scheduler can override, instead of a required one.',
      patchApp(spec, affinityOf(spec, { isRequired: false })),
    ),
    taskScript(
      'topology-key',
      'You used a topology key that has the same value on all nodes.',
      patchApp(spec, affinityOf(spec, { topologyKey: 'kubernetes.io/os' })),
    ),
    hasAnchor && taskScript('hostname', 'You selected the node that is suitable today.', patchApp(spec, pinTo(target))),
    isForeign &&
      relation === 'near' &&
      taskScript(
        'all-namespaces',
        'You matched Pods with that label in every namespace.',
        patchApp(spec, affinityOf(spec, { scope: { namespaceSelector: {} } })),
      ),
    isForeign &&
      taskScript(
        'own-namespace',
        'The term has no `namespaces`, so it matches no Pods.',
        patchApp(spec, affinityOf({ ...spec, anchor: { ...anchor, namespace } })),
      ),
    fewerReplicasScript(spec, patchApp(spec, affinityOf(spec))),
    proofScript(
      'toleration',
      'other-rules',
      patchApp(spec, { ...affinityOf(spec), tolerations: [{ key: 'spare', operator: 'Exists' }] }),
    ),
  ];
}

const affinityDocs = placementDocs('Inter-pod affinity and anti-affinity');

function solveAffinity(spec: AffinitySpec, note: string): string {
  const { relation, anchor } = spec;
  const outcomes = {
    near: `on the node of ${anchor.app}`,
    apart: `on another node than ${anchor.app}`,
    'one-per-node': 'on different nodes',
  };
  return script(
    stepComment(`Add a Pod ${relation === 'near' ? '' : 'anti-'}affinity to the Pod template`, note, affinityDocs),
    patchApp(spec, affinityOf(spec)),
    verifyPlacement(spec, `Verify that the Pods run ${outcomes[relation]}`, true),
    relation !== 'one-per-node' && showNodesOfPods(anchor),
  );
}

export const affinityGoal = defineGoal<AffinitySpec>({
  id: 'pod-affinity',
  levels: [2, 3],
  draw(draw, level) {
    const placement = drawPlacement(draw, 2);
    const relation = draw.pick(level === 2 ? ['near', 'apart', 'one-per-node'] : ['near', 'apart']);
    const anchor = {
      app: draw.name(clientNames),
      namespace: level === 3 || draw.chance(0.3) ? draw.name(namespaceNames) : placement.namespace,
      replicas: 1,
    };
    return { ...placement, relation, anchor: relation === 'one-per-node' ? placement : anchor };
  },
  outline: ({ relation, anchor, namespace }) => ({
    title: {
      near: 'Run Pods next to another application',
      apart: 'Keep two applications apart',
      'one-per-node': 'Run one replica per node',
    }[relation],
    skills: ['pod-placement'],
    minutes: anchor.namespace === namespace ? 6 : 8,
    shape: [relation === 'near' ? 'affinity' : 'anti-affinity', anchor.namespace !== namespace && 'namespaces'],
  }),
  build(spec) {
    const { namespace, relation, anchor, target, other } = spec;
    const hasAnchor = relation !== 'one-per-node';
    const isForeign = anchor.namespace !== namespace;
    const notes = paragraph(
      `A required ${code(relation === 'near' ? 'podAffinity' : 'podAntiAffinity')} selects Pods by label, and the \`topologyKey\` ${code(hostname)} applies it to each node.`,
      isForeign &&
        'A term matches only Pods in the namespace of its own Pod, unless it has `namespaces` or a `namespaceSelector`.',
    );
    return {
      ...startOnOtherNode(spec, [
        isForeign && namespaceManifest(anchor.namespace),
        hasAnchor && appManifest(anchor, pinTo(relation === 'near' ? target : other)),
      ]),
      docs: [affinityDocs],
      task: {
        steps: [
          `Add one affinity or anti-affinity rule to the ${describeApp(spec)}, so that ${describeAffinity(spec)}.${hasAnchor ? ' This must also hold if that Pod moves to another node.' : ''}`,
          gradedBy(ensureAvailable(spec), 'rollout'),
        ],
        passage: 'topology-spread#run-at-most-one-replica-per-node',
        constraints: [
          otherRulesConstraint,
          `Do not modify the nodes${hasAnchor ? ` or the Deployment ${code(anchor.app)}` : ''}.`,
        ],
      },
      hints: [
        gradedBy('A rule about other Pods is an inter-Pod rule. See `kubectl explain pod.spec.affinity`.', 'rule'),
        gradedBy(notes, 'rule'),
      ],
      checks: [
        createAffinityCheck(spec),
        createAvailableCheck(spec),
        forbidOtherScheduling(spec, relation === 'near' ? 'a required Pod affinity' : 'a required Pod anti-affinity'),
        hasAnchor
          ? protectNodes(spec, [], {
              resource: 'deployments.apps',
              namespace: anchor.namespace,
              name: anchor.app,
              allowRecreate: true,
            })
          : protectNodes(spec),
      ],
      solution: solveAffinity(spec, notes),
      wrong: listAffinityMistakes(spec),
      explanation: [
        'An inter-Pod rule refers to Pods instead of nodes, so it still holds for new Pods after the others have moved. The scheduler checks it only when it places a Pod.',
      ],
    };
  },
});
