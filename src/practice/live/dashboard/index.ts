// Data for the cluster dashboard: nodes, their Pods and any problems. It is read through the API server like any other
// client.
import type { Json } from '#lib/json.ts';
import { computeRequestedLoad, fetchMeasuredLoad, type NodeLoad } from './load.ts';
import { findMissingPods } from './missing.ts';
import { type DashboardHealth, type DashboardPodSummary, summarizePod } from './pod.ts';
import { type ApiGetter, type DashboardTableRow, readTable } from './table.ts';

export type { NodeLoad } from './load.ts';
export type { DashboardHealth, DashboardPodSummary } from './pod.ts';
export { createApiGetter } from './table.ts';

export interface DashboardNodeSummary {
  kind: 'node';
  id: string;
  name: string;
  /** The STATUS column of `kubectl get nodes`, plus any active problem conditions: `NotReady`, `Ready,DiskPressure`. */
  status: string;
  age: string;
  health: DashboardHealth;
  why?: string;
  /** Undefined if metrics-server cannot scrape the node's kubelet. */
  load?: NodeLoad;
  pods: DashboardPodSummary[];
}

export interface ClusterOverview {
  nodes: DashboardNodeSummary[];
  /** Pods without a node. */
  unscheduled: DashboardPodSummary[];
  /** Names of missing control plane Pods and of workloads with too few Pods. */
  missing: string[];
}

/** Sort order that puts unhealthy Pods first. */
const ranks: Readonly<Record<DashboardHealth, number>> = { broken: 0, waiting: 1, ending: 2, fine: 3, done: 4 };
const sortByHealth = (pods: readonly DashboardPodSummary[]): DashboardPodSummary[] =>
  [...pods].sort((a, b) => ranks[a.health] - ranks[b.health]);

function summarizeNode(
  { object, cells }: DashboardTableRow,
  pods: readonly DashboardTableRow[],
  load: NodeLoad | undefined,
): DashboardNodeSummary {
  const conditions: Json[] = object.status?.conditions ?? [];
  const problems = conditions.filter(({ type, status }) => type !== 'Ready' && status === 'True');
  const ready = conditions.find(({ type }) => type === 'Ready');
  const isReady = ready?.status === 'True';
  const why = isReady ? problems[0]?.message : ready?.message;
  return {
    kind: 'node',
    id: object.metadata.uid,
    name: object.metadata.name,
    status: [cells.status, ...problems.map(({ type }) => type)].join(','),
    age: cells.age ?? '',
    health: !isReady || problems.length > 0 ? 'broken' : object.spec?.unschedulable ? 'waiting' : 'fine',
    ...(why ? { why } : {}),
    ...(load ? { load } : {}),
    pods: sortByHealth(pods.map(summarizePod)),
  };
}

/** Reads successive cluster overviews, caching node metrics between them. */
export class ClusterOverviewReader {
  /** Measured load by node name. Measuring is slow with many Pods, so only one node is queried at a time. */
  private readonly measured = new Map<string, NodeLoad | undefined>();
  private nodes: readonly Json[] = [];
  private next = 0;

  read(apiGet: ApiGetter): ClusterOverview {
    const nodes = readTable(apiGet, '/api/v1/nodes');
    const pods = readTable(apiGet, '/api/v1/pods');
    this.nodes = nodes.map(({ object }) => object);
    const names: string[] = this.nodes.map(({ metadata }) => metadata.name);
    return {
      nodes: nodes.map((node) => {
        const own = pods.filter(({ object }) => object.spec.nodeName === node.object.metadata.name);
        return summarizeNode(node, own, this.loadOf(node, own));
      }),
      unscheduled: sortByHealth(pods.filter(({ object }) => !names.includes(object.spec.nodeName)).map(summarizePod)),
      missing: findMissingPods(
        apiGet,
        pods.map(({ object }) => object),
      ),
    };
  }

  /** Returns a node's measured load, falling back to its Pods' resource requests while no metrics are available. */
  private loadOf({ object }: DashboardTableRow, pods: readonly DashboardTableRow[]): NodeLoad | undefined {
    const isMeasured = this.hasMeasured && [...this.measured.values()].some((load) => load !== undefined);
    const podObjects = pods.map((pod) => pod.object);
    return isMeasured ? this.measured.get(object.metadata.name) : computeRequestedLoad(object, podObjects);
  }

  /** Whether every node has been queried at least once. */
  get hasMeasured(): boolean {
    return this.nodes.length > 0 && this.next >= this.nodes.length;
  }

  /** Fetches the next node's metrics, which appear in the next overview. */
  measure(apiGet: ApiGetter): void {
    const node = this.nodes[this.next % this.nodes.length];
    if (!node) return;
    this.next += 1;
    this.measured.set(node.metadata.name, fetchMeasuredLoad(apiGet, node));
  }
}
