// The last resort of an incident's hints: the user's changes that the solution does without, and how to undo them.
import { workHostOf } from '#cluster/state.ts';
import { listStoredObjects } from '#cluster/storedObjects.ts';
import { fnv32, runCancelable, WorkBudget } from '#lib/sim/index.ts';
import { traceWriter } from '../blame/index.ts';
import { type Difference, signatureOf } from '../compare/difference.ts';
import { subtract } from '../compare/values.ts';
import { risksData } from '../damage.ts';
import { findOpenFault } from '../incidentHints.ts';
import { phrase } from '../phrases.ts';
import { listRepairSteps, typeUndoing } from '../repair/index.ts';
import { selectNeedless } from '../search/faults.ts';
import { addReaders } from '../search/restarts.ts';
import { describeOrigin } from '../text/origins.ts';
import { describeState } from '../text/states.ts';
import { applyEdits } from '../trial.ts';
import type { DiagnosedTask, Phrase, StandingChanges, Work } from '../types.ts';
import { type TypedUndoing, Verifier } from '../verifier.ts';
import { groupChanges, listChanges } from './ownChanges.ts';

const maxGroups = 4;
const maxChangesOfGroup = 3;

/** A provisioner or a Pod has written such a file, even if it appeared during a command of the user's. */
const isInVolume = ({ state }: Work, { host, subject }: Difference): boolean =>
  host !== undefined &&
  listStoredObjects(state, 'PersistentVolume').some(({ spec }) =>
    `${subject}/`.startsWith(`${(spec.hostPath ?? spec.local)?.path}/`),
  );

function reopensFault({ task: { lab }, state }: Verifier, changes: readonly Difference[]): boolean {
  const { cluster } = applyEdits(state, addReaders(state, changes));
  return Boolean(lab.incident && findOpenFault(cluster, lab.incident, workHostOf(state).name));
}

/** The changes of a group have one command. */
function describeGroup(verifier: Verifier, work: Work, group: readonly Difference[]): Phrase[] {
  const shown = group.slice(0, maxChangesOfGroup);
  const states = shown.map((change) => phrase('verdict.none', { state: describeState(verifier, change) }));
  const last = shown.at(-1);
  const origin = last && traceWriter(work, last);
  return [...states, ...(origin ? describeOrigin(verifier, origin, last) : [])];
}

/** Undoes all groups, or else the first that can be undone alone. */
function undoGroups(verifier: Verifier, work: Work, groups: readonly Difference[][]): TypedUndoing | undefined {
  for (const changes of [groups.flat(), ...(groups.length > 1 ? groups : [])]) {
    const typed = typeUndoing(verifier, work, changes);
    if (typed) return typed;
  }
  return undefined;
}

/** Slow. Call it only if no fault is open, because it tells a workaround by the fault that its undoing reopens. */
export const findStandingChanges = (task: DiagnosedTask, work: Work): StandingChanges | undefined =>
  runCancelable(() => {
    const verifier = Verifier.of(task, work.state, new WorkBudget(Number.POSITIVE_INFINITY));
    const changes = listChanges(verifier, work).filter((change) => !isInVolume(work, change));
    const all = groupChanges(work, selectNeedless(task, work.state, changes));
    const risky = all.filter((group) => group.some(risksData));
    const groups = subtract(all, risky).slice(0, maxGroups);
    if (all.length === 0) return undefined;

    // A change whose undoing reopens a fault is a workaround or the user's own route, so the others come first.
    const isMixed = groups.length > 1 && reopensFault(verifier, groups.flat());
    const harmless = isMixed ? groups.filter((group) => !reopensFault(verifier, group)) : groups;
    const preferred = undoGroups(verifier, work, harmless);
    const undoing = preferred ?? undoGroups(verifier, work, subtract(groups, harmless));
    const named = [...(preferred ? harmless : groups), ...risky].slice(0, maxGroups);

    return {
      key: String(fnv32(named.flat().map(signatureOf).join())),
      what: [phrase('observed.standing'), ...named.flatMap((group) => describeGroup(verifier, work, group))],
      repair: listRepairSteps(undoing),
    };
  });
