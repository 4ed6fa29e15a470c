// The side effects of a recorded attempt whose last state is solved.
import { findSideEffects } from '../../sideEffects/index.ts';
import type { SideEffect } from '../../sideEffects/types.ts';
import type { SessionStore } from '../sessionStore.ts';
import { guardSearch, loadWork } from './diagnosis.ts';
import type { RecordedAttempt } from './grading.ts';

/** Incidents, labs with steps, real clusters and the attempts of earlier releases have no facts to compare with. */
export const canHaveSideEffects = ({ record }: RecordedAttempt): boolean => record.setup.before.health !== undefined;

export const findAttemptSideEffects = (store: SessionStore, attempt: RecordedAttempt): SideEffect[] =>
  guardSearch(() => {
    const work = canHaveSideEffects(attempt) ? loadWork(store, attempt) : undefined;
    return work && findSideEffects(work.task, work.state);
  }) ?? [];
