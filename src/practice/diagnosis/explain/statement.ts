// What a diagnosis says, before its repair has been typed.
import { printable } from '#lib/formats/printable.ts';
import { phrase } from '../phrases.ts';
import type { Diagnosis, Phrase, RepairStep, WorkStep } from '../types.ts';

export interface Statement
  extends Pick<Diagnosis, 'kind' | 'key' | 'where' | 'what'>,
    Partial<Pick<Diagnosis, 'isHidden' | 'subjects' | 'others' | 'concept' | 'evidence'>> {
  /** The first command that `what` names. */
  step?: WorkStep | undefined;
  /** Slow. Returns undefined if no steps pass their trial. */
  typeRepair?(): RepairStep[] | undefined;
}

export const nameRequirement = (title: string): Phrase => phrase('subject.requirement', { title: printable(title) });
