// Opens the session for a command that reads the user's losses or slips.
import type { Session } from '#practice/session/index.ts';
import { completeStagedResult } from '#practice/session/review/index.ts';
import { openSession } from '../../session/diskSessionStore.ts';

/** `stop` and `exam finish` do not wait for the diagnoses, and `submit` can be interrupted. */
export function openDiagnosedSession(): Session {
  const session = openSession();
  completeStagedResult(session.reviews.openPendingDiagnoses());
  return session;
}
