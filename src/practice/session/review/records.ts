// Reads the records of attempts, any of which may be missing or damaged.
import type { AttemptHeader } from '../../review/record.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { RecordedAttempt } from './grading.ts';

/** Returns undefined if a record cannot be read. */
export function unlessDamaged<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof SessionError) return undefined;
    throw error;
  }
}

export const openRecord = (store: SessionStore, id: number | undefined): RecordedAttempt | undefined =>
  id === undefined ? undefined : unlessDamaged(() => store.attempts && new RecordedAttempt(store, store.attempts, id));

/** Oldest first. */
export const listHeaders = ({ attempts }: SessionStore): AttemptHeader[] =>
  attempts?.ids().flatMap((id) => unlessDamaged(() => attempts.readHeader(id)) ?? []) ?? [];
