// Reads the records of attempts, any of which may be missing or damaged.

import type { AttemptHeader } from '../../review/record.ts';
import { ignoreSessionError, type SessionStore } from '../sessionStore.ts';
import { type AttemptSnapshot, RecordedAttempt } from './grading.ts';

export const openRecord = (
  store: SessionStore,
  id: number | undefined,
  snapshot?: AttemptSnapshot,
): RecordedAttempt | undefined =>
  id === undefined
    ? undefined
    : ignoreSessionError(() => store.attempts && new RecordedAttempt(store, store.attempts, id, snapshot));

/** Oldest first. */
export const listHeaders = ({ attempts }: SessionStore): AttemptHeader[] =>
  attempts?.ids().flatMap((id) => ignoreSessionError(() => attempts.readHeader(id)) ?? []) ?? [];
