// Summarizes what each component has done because of the user's last command, for the small picture of a tutorial step.
import type { Cluster } from '#cluster/index.ts';
import { groupBy } from '#lib/groupBy.ts';
import type { Translations } from '../i18n/index.ts';
import { listStoredObjects } from './backlog.ts';
import { describeStepAction } from './describeStep.ts';
import { buildClusterDiagram, type ClusterDiagram, type ComponentBox } from './diagram.ts';
import { abbreviateObjectName, type TraceStep } from './steps.ts';

export interface ClusterActivity {
  diagram: ClusterDiagram;
  /** The same without boxes. `mark` is the position in the order of events, or `×` for a component that is down. */
  rows: readonly { mark: string; actor: string; text: string }[];
}

/** Requests of the user that are at most this many milliseconds apart belong to one command. */
const commandGap = 2000;

function sliceLastCommand(steps: readonly TraceStep[]): readonly TraceStep[] {
  const own = steps.filter(({ actor }) => actor.component === 'you');
  const first = own.findLast(({ write }, i) => write.at - (own[i - 1]?.write.at ?? 0) > commandGap);
  return first ? steps.slice(steps.indexOf(first)) : steps;
}

const verbs: Readonly<Record<string, string>> = {
  ...{ created: 'create', replicaset: 'create', pod: 'create', job: 'create', made: 'create', furnished: 'create' },
  ...{ deleted: 'delete', fewer: 'delete', garbage: 'delete', removed: 'delete', evicted: 'evict', preempt: 'evict' },
  ...{ starting: 'start', running: 'start', mirror: 'start', stopped: 'stop', gone: 'stop', changed: 'update' },
  ...{ scaled: 'scale', resized: 'scale', bind: 'bind', unschedulable: 'unschedulable', failing: 'failing' },
  ...{ ended: 'ended', endpoints: 'endpoints', volume: 'volume' },
};

/** Steps with the same verb and kind of object become one line. */
function describeSteps(steps: readonly TraceStep[], translations: Translations): string[] {
  const keyOf = ({ kind, resource, params }: TraceStep): string =>
    `${verbs[kind] ?? kind} ${resource.kind} ${kind === 'bind' ? params.node : ''}`;
  return [...groupBy(steps, keyOf).values()].flatMap((group) => {
    const last = group.at(-1);
    if (!last) return [];
    const { resource, change, actor, params } = last;
    const verb = verbs[last.kind];
    if (!verb) return describeStepAction(last, translations);
    const count = new Set(group.map((step) => step.change.object.metadata.name)).size;
    const name = abbreviateObjectName(change.object);
    const kind = resource.kind.replace(/^PersistentVolume(C)?.*/, 'PV$1');
    // The boxes of the components are too narrow for both a kind and a name.
    const one = actor.component === 'you' ? `${kind} ${name}` : kind === 'Pod' && verb !== 'bind' ? name : kind;
    const what = count > 1 ? translations.format('live.several', { count, kind }) : one;
    return translations.format(`live.verbs.${verb}`, { ...params, what });
  });
}

/** The Pods on a node other than those of the cluster itself. */
function listOwnPods(cluster: Cluster, node: string): string[] {
  return listStoredObjects(cluster, 'pods')
    .filter(
      ({ spec, metadata }) => spec.nodeName === node && !/^kube-|-(system|storage)$/.test(metadata.namespace ?? ''),
    )
    .map((pod) => `${pod.status?.phase === 'Running' ? '●' : '○'} ${abbreviateObjectName(pod)}`);
}

/** All kubelets have the same position in the order of events. */
const roleOf = (component: string): string => component.replace(/\/.*/, '');

/** `all` are the steps since the picture was opened. */
export function summarizeActivity(
  cluster: Cluster,
  all: readonly TraceStep[],
  translations: Translations,
): ClusterActivity {
  const recent = sliceLastCommand(all).filter(({ isMinor, actor }) => !isMinor && actor.component !== 'kube-apiserver');
  const steps = recent.filter(({ kind }) => kind !== 'counted');
  const roles = [...new Set(steps.map(({ actor }) => roleOf(actor.component)))];
  const request = steps.findLast(({ actor }) => actor.component === 'you');
  const base = buildClusterDiagram(cluster, [], translations);
  const rows: ClusterActivity['rows'][number][] = [];
  const fill = (box: ComponentBox, component: string, idle: readonly string[] = []): ComponentBox => {
    const own = steps.filter(({ actor }) => actor.component === component);
    const lines = box.isOff ? box.lines.slice(0, 1) : describeSteps(own, translations);
    if (lines.length === 0) return { ...box, lines: idle };
    const mark = box.isOff ? '×' : String(roles.indexOf(roleOf(component)) + 1);
    rows.push({ mark, actor: box.title, text: lines.join(', ') });
    if (box.isOff) return { ...box, lines };
    const shown = lines.slice(component === 'you' ? -1 : -2).map((line, i) => `${i === 0 ? mark : ' '} ${line}`);
    return { ...box, lines: shown, isActive: own.at(-1) === steps.at(-1) };
  };
  const client = fill(base.client, 'you');
  const counted = recent.findLast(({ kind, resource }) => kind === 'counted' && resource.kind !== 'ReplicaSet');
  const checks = request ? buildClusterDiagram(cluster, [request], translations).server.lines.slice(0, 1) : [];
  if (request?.write.refused) rows.push({ mark: '×', actor: base.server.title, text: checks.join() });
  const status = counted ? [describeStepAction(counted, translations)] : checks;
  const server = fill(base.server, 'kube-apiserver', base.server.lines.length > 0 ? base.server.lines : status);
  const controller = steps.find(({ actor }) => actor.component === 'containers')?.actor.name.replace(/.*\//, '');
  const watchers = base.watchers.flatMap((box, i) => {
    const filled = fill(box, box.component ?? '', i < 2 ? [] : listOwnPods(cluster, box.title));
    // The first node runs the control plane, and usually nothing else.
    return i === 2 && filled.lines.length === 0 && base.watchers.length > 3 ? [] : filled;
  });
  if (controller) watchers.splice(2, 0, fill({ title: controller, lines: [] }, 'containers'));
  const merged = [...groupBy(rows, ({ mark, actor }) => (mark === '×' ? `×${actor}` : mark))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, group]) => {
      const own = steps.filter(({ actor }) => roleOf(actor.component) === roles[Number(key) - 1]);
      const text = key.startsWith('×') ? (group[0]?.text ?? '') : describeSteps(own, translations).join(', ');
      return { mark: key.charAt(0), actor: group.map(({ actor }) => actor).join(', '), text };
    });
  return { diagram: { client, server, etcd: base.etcd, watchers }, rows: merged };
}
