// Summarizes what each component has done because of the user's last command, for the small picture of a tutorial step.

import type { Cluster } from '#cluster/index.ts';
import { listServedObjects } from '#cluster/storedObjects.ts';
import { isMirror } from '#kubernetes/apis/core/pod/drain.ts';
import { isActive } from '#linux/host/index.ts';
import type { Translations } from '../../i18n/index.ts';
import {
  type ComponentAction,
  describeActions,
  fitActions,
  formatShortName,
  isByUser,
  isSystemObject,
  selectActionSteps,
  selectRecentSteps,
} from './actions.ts';
import { findKubeletHost } from './components.ts';
import { buildClusterDiagram, type ClusterDiagram, type ComponentBox } from './diagram.ts';
import type { TraceStep } from './steps.ts';

interface ActivityRow {
  /** The position in the order of events, or the mark of a state. */
  mark: number | 'failed' | 'current';
  actor: string;
  actions: readonly ComponentAction[];
}

export interface ClusterActivity {
  diagram: ClusterDiagram;
  /** The same without boxes. */
  rows: readonly ActivityRow[];
}

interface ActivityContext {
  cluster: Cluster;
  steps: readonly TraceStep[];
  translations: Translations;
}

/** The lines in the box of a component. */
const boxRows = 2;

/** All kubelets share one position in the order of events, except for their static Pods. */
function roleOf({ actor: { component }, change }: TraceStep): string {
  if (!component.startsWith('kubelet/')) return component;
  return isMirror(change.object) ? component : 'kubelet';
}

/** Groups the steps by role, in the order of events. Kubelets follow the scheduler, even if they stopped a Pod first. */
function orderSteps(steps: readonly TraceStep[]): TraceStep[][] {
  const startOf = (group: readonly TraceStep[]): number =>
    (group.find(({ kind }) => kind === 'starting') ?? group[0])?.revision ?? 0;
  return [...Map.groupBy(steps, roleOf).values()].sort((a, b) => startOf(a) - startOf(b));
}

/** Names the user's running Pods on a node. */
function listRunningPods(cluster: Cluster, node: string): string[] {
  const host = findKubeletHost(cluster.state.hosts, `kubelet/${node}`);
  if (!host || !isActive(host, 'containerd')) return [];
  return listServedObjects(cluster.server, 'pods')
    .filter((pod) => pod.spec.nodeName === node && pod.status?.phase === 'Running' && !isSystemObject(pod))
    .map(formatShortName);
}

/** Describes a component that is down, or names its leader if one of its Pods has just started or stopped. */
function describeState(context: ActivityContext, { component, isOff, title, lines }: ComponentBox): string[] {
  const { cluster, steps, translations } = context;
  if (!component) return [];
  if (isOff && !component.startsWith('kubelet/')) return [translations.format('live.down')];
  if (isOff) {
    const count = listRunningPods(cluster, title).length;
    return [...lines.slice(0, 1), ...(count > 0 ? [translations.format('live.stillRunning', { count })] : [])];
  }

  const hasActed = steps.some(({ actor }) => actor.component === component);
  if (hasActed || !steps.some(({ change }) => change.object.metadata.labels?.component === component)) return [];

  const lease = listServedObjects(cluster.server, 'leases.coordination.k8s.io').find(
    (one) => one.metadata.name === component,
  );
  const node = lease?.spec.holderIdentity?.split('_')[0];
  return node ? [translations.format('live.leader', { node })] : [];
}

/** Returns the outcome of the user's request, or else the latest status of a workload. */
function describeOutcome(recent: readonly TraceStep[], translations: Translations): string[] {
  const request = recent.findLast(isByUser);
  const refused = request?.write.refused;
  // The API server records a conflict or an invalid field in the same way as the verdict of an admission plugin.
  if (refused)
    return [translations.format(`live.outcomes.${/forbidden|denied/.test(refused.message) ? refused.by : 'invalid'}`)];
  const status = recent.findLast(({ why, resource }) => why === 'counted' && resource.kind !== 'ReplicaSet');
  if (!status) return request ? [translations.format('live.outcomes.accepted')] : [];
  const { kind, params, resource, change } = status;
  return [
    translations.format(`parts.what.${kind}`, { ...params, kind: resource.kind, name: change.object.metadata.name }),
  ];
}

function formatActor({ actor: { component, name } }: TraceStep, translations: Translations): string {
  if (component === 'you') return translations.format(name ? 'parts.who.person' : 'parts.box.you', { name });
  return component === 'containers'
    ? name.replace(/.*\/|-service-account$/g, '')
    : component.replace(/^kube(-|let\/)/, '');
}

