// Compares the user's state with the end of a correct script, and ranks the differences by how likely they matter.
import type { ClusterState } from '#cluster/index.ts';
import { hasKind } from '../../labs/checks/inputs.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import type { CheckResult } from '../../labs/index.ts';
import { listScriptWriters } from '../blame/writers.ts';
import { type Difference, isExtra, isPart, isRestart, keyOf, pathOf, signatureOf } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { objectsOf, parseObjectId } from '../compare/objects.ts';
import { isScratchFile } from '../files.ts';
import { type GradedState, listReadObjects, readsField, readsSubject } from '../inputs.ts';
import type { ScriptRun } from '../scripts.ts';
import type { DiagnosedTask } from '../types.ts';
import { hasValue } from '../words.ts';

export interface Comparison {
  reference: ScriptRun;
  /** The most likely first. */
  differences: readonly Difference[];
  /** Those that the failed checks may read. */
  read: readonly Difference[];
  /** Whether the script itself has this difference at some point, so that it is work that remains, and no mistake. */
  isPending(difference: Difference): boolean;
}

/** What the cluster reads to answer the requests of a check. */
const kindsReadFor: Readonly<Record<string, RegExp>> = {
  authz: /Role|ServiceAccount/,
  probe: /^(NetworkPolicy|Service|Ingress|HTTPRoute|Gateway|EndpointSlice|ReferenceGrant)/,
  dns: /^(Service|ConfigMap|NetworkPolicy)/,
};

/** Generators add labels and port names, which rarely matter unless a check reads them. */
const isCosmetic = (results: readonly CheckResult[], difference: Difference): boolean =>
  pathOf(difference)[0] === 'metadata'
    ? !readsField(results, difference)
    : keyOf(difference) === 'name' && isExtra(difference);

function mayRead(view: GradedState, difference: Difference): boolean {
  const { task, state, results } = view;
  const { type, host, subject } = difference;
  if (host !== undefined) {
    const isOnHost = (spec: CheckSpec): boolean =>
      'host' in spec && spec.host === host && spec.kind !== 'file' && results.some(({ id }) => id === spec.id);
    return (
      readsSubject(view, difference) || (task.lab.checks.some(isOnHost) && !isScratchFile(task, host, subject, state))
    );
  }
  const { kind, name } = parseObjectId(subject);
  return (
    type === 'release' ||
    results.some((result) => kindsReadFor[result.kind]?.test(kind) || result.inputs?.values.includes(name)) ||
    listReadObjects(results).some(
      (input) => hasKind(input, kind) || input.name === name || input.selector?.endsWith(`=${name}`),
    )
  );
}

/** If so many objects are gone, etcd has other data. */
const minLostObjects = 30;

/** Leaves out the objects that follow from work on a host, such as those of a restored snapshot. */
function listOwnDifferences(task: DiagnosedTask, state: ClusterState, reference: ScriptRun): Difference[] {
  const lost = [...objectsOf(task.start).keys()].filter(
    (id) => !objectsOf(state).has(id) && objectsOf(reference.state).has(id),
  );
  return listStateDifferences(task, state, reference.state).filter((difference) => {
    if (difference.host !== undefined) return true;
    if (lost.length >= minLostObjects) return false;
    const { programs } = listScriptWriters(reference, difference).at(-1)?.effects ?? {};
    return programs?.some(({ argv }) => /^(kubectl|helm|kubeadm)$/.test(argv[0] ?? '')) ?? true;
  });
}

const pendingSignatures = new WeakMap<ScriptRun, ReadonlySet<string>>();

/** A script can add a list of named entries at once, such as volumes, which a user adds item by item. */
function withEntries(list: Difference): Difference[] {
  if (list.type !== 'field' || list.mine !== undefined || !Array.isArray(list.reference)) return [list];
  return [list, ...list.reference.flatMap((reference) => (reference?.name ? { ...list, reference } : []))];
}

/** Returns the signatures of the differences between each state of a script and its last one. */
function listPending(task: DiagnosedTask, reference: ScriptRun): ReadonlySet<string> {
  const known = pendingSignatures.get(reference);
  if (known) return known;

  const earlier = new Set([task.start, ...reference.steps.map(({ after }) => after)]);
  earlier.delete(reference.state);
  const differences = [...earlier].flatMap((each) => listStateDifferences(task, each, reference.state));
  const pending = new Set(differences.flatMap(withEntries).map(signatureOf));
  pendingSignatures.set(reference, pending);
  return pending;
}

/** `results` are those of the failed checks. */
export function compareWith(
  task: DiagnosedTask,
  state: ClusterState,
  results: readonly CheckResult[],
  reference: ScriptRun,
): Comparison {
  const pending = listPending(task, reference);
  const isPending = (difference: Difference): boolean =>
    isRestart(difference) || pending.has(signatureOf(difference.adaptedFrom ?? difference));
  const ranked = listOwnDifferences(task, state, reference).map((difference) => {
    const isNamedFile =
      difference.host !== undefined && !isPending(difference) && hasValue(task.lab.task, difference.subject);
    const isRead = isNamedFile || mayRead({ task, state, results }, difference);
    const signs = [
      isRead,
      !isCosmetic(results, difference),
      isNamedFile || mayRead({ task, state, results: results.slice(0, 1) }, difference),
      keyOf(difference) !== 'name' && readsField(results, difference),
      isPart(difference) || !isExtra(difference),
      !isPending(difference),
      isPart(difference),
    ];
    return { difference, isRead, rank: signs.reduce((rank, sign) => 2 * rank + Number(sign), 0) };
  });
  ranked.sort((a, b) => b.rank - a.rank);
  const differences = ranked.map(({ difference }) => difference);
  return { reference, differences, read: differences.filter((_, i) => ranked[i]?.isRead), isPending };
}
