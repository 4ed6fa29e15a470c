// The last resort of an incident's hints: the user's changes that the solution does without, and how to undo them.
import { workHostOf } from '#cluster/state.ts';
import { fnv32, runCancelable, WorkBudget } from '#lib/sim/index.ts';
import { pauseClientLoops } from '../../runner/clientLoops.ts';
import type { Cause } from '../../why/types.ts';
import { traceWriter } from '../blame/index.ts';
import { groupByWriter } from '../blame/writers.ts';
import { type Difference, signatureOf } from '../compare/difference.ts';
import { subtract } from '../compare/values.ts';
import { risksData } from '../damage.ts';
import { phrase } from '../phrases.ts';
import { listRepairSteps, typeUndoing } from '../repair/index.ts';
import { addReaders } from '../search/restarts.ts';
import { describeOrigin } from '../text/origins.ts';
import { describeState } from '../text/states.ts';
import { applyEdits } from '../trial.ts';
import type { Phrase, RecordedWork, StandingChanges, Work } from '../types.ts';
import { type TypedUndoing, Verifier } from '../verifier.ts';
import { isPlaceOf } from '../why/failure.ts';
import { compareWithSolution } from './comparison.ts';
import { findOpenFault } from './evidence.ts';

const maxGroups = 4;
const maxChangesOfGroup = 3;

function reopensFault({ task: { lab }, state }: Verifier, changes: readonly Difference[]): boolean {
  const { cluster } = applyEdits(state, addReaders(state, changes));
  return Boolean(lab.incident && findOpenFault(cluster, lab.incident, workHostOf(state).name));
}

/** The changes of a group have one command. */
export function describeChanges(verifier: Verifier, work: Work, group: readonly Difference[]): Phrase[] {
  const shown = group.slice(0, maxChangesOfGroup);
  const states = shown.map((change) => phrase('verdict.none', { state: describeState(verifier, change) }));
  const last = shown.at(-1);
  const origin = last && traceWriter(work, last);
  // The parts of a file that was replaced as a whole all have the same sentence.
  const distinct = [...new Map(states.map((state) => [JSON.stringify(state), state])).values()];
  return [...distinct, ...(origin ? describeOrigin(verifier, origin, last, distinct.length > 1) : [])];
}

/** Scratch objects are rarely the reason, and a change whose undoing reopens a fault is a workaround or the user's own route. */
function selectFirst(verifier: Verifier, groups: readonly Difference[][], hasOpenPlace: boolean): Difference[][] {
  if (!hasOpenPlace || groups.length < 2) return [...groups];

  const isMixed = reopensFault(verifier, groups.flat());
  const others = isMixed ? groups.filter((group) => !reopensFault(verifier, group)) : [...groups];
  const edits = others.filter((group) => !group.every((edit) => edit.type === 'object' && edit.mine));
  return edits.length > 0 ? edits : others;
}

/** Slow. With `obstacle`, it lists only the changes at the place of that cause, which blocks the repair of a fault. */
export const findStandingChanges = ({ task, work }: RecordedWork, obstacle?: Cause): StandingChanges | undefined =>
  runCancelable(() => {
    const { solution, needless, faults } = compareWithSolution(task, work);
    const all = groupByWriter(
      work,
      needless.filter((change) => !obstacle || isPlaceOf(obstacle, change)),
    );
    if (all.length === 0) return undefined;

    const verifier = Verifier.of(task, pauseClientLoops(work.state), new WorkBudget(Number.POSITIVE_INFINITY));
    const risky = all.filter((group) => group.some(risksData));
    const groups = subtract(all, risky).slice(0, maxGroups);
    const first = selectFirst(verifier, groups, !obstacle && faults.some(({ remaining }) => remaining.length > 0));
    // All groups are undone, or else the first that can be undone alone.
    const undo = (some: readonly Difference[][]): TypedUndoing | undefined =>
      [some.flat(), ...(some.length > 1 ? some : [])].reduce<TypedUndoing | undefined>(
        (typed, changes) => typed ?? typeUndoing(verifier, work, changes, solution),
        undefined,
      );
    const preferred = undo(first);
    const named = [...(preferred ? first : groups), ...risky].slice(0, maxGroups);

    return {
      key: String(fnv32(named.flat().map(signatureOf).join())),
      what: [
        phrase(obstacle ? 'observed.blocking' : 'observed.standing'),
        ...named.flatMap((group) => describeChanges(verifier, work, group)),
      ],
      repair: listRepairSteps(preferred ?? undo(subtract(groups, first))),
    };
  });
