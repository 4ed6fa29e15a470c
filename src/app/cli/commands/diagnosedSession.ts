// Completes the diagnoses that a command waits for before it reads the user's losses or slips.
import type { Session } from '#practice/session/index.ts';
import { completeStagedResult, type StagedResult } from '#practice/session/review/index.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { isDiskFull, isUnwritable } from '../../system/disk.ts';
import { showStatus } from '../../system/stdio.ts';

/** If a diagnosis cannot be saved, it stays pending, and the result has those that were found so far. */
export function completeDiagnoses<Result>(staged: StagedResult<Result>): Result {
  let isWaiting = false;
  const run: typeof staged.run = (job) => {
    if (!isWaiting) showStatus('Looking for your mistakes...');
    isWaiting = true;
    return staged.run(job);
  };

  try {
    return completeStagedResult({ ...staged, run });
  } catch (error) {
    if (isDiskFull(error) || isUnwritable(error)) return staged.read();
    throw error;
  } finally {
    if (isWaiting) showStatus('');
  }
}

/** `stop` and `exam finish` do not wait for the diagnoses, and `submit` can be interrupted. */
export function openDiagnosedSession(): Session {
  const session = openSession();
  completeDiagnoses(session.reviews.openPendingDiagnoses());
  return session;
}
