// Explains why one of the scheduler's filter plugins rejects a node for a Pod.
import { formatLabels, fromLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import { claimNameOf } from '#kubernetes/apis/core/pod/claims.ts';
import { matchesLabels } from '#kubernetes/apis/support/selectors.ts';
import type { Pod, Taint } from '#kubernetes/apis/types.ts';
import { parseResourceAmounts, requestsOf } from '#kubernetes/scheduler/amounts.ts';
import { createSchedulingCycle, runFiltersOnNode } from '#kubernetes/scheduler/cycle.ts';
import type { NodeInfo, SchedulingCycle } from '#kubernetes/scheduler/framework.ts';
import { nodePorts } from '#kubernetes/scheduler/plugins/nodePorts.ts';
import { findInsufficientResources } from '#kubernetes/scheduler/plugins/nodeResourcesFit.ts';
import { taintToleration } from '#kubernetes/scheduler/plugins/taintToleration.ts';
import { volumeBinding } from '#kubernetes/scheduler/plugins/volumeBinding.ts';
import { findHostOfNode, readFile } from '#linux/host/index.ts';
import { describeStep, locatePodField, yamlStep } from './objects.ts';
import { locate, sentence, step } from './steps.ts';
import type { Answer, Location, Sentence, Step, WhyContext } from './types.ts';

export interface NodeRejection {
  plugin: string;
  reasons: readonly string[];
  info: NodeInfo;
}

/** Omits the taint that only mirrors a cordon. */
export function listUntoleratedTaints(pod: Pod, info: NodeInfo): Taint[] {
  const filter = taintToleration.prepare(
    createSchedulingCycle(pod, [info], { list: () => [], find: () => undefined }),
  )?.filter;
  return (info.node.spec?.taints ?? []).filter(
    (taint) =>
      taint.key !== 'node.kubernetes.io/unschedulable' &&
      filter?.({ ...info, node: { ...info.node, spec: { taints: [taint] } } }),
  );
}

const blame = (evidence: Step, text: Sentence, ...where: Location[]): Answer => ({
  steps: [evidence],
  cause: { text, where },
});

type RejectionExplainer = (rejection: NodeRejection, cycle: SchedulingCycle, context: WhyContext) => Answer;

const explainCordon: RejectionExplainer = ({ info: { node, name } }) => {
  const text = sentence('scheduling.cordoned', { node: name });
  return blame(step(text, 'kubectl get nodes', 'SchedulingDisabled'), text, locate(node, 'spec.unschedulable'));
};

const explainTaint: RejectionExplainer = ({ info }, { pod }, context) => {
  const taints = listUntoleratedTaints(pod, info);
  // Such taints follow from the node's conditions.
  const condition = taints.find(({ key }) => key.startsWith('node.kubernetes.io/'));
  const [{ key, value, effect } = { key: '', effect: '' }] = condition ? [condition] : taints;
  const params = { node: info.name, taint: `${key}${value ? `=${value}` : ''}:${effect}` };
  const first = describeStep(sentence('scheduling.tainted', params), info.node, key);
  if (condition) return { steps: [first], next: { about: 'node', name: info.name } };

  const near = pod.spec.tolerations?.find((each) => each.key === key);
  const toleration = near && `${key}${near.value ? `=${near.value}` : ''}${near.effect ? `:${near.effect}` : ''}`;
  const text = toleration
    ? sentence('scheduling.otherToleration', { ...params, toleration })
    : sentence('scheduling.untolerated', params);
  return blame(first, text, locatePodField(pod, 'tolerations', context), locate(info.node, 'spec.taints'));
};

const explainSelector: RejectionExplainer = (_, { pod, spec, nodes }, context) => {
  const isSelector = !nodes.some(({ labels }) => matchesLabels(labels, spec.nodeSelector));
  const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const expressions = terms.flatMap(({ matchExpressions = [], matchFields = [] }) => [
    ...matchExpressions,
    ...matchFields,
  ]);
  const selector = isSelector
    ? formatLabels(spec.nodeSelector)
    : expressions
        .map(({ key, operator, values }) => `${key} ${operator}${values ? ` (${values.join(', ')})` : ''}`)
        .join('; ');
  const field = isSelector ? 'nodeSelector' : 'affinity.nodeAffinity';
  return blame(
    step(sentence('scheduling.noLabels', { selector }), 'kubectl get nodes --show-labels', 'LABELS'),
    sentence('scheduling.selector', { field, selector }),
    locatePodField(pod, field, context),
    { text: sentence('scheduling.nodeLabels') },
  );
};

const explainPorts: RejectionExplainer = ({ info }, cycle, context) => {
  const holder = info.pods.find((other) => runFiltersOnNode([nodePorts], cycle, { ...info, pods: [other] }));
  if (!holder) return { steps: [] };
  const ports = (cycle.spec.containers ?? [])
    .flatMap(({ ports = [] }) => ports.flatMap(({ hostPort }) => hostPort ?? []))
    .join(', ');
  const text = sentence('scheduling.hostPort', { node: info.name, pod: holder.metadata.name, ports });
  return blame(
    yamlStep(text, holder, 'hostPort'),
    text,
    locatePodField(cycle.pod, 'containers[*].ports[*].hostPort', context),
  );
};

function formatAmount(resource: string, amount: number): string {
  if (resource === 'cpu') return amount % 1000 === 0 ? String(amount / 1000) : `${amount}m`;
  if (!/memory|storage|hugepages/.test(resource)) return String(amount);
  return amount > 0 && amount % 2 ** 30 === 0 ? `${amount / 2 ** 30}Gi` : `${Math.floor(amount / 2 ** 20)}Mi`;
}

const explainResources: RejectionExplainer = ({ info }, { pod, spec }, context) => {
  const [short] = findInsufficientResources(requestsOf(spec), info);
  if (!short) return { steps: [] };

  const { resource, requested, used, capacity } = short;
  const amount = (value: number): string => formatAmount(resource, Math.max(0, value));
  const params = {
    node: info.name,
    resource,
    requested: amount(requested),
    free: amount(capacity - used),
    allocatable: amount(capacity),
  };
  const host = findHostOfNode(context.cluster.state.hosts, info.name);
  const path = '/var/lib/kubelet/config.yaml';
  const setting = (resource === 'pods' ? /^maxPods/m : /^(system|kube)Reserved/m).exec(
    (host && readFile(host, path)) ?? '',
  )?.[0];
  const physical = parseResourceAmounts(info.node.status?.capacity)[resource] ?? 0;
  const isSettingDecisive = resource === 'pods' || (requested <= physical - used && capacity < physical * 0.75);
  const config = host && setting && isSettingDecisive ? [{ host: host.name, path, field: setting }] : [];

  // The largest init container counts if it requests more than all other containers.
  const list =
    (requestsOf({ ...spec, initContainers: [] })[resource] ?? 0) < requested ? 'initContainers' : 'containers';
  if (resource === 'pods') {
    const text = sentence('scheduling.full', params);
    return blame(
      describeStep(text, info.node, 'Non-terminated Pods'),
      text,
      ...(config.length > 0 ? config : [locate(info.node)]),
    );
  }

  return blame(
    describeStep(sentence('scheduling.free', params), info.node, 'Allocated resources'),
    sentence(config.length > 0 ? 'scheduling.reserved' : 'scheduling.request', params),
    ...config,
    locatePodField(pod, `${list}[*].resources.requests.${resource}`, context),
  );
};

const explainVolumes: RejectionExplainer = ({ info }, cycle, context) => {
  const { pod, spec, lister, nodes } = cycle;
  const rejects = (volume: (typeof volumes)[number], node: NodeInfo): boolean =>
    runFiltersOnNode(
      [volumeBinding],
      createSchedulingCycle({ ...pod, spec: { ...spec, volumes: [volume] } }, nodes, lister),
      node,
    ) !== undefined;
  const volumes = spec.volumes ?? [];
  const volume = volumes.find((each) => rejects(each, info));
  const claim = volume && lister.find('persistentvolumeclaims', claimNameOf(pod, volume) ?? '', pod.metadata.namespace);
  if (!volume || !claim) return { steps: [] };

  const persistent = claim.spec.volumeName ? lister.find('persistentvolumes', claim.spec.volumeName) : undefined;
  const possible = nodes.filter((node) => !rejects(volume, node)).map(({ name }) => name);
  if (possible.length === 0 && !persistent) return { steps: [], next: { about: 'claim', claim, pod } };

  const text = sentence(possible.length > 0 ? 'scheduling.volumeElsewhere' : 'scheduling.volumeNowhere', {
    claim: claim.metadata.name,
    nodes: possible.join(', '),
  });
  return blame(
    persistent ? describeStep(text, persistent, 'Node Affinity') : step(text, 'kubectl describe pv', 'Node Affinity'),
    text,
    ...(possible.length > 0
      ? [locatePodField(pod, spec.nodeSelector ? 'nodeSelector' : 'affinity.nodeAffinity', context)]
      : []),
    ...(persistent ? [locate(persistent, 'spec.nodeAffinity')] : []),
  );
};

/** The reasons that concern other Pods, with the sentence and the field of this Pod for each. */
const podRules = [
  [/existing pods anti-affinity/, 'repelled', undefined],
  [/anti-affinity/, 'antiAffinity', 'affinity.podAntiAffinity'],
  [/pod affinity/, 'affinity', 'affinity.podAffinity'],
  [/missing required label/, 'topologyKey', 'topologySpreadConstraints'],
  [/topology spread/, 'spread', 'topologySpreadConstraints'],
  [/ReadWriteOncePod/, 'exclusiveClaim', 'volumes'],
] as const;

const explainOtherPods: RejectionExplainer = ({ info, reasons }, { pod, nodes }, context) => {
  const [, key, field] = podRules.find(([pattern]) => reasons.some((reason) => pattern.test(reason))) ?? [];
  if (!key) return { steps: [] };

  const text = sentence(`scheduling.${key}`, { node: info.name });
  const repels = ({ spec }: Pod): boolean =>
    (spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).some(({ labelSelector }) =>
      fromLabelSelector(labelSelector).matches(pod.metadata.labels ?? {}),
    );
  const repelling = [info, ...nodes].flatMap(({ pods }) => pods.filter(repels)).slice(0, 1);
  const where = field
    ? [locatePodField(pod, field, context)]
    : repelling.map((other) => locatePodField(other, 'affinity.podAntiAffinity', context));
  const evidence =
    key === 'topologyKey'
      ? step(text, `kubectl get node ${info.name} --show-labels`, 'LABELS')
      : step(text, `kubectl get pods -n ${pod.metadata.namespace} -o wide --show-labels`, 'NODE');
  return where.length > 0 ? blame(evidence, text, ...where) : { steps: [evidence] };
};

const explainersByPlugin: Readonly<Record<string, RejectionExplainer>> = {
  NodeUnschedulable: explainCordon,
  TaintToleration: explainTaint,
  NodeAffinity: explainSelector,
  NodePorts: explainPorts,
  NodeResourcesFit: explainResources,
  VolumeBinding: explainVolumes,
};

export const explainNodeRejection: RejectionExplainer = (rejection, cycle, context) =>
  (explainersByPlugin[rejection.plugin] ?? explainOtherPods)(rejection, cycle, context);
