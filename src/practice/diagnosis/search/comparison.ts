// Compares the user's state with the end of a correct script, and ranks the differences by how likely they matter.
import type { ClusterState } from '#cluster/index.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import type { CheckResult } from '../../labs/index.ts';
import { listScriptWriters } from '../blame/writers.ts';
import { type Difference, isExtra, isPart, isRestart, keyOf, pathOf, signatureOf } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { objectsOf, parseObjectId } from '../compare/objects.ts';
import { baseNameOf } from '../files.ts';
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

const kindsReadBy: Readonly<Record<string, RegExp>> = {
  authz: /Role|ServiceAccount/,
  permissions: /Role|ServiceAccount/,
  probe: /^(NetworkPolicy|Service|Ingress|HTTPRoute|Gateway|EndpointSlice|ReferenceGrant)/,
  traffic: /^NetworkPolicy/,
  dns: /^(Service|ConfigMap|NetworkPolicy)/,
};

/** What some failed checks read, according to their definitions and their findings. */
export class CheckInputs {
  private readonly checks: CheckSpec[];
  private readonly text: string;

  constructor({ lab }: DiagnosedTask, results: readonly CheckResult[]) {
    this.checks = lab.checks.filter(({ id }) => results.some((result) => result.id === id));
    const conditions = this.checks.map((spec) => ({ ...spec, why: '', title: '' }));
    this.text = JSON.stringify([conditions, results.map(({ findings }) => findings)]).toLowerCase();
  }

  mentions(word: string): boolean {
    return word !== '' && this.text.includes(word.toLowerCase());
  }

  private mentionsKind(kind: string): boolean {
    return (
      this.mentions(`"${kind.replace(/y$/, '')}`) || this.checks.some((spec) => kindsReadBy[spec.kind]?.test(kind))
    );
  }

  /** Generators add labels and port names, which rarely matter unless a check mentions them. */
  isCosmetic(difference: Difference): boolean {
    const [first, second] = pathOf(difference);
    return first === 'metadata'
      ? !this.mentions(`metadata.${second}`)
      : keyOf(difference) === 'name' && isExtra(difference);
  }

  mayRead({ type, host, subject }: Difference): boolean {
    if (host !== undefined)
      return (
        this.mentions(baseNameOf(subject)) ||
        this.checks.some((spec) => 'host' in spec && spec.host === host && spec.kind !== 'file')
      );
    const { kind, name } = parseObjectId(subject);
    return type === 'release' || this.mentionsKind(kind) || this.mentions(name);
  }

  /** Whether a check names this very object or file. */
  reads(difference: Difference): boolean {
    const { type, host, subject } = difference;
    if (host !== undefined) return this.mentions(baseNameOf(subject));
    const { kind, name } = parseObjectId(subject);
    return (type === 'release' || this.mentionsKind(kind)) && hasValue(this.text, name) && !this.isCosmetic(difference);
  }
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

/** Returns the signatures of the differences between each state of a script and its last one. */
function listPending(task: DiagnosedTask, reference: ScriptRun): ReadonlySet<string> {
  const earlier = new Set([task.start, ...reference.steps.map(({ after }) => after)]);
  earlier.delete(reference.state);
  const pending =
    pendingSignatures.get(reference) ??
    new Set([...earlier].flatMap((each) => listStateDifferences(task, each, reference.state).map(signatureOf)));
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
  const isPending = (difference: Difference): boolean => isRestart(difference) || pending.has(signatureOf(difference));
  const [inputs, firstInputs] = [new CheckInputs(task, results), new CheckInputs(task, results.slice(0, 1))];
  const ranked = listOwnDifferences(task, state, reference).map((difference) => {
    const isNamedFile =
      difference.host !== undefined && !isPending(difference) && task.lab.task.includes(difference.subject);
    const isRead = isNamedFile || inputs.mayRead(difference);
    const signs = [
      isRead,
      !inputs.isCosmetic(difference),
      isNamedFile || firstInputs.mayRead(difference),
      keyOf(difference) !== 'name' && inputs.mentions(keyOf(difference)),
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
