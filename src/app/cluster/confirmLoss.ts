// The question before a command loses work in the simulation.
import { identifyWork } from '#practice/progress/workId.ts';
import { DatabaseFile } from '../store/databaseFile.ts';
import { askYesOrNo, isTypedCommand, isYesAssumed } from '../system/confirm.ts';
import { labHome } from '../system/home.ts';

const readWorkId = (): string =>
  identifyWork(new DatabaseFile(labHome(), 'progress').read(), new DatabaseFile(labHome(), 'exam').read());

/** A script proceeds without a question. Throws if another window has replaced the work before the user agreed. */
export function confirmLoss(question: string): boolean {
  if (isYesAssumed() || !isTypedCommand()) return true;

  const named = readWorkId();
  if (!askYesOrNo(question)) return false;
  if (readWorkId() !== named)
    throw new Error('another window has opened or closed work since this question, so nothing was changed');
  return true;
}
