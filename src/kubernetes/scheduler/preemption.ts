// DefaultPreemption: finds the least disruptive set of lower-priority Pods to evict so that a Pod fits.
import { parseTime } from '#lib/json.ts';
import { matchesLabelSelector } from '../apis/support/selectors.ts';
import type { Pod, PodDisruptionBudget } from '../apis/types.ts';
import { createSchedulingCycle, type Diagnosis, runFiltersOnNode } from './cycle.ts';
import type { FilterRejection, NodeInfo, SchedulerLister, SchedulerPlugin } from './framework.ts';
import { formatUnavailableNodes } from './message.ts';
import { createNodeInfo, priorityOf } from './snapshot.ts';

export interface PreemptionResult {
  node?: string;
  victims: Pod[];
  /** The reason that preemption does not help; empty if it does. */
  message: string;
}

interface Candidate {
  node: string;
  victims: Pod[];
  violations: number;
}

const startOf = (pod: Pod): number => parseTime(pod.status?.startTime) || 0;
/** Sorts more important Pods first: higher priority, then earlier start time. */
const byImportance = (a: Pod, b: Pod): number => priorityOf(b) - priorityOf(a) || startOf(a) - startOf(b);

/** Separates the Pods whose eviction would violate a PodDisruptionBudget from the rest. */
function splitByBudgets(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
): { violating: Pod[]; free: Pod[] } {
  const allowed = new Map(budgets.map((budget) => [budget, budget.status?.disruptionsAllowed ?? 0]));
  const out: { violating: Pod[]; free: Pod[] } = { violating: [], free: [] };
  for (const pod of pods) {
    const of = budgets.filter(
      (b) =>
        b.metadata.namespace === pod.metadata.namespace &&
        b.spec.selector &&
        matchesLabelSelector(pod.metadata.labels, b.spec.selector) &&
        !b.status?.disruptedPods?.[pod.metadata.name],
    );
    for (const budget of of) allowed.set(budget, (allowed.get(budget) ?? 0) - 1);
    (of.some((budget) => (allowed.get(budget) ?? 0) < 0) ? out.violating : out.free).push(pod);
  }
  return out;
}

function selectVictimsOnNode(
  info: NodeInfo,
  pod: Pod,
  nodes: readonly NodeInfo[],
  plugins: readonly SchedulerPlugin[],
  lister: SchedulerLister,
): Candidate | FilterRejection {
  const lower = info.pods.filter((other) => priorityOf(other) < priorityOf(pod)).sort(byImportance);
  if (!lower.length) return { reasons: ['No preemption victims found for incoming pod'] };

  let kept = info.pods.filter((other) => !lower.includes(other));
  const rejectionWith = (pods: readonly Pod[]): FilterRejection | undefined => {
    const changed = createNodeInfo(info.node, pods);
    const all = nodes.map((other) => (other.name === info.name ? changed : other));
    return runFiltersOnNode(plugins, createSchedulingCycle(pod, all, lister), changed);
  };
  const without = rejectionWith(kept);
  if (without) return without;

  const { violating, free } = splitByBudgets(lower, lister.list('poddisruptionbudgets.policy'));
  const victims: Pod[] = [];
  const reprieve = (other: Pod): boolean => {
    if (!rejectionWith([...kept, other])) kept = [...kept, other];
    else victims.push(other);
    return kept.includes(other);
  };
  const violations = violating.filter((other) => !reprieve(other)).length;
  for (const other of free) reprieve(other);
  return { node: info.name, victims: victims.sort(byImportance), violations };
}

/**
 * Prefers the fewest PodDisruptionBudget violations, then the lowest maximum victim priority, the lowest sum of
 * priorities, the fewest victims, and the latest start time.
 */
function compareCandidates(a: Candidate, b: Candidate): number {
  const highest = (c: Candidate) => Math.max(...c.victims.map(priorityOf));
  const sum = (c: Candidate) => c.victims.reduce((total, pod) => total + priorityOf(pod) + 2 ** 31, 0);
  const earliest = (c: Candidate) =>
    Math.min(...c.victims.filter((pod) => priorityOf(pod) === highest(c)).map(startOf));
  return (
    a.violations - b.violations ||
    highest(a) - highest(b) ||
    sum(a) - sum(b) ||
    a.victims.length - b.victims.length ||
    earliest(b) - earliest(a)
  );
}

function ineligibilityReason(pod: Pod, nodes: readonly NodeInfo[], diagnosis: Diagnosis): string {
  if (pod.spec.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.';
  const nominated = pod.status?.nominatedNodeName;
  const info = nodes.find((node) => node.name === nominated);
  if (!info || diagnosis.nodes.get(info.name)?.final) return '';
  const leaving = info.pods.some(
    (other) => other.metadata.deletionTimestamp && priorityOf(other) < priorityOf(pod) && isDisrupted(other),
  );
  return leaving ? 'not eligible due to a terminating pod on the nominated node.' : '';
}

const isDisrupted = (pod: Pod): boolean =>
  (pod.status?.conditions ?? []).some(
    (c) => c.type === 'DisruptionTarget' && c.status === 'True' && c.reason === 'PreemptionByScheduler',
  );

export function findVictims(
  pod: Pod,
  nodes: readonly NodeInfo[],
  diagnosis: Diagnosis,
  plugins: readonly SchedulerPlugin[],
  lister: SchedulerLister,
): PreemptionResult {
  const no = (message: string): PreemptionResult => ({ victims: [], message });
  if (diagnosis.reject) return no('not found');

  const barred = ineligibilityReason(pod, nodes, diagnosis);
  if (barred) return no(barred);

  const candidates: Candidate[] = [];
  const rejections: FilterRejection[] = [];
  for (const info of nodes) {
    const found = diagnosis.nodes.get(info.name)?.final
      ? { reasons: ['Preemption is not helpful for scheduling'] }
      : selectVictimsOnNode(info, pod, nodes, plugins, lister);
    if ('node' in found) candidates.push(found);
    else rejections.push(found);
  }

  const best = candidates.sort(compareCandidates)[0];
  return best
    ? { node: best.node, victims: best.victims, message: '' }
    : no(formatUnavailableNodes(nodes.length, rejections));
}