/** Shows the actions of a component in its box, or else its state, or else the lines `idle`. */
function fillBox(context: ActivityContext, box: ComponentBox, component: string, idle: string[] = []): ComponentBox {
  const { steps, translations } = context;
  const isOwn = ({ actor }: TraceStep): boolean => actor.component === component;
  const state = describeState(context, box);
  const last = steps.findLast(isOwn);
  if (state.length > 0 || !last) return { ...box, lines: state.length > 0 ? state : idle };
  const lines = orderSteps(steps).flatMap((group, position) => {
    const actions = describeActions(group.filter(isOwn), translations);
    const texts = fitActions(actions, ({ length }) => length <= boxRows);
    const shown = component === 'you' && texts.length > 0 ? [texts.join(', ')] : texts;
    return shown.map((text, i) => `${i === 0 ? position + 1 : ' '} ${text}`);
  });
  return { ...box, title: formatActor(last, translations), lines, isNumbered: true, isActive: last === steps.at(-1) };
}

const listCordonedNodes = (cluster: Cluster): string[] =>
  listServedObjects(cluster.server, 'nodes').flatMap(({ metadata, spec }) =>
    spec?.unschedulable ? [metadata.name] : [],
  );

/** Until a component acts, the rows show the cordoned nodes, and where the user's Pods run. */
function describeIdleNode({ cluster, steps, translations }: ActivityContext, node: string): string[] {
  if (!steps.every((step) => isByUser(step) && step.resource.kind === 'Node')) return [];
  const names = listRunningPods(cluster, node);
  const pods =
    names.length > boxRows
      ? translations.format('live.several', { count: names.length, kind: 'Pod' })
      : names.join(', ');
  return [
    ...(listCordonedNodes(cluster).includes(node) ? [translations.format('live.cordoned')] : []),
    ...(pods === '' ? [] : [translations.format('live.runs', { pods })]),
  ];
}

/** `all` are the steps since the picture was opened. */
export function summarizeActivity(
  cluster: Cluster,
  all: readonly TraceStep[],
  translations: Translations,
): ClusterActivity {
  const recent = selectRecentSteps(all);
  const steps = selectActionSteps(recent);
  const context = { cluster, steps, translations };
  const base = buildClusterDiagram(cluster, [], translations);
  const boxes = base.watchers.map((box) => (box.component === 'kube-scheduler' ? { ...box, title: 'scheduler' } : box));
  const watchers = boxes.flatMap((box, i) => {
    const names = listRunningPods(cluster, box.title);
    const total = translations.format('live.several', { count: names.length, kind: 'Pod' });
    const pods = (names.length > boxRows ? [total] : names).map((name) => `● ${name}`);
    const filled = fillBox(context, box, box.component ?? '', pods);
    if (listCordonedNodes(cluster).includes(box.title))
      return { ...filled, title: `${filled.title} (${translations.format('live.cordoned')})` };
    // The first node runs the control plane, and usually nothing else.
    return i === 2 && filled.lines.length === 0 && boxes.length > 3 ? [] : filled;
  });
  const controller = fillBox(context, { title: '', lines: [] }, 'containers');
  if (controller.lines.length > 0) watchers.splice(2, 0, controller);

  const isFailing = base.server.lines.length > 0;
  const server = isFailing ? base.server : { ...base.server, lines: describeOutcome(recent, translations) };
  const toRow = (mark: ActivityRow['mark'], actor: string, lines: readonly string[]): ActivityRow[] =>
    lines.length > 0 ? [{ mark, actor, actions: lines.map((text) => ({ text, rank: 0 })) }] : [];
  const hasOutage = isFailing || boxes.some(({ isOff }) => isOff);
  const rows = [
    ...orderSteps(steps).map((group, i) => ({
      mark: i + 1,
      actor: [...new Set(group.map((step) => formatActor(step, translations)))].join(', '),
      actions: describeActions(group, translations),
    })),
    ...toRow('failed', server.title, isFailing || steps.findLast(isByUser)?.write.refused ? server.lines : []),
    ...boxes.flatMap((box) => toRow(box.isOff ? 'failed' : 'current', box.title, describeState(context, box))),
    ...boxes.flatMap(({ title }) => toRow('current', title, hasOutage ? [] : describeIdleNode(context, title))),
  ];
  return { diagram: { client: fillBox(context, base.client, 'you'), server, etcd: base.etcd, watchers }, rows };
}
