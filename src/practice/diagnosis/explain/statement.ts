// What a diagnosis says, before its repair has been typed.
import type { ProvenRetry } from '../repair/retry.ts';
import type { Diagnosis, WorkStep } from '../types.ts';
import type { TypedRepair } from '../verifier.ts';

export interface Statement
  extends Pick<Diagnosis, 'kind' | 'key' | 'where' | 'what'>,
    Partial<Pick<Diagnosis, 'isHidden' | 'subjects' | 'others' | 'unexplained' | 'concept' | 'evidence'>> {
  /** The first command that `what` names. */
  step?: WorkStep | undefined;
  /** The mistake cannot be undone, unless `typeRepair` finds a way. */
  isPermanent?: boolean;
  slip?: Diagnosis['slip'];
  gain?: Diagnosis['gain'];
  /** Slow. Returns undefined if no steps pass their trial. */
  typeRepair?(): TypedRepair | ProvenRetry | undefined;
}
