// One scheduling cycle as a pure function: takes a Pod and the nodes, and returns a node or the reasons that each was
// rejected.
import { seededInt } from '#lib/sim/index.ts';
import type { Pod } from '../apis/types.ts';
import type { NodeRanking } from '../client/component.ts';
import type {
  FilterRejection,
  NodeInfo,
  PreparedPlugin,
  SchedulerLister,
  SchedulerPlugin,
  SchedulingCycle,
} from './framework.ts';

export interface Diagnosis {
  /** Set if the Pod was rejected before any node was evaluated. */
  reject?: FilterRejection;
  /** The rejection of each node, by node name. */
  nodes: Map<string, FilterRejection>;
  /** The plugins that rejected the Pod or a node. */
  rejectedBy: Set<string>;
}

export type SchedulingResult = { node: NodeInfo; ranking: NodeRanking } | { diagnosis: Diagnosis };

export const createSchedulingCycle = (
  pod: Pod,
  nodes: readonly NodeInfo[],
  lister: SchedulerLister,
): SchedulingCycle => ({
  pod,
  spec: pod.spec,
  nodes,
  lister,
});

interface ActivePlugin {
  plugin: SchedulerPlugin;
  prepared: PreparedPlugin;
}

const prepareAll = (plugins: readonly SchedulerPlugin[], cycle: SchedulingCycle): ActivePlugin[] =>
  plugins.flatMap((plugin) => {
    const prepared = plugin.prepare(cycle);
    return prepared ? [{ plugin, prepared }] : [];
  });

function firstRejection(ready: readonly ActivePlugin[], info: NodeInfo, by?: Set<string>): FilterRejection | undefined {
  for (const { plugin, prepared } of ready) {
    const rejection = prepared.filter?.(info);
    if (!rejection) continue;
    by?.add(plugin.name);
    return rejection;
  }
  return undefined;
}

/**
 * Returns the reason that the Pod cannot run on this node, if any. Preemption calls it on nodes with victims removed.
 */
export function runFiltersOnNode(
  plugins: readonly SchedulerPlugin[],
  cycle: SchedulingCycle,
  info: NodeInfo,
): FilterRejection | undefined {
  const ready = prepareAll(plugins, cycle);
  return ready.find(({ prepared }) => prepared.reject)?.prepared.reject ?? firstRejection(ready, info);
}

export function runCycle(plugins: readonly SchedulerPlugin[], cycle: SchedulingCycle, seed: string): SchedulingResult {
  const ready = prepareAll(plugins, cycle);
  const diagnosis: Diagnosis = { nodes: new Map(), rejectedBy: new Set() };
  const narrowing = ready.filter(({ prepared }) => prepared.only).map(({ plugin }) => plugin.name);
  for (const { plugin, prepared } of ready) {
    const reject =
      prepared.reject ??
      (prepared.only?.size === 0 ? { reasons: [`node(s) didn't satisfy plugin ${plugin.name}`] } : undefined);
    if (!reject) continue;
    diagnosis.reject = reject;
    diagnosis.rejectedBy.add(plugin.name);
    return { diagnosis };
  }

  const feasible: NodeInfo[] = [];
  for (const info of cycle.nodes) {
    const excluded = ready.some(({ prepared }) => prepared.only && !prepared.only.has(info.name));
    const rejection = excluded
      ? { reasons: [`node(s) didn't satisfy plugin(s) [${narrowing.join(' ')}]`], final: true }
      : firstRejection(ready, info, diagnosis.rejectedBy);
    if (excluded) for (const name of narrowing) diagnosis.rejectedBy.add(name);
    if (rejection) diagnosis.nodes.set(info.name, rejection);
    else feasible.push(info);
  }

  const scores = scoreNodes(ready, feasible);
  const best = selectBestNode(feasible, scores, cycle.pod, seed);
  return best ? { node: best, ranking: { chosen: best.name, scores, rejections: diagnosis.nodes } } : { diagnosis };
}

/** Sums the weighted scores of each node. As in upstream, a single node is not scored. */
function scoreNodes(ready: readonly ActivePlugin[], nodes: readonly NodeInfo[]): NodeRanking['scores'] {
  if (nodes.length < 2) return new Map();
  const sums = nodes.map(() => 0);
  for (const { plugin, prepared } of ready) {
    const scores = prepared.score?.(nodes);
    scores?.forEach((score, i) => {
      sums[i] = (sums[i] ?? 0) + score * (plugin.weight ?? 1);
    });
  }
  return new Map(nodes.map(({ name }, i) => [name, sums[i] ?? 0]));
}

/** Selects the node with the highest score. Ties are broken by a seeded random choice keyed by the Pod. */
function selectBestNode(
  nodes: readonly NodeInfo[],
  scores: NodeRanking['scores'],
  pod: Pod,
  seed: string,
): NodeInfo | undefined {
  if (nodes.length < 2) return nodes[0];
  const max = Math.max(...scores.values());
  const best = nodes.filter(({ name }) => scores.get(name) === max);
  return best[seededInt(best.length, seed, 'schedule', pod.metadata.namespace ?? '', pod.metadata.name)];
}
