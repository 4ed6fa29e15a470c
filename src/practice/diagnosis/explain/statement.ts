// What a diagnosis says, before its repair has been typed.
import type { Difference } from '../compare/difference.ts';
import type { ProvenRetry } from '../repair/retry.ts';
import type { ScriptStep } from '../scripts.ts';
import type { Diagnosis, Phrase, WorkStep } from '../types.ts';
import type { TypedRepair, TypedUndoing } from '../verifier.ts';
import type { UnstatedAnswer } from './gaps.ts';

export interface Statement
  extends Pick<Diagnosis, 'kind' | 'key' | 'where' | 'what'>,
    Partial<
      Pick<
        Diagnosis,
        | 'isHidden'
        | 'isGuess'
        | 'isTraced'
        | 'lacksOnlyAnswers'
        | 'subjects'
        | 'others'
        | 'unexplained'
        | 'concept'
        | 'evidence'
      >
    > {
  /** The first command that `what` names. */
  step?: WorkStep | undefined;
  /** The mistake cannot be undone, unless `typeRepair` finds a way. */
  isPermanent?: boolean;
  slip?: Diagnosis['slip'];
  /** Set if the task does not state the answer. There is no `slip` then. */
  unstated?: UnstatedAnswer | undefined;
  /** The rule behind the mistake, if `text/lessons.ts` has one. */
  lesson?: Phrase | undefined;
  /** The commands of the solution that the repair runs. */
  commands?: readonly ScriptStep[];
  /** The edit of the repair that `what` describes. */
  edit?: Difference | undefined;
  gain?: Diagnosis['gain'];
  /** The correction of the `slip`, unless that is a move. `gain` is what a trial of its own has proved. */
  correction?: { edits?: readonly Difference[]; lines?: readonly string[]; gain?: number | undefined } | undefined;
  /** Set if a command has failed, and the task states the answer. Slow. Returns undefined unless it is a near miss. */
  typeCorrection?: (() => TypedRepair | undefined) | undefined;
  /** Slow. Returns undefined if no steps pass their trial. */
  typeRepair?(): TypedRepair | TypedUndoing | ProvenRetry | undefined;
}
