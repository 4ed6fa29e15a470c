// Selects the trace steps that a tutorial's picture shows, and summarizes them as short actions.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isMirror } from '#kubernetes/apis/core/pod/drain.ts';
import type { Translations } from '../../i18n/index.ts';
import { abbreviateObjectName, type TraceStep } from './steps.ts';

export interface ComponentAction {
  text: string;
  /** If space is short, the actions with the highest rank are omitted first. */
  rank: number;
}

/** Requests of the user that are at most this many milliseconds apart belong to one command. */
const commandGap = 2000;

/** The keys in `live.verbs` by step kind. Other kinds only report a status, and are not actions. */
// biome-ignore format: a table with one group on each line
const verbs: Readonly<Record<string, string>> = {
  created: 'create', replicaset: 'create', pod: 'create', job: 'create', made: 'create', furnished: 'create',
  deleted: 'delete', fewer: 'delete', garbage: 'delete', removed: 'delete', evicted: 'evict', preempt: 'evict',
  starting: 'start', mirror: 'start', stopped: 'stop', gone: 'stop', restarted: 'restart', changed: 'update',
  scaled: 'scale', resized: 'scale', bind: 'bind', unschedulable: 'unschedulable', failing: 'failing',
  ended: 'ended', endpoints: 'endpoints', volume: 'volume', cordon: 'cordon', refused: 'request',
  nodeLost: 'nodeLost', nodeReady: 'nodeReady', joined: 'create', unready: 'unready',
};

const ranks: Readonly<Record<string, number>> = { Pod: 0, Node: 0, ReplicaSet: 2, EndpointSlice: 3 };

const verbOf = ({ kind, write }: TraceStep): string | undefined =>
  kind === 'deleted' && write.subresource === 'eviction' ? 'evict' : verbs[kind];

export const isByUser = ({ actor }: TraceStep): boolean => actor.component === 'you';

export const isSystemObject = ({ metadata }: KubeObject): boolean =>
  /^kube-|-(system|storage)$/.test(metadata.namespace ?? '');

/** Returns the steps since the user's last command. Those of add-ons are included only if it changed nothing else. */
export function selectRecentSteps(all: readonly TraceStep[]): TraceStep[] {
  const first = all
    .filter(isByUser)
    .findLast(({ write }, i, own) => write.at - (own[i - 1]?.write.at ?? 0) > commandGap);
  const steps = all.slice(first ? all.indexOf(first) : 0);
  const showsSystem = first && steps.filter(isByUser).every(({ change }) => isSystemObject(change.object));
  return steps.filter(({ change: { object } }) => showsSystem || isMirror(object) || !isSystemObject(object));
}

export function selectActionSteps(recent: readonly TraceStep[]): TraceStep[] {
  const hasRequest = recent.some(isByUser);
  const deleted = new Set<string | undefined>();
  return recent.filter((step) => {
    const verb = verbOf(step);
    const { object } = step.change;
    if (!verb || step.actor.component === 'kube-apiserver' || step.resource.kind === 'ControllerRevision') return false;

    const wasDeleted = deleted.has(object.metadata.uid);
    // A Pod that an earlier command deleted can stop after this one.
    if (verb === 'stop') return wasDeleted || !hasRequest || isMirror(object);
    if (verb !== 'delete' && verb !== 'evict') return true;

    deleted.add(object.metadata.uid);
    // Removing the last finalizer is not a second deletion.
    return !wasDeleted;
  });
}

/** The picture shows the node of a mirror Pod, so its name needs no suffix. */
export const formatShortName = (object: KubeObject): string =>
  isMirror(object) ? object.metadata.name.replace(`-${object.spec.nodeName}`, '') : abbreviateObjectName(object);

function describeObject(step: TraceStep, count: number, translations: Translations): string {
  const kind = step.resource.kind.replace(/^PersistentVolume(C)?.*/, 'PV$1');
  const name = formatShortName(step.change.object);
  if (count > 1) return translations.format('live.several', { count, kind });
  if (!name) return step.resource.resource;
  if (isByUser(step)) return `${kind} ${name}`;
  // The boxes of the components are too narrow for both a kind and a name.
  return kind === 'Node' || step.kind === 'scaled' || step.actor.component.startsWith('kubelet/') ? name : kind;
}

/** Steps with the same verb and kind of object become one action, at the position of the last one. */
export function describeActions(steps: readonly TraceStep[], translations: Translations): ComponentAction[] {
  const keyOf = (step: TraceStep): string => [verbOf(step), step.resource.kind, step.params.node].join();
  return [...Map.groupBy(steps.toReversed(), keyOf).values()].reverse().flatMap((group) => {
    const [last] = group;
    if (!last) return [];
    const count = new Set(group.map(({ change }) => change.object.metadata.name)).size;
    const verb = verbOf(last) === 'scale' && count > 1 ? 'scaleSeveral' : verbOf(last);
    const what = describeObject(last, count, translations);
    const text = translations.format(`live.verbs.${verb}`, { ...last.params, what });
    return { text, rank: ranks[last.resource.kind] ?? 1 };
  });
}

/** Returns the texts of the most important actions that fit, in their original order. At least one remains. */
export function fitActions(actions: readonly ComponentAction[], fits: (texts: string[]) => boolean): string[] {
  const texts = actions.map(({ text }) => text);
  if (actions.length < 2 || fits(texts)) return texts;
  const highest = Math.max(...actions.map(({ rank }) => rank));
  const omitted = actions.findLastIndex(({ rank }) => rank === highest);
  return fitActions(actions.toSpliced(omitted, 1), fits);
}
