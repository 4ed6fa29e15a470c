// The question before a command ends or replaces the open lab.
import { type OpenLab, rulesOf, type Session } from '#practice/session/index.ts';
import { confirmLoss } from '../../cluster/confirmLoss.ts';
import { isTypedCommand } from '../../system/confirm.ts';
import { nameOpenLab } from '../text/resultText.ts';

/** Asks only if work would be lost, or a test would be graded. `validate` first throws if the command would fail anyway. */
export function confirmDiscard(session: Session, validate?: () => void): boolean {
  // Reading the record of the attempt takes time, which a script need not spend.
  if (!isTypedCommand() || !session.hasUnsavedWork()) return true;

  validate?.();
  const open = session.current() as OpenLab;
  const { lab } = open;
  return confirmLoss(
    rulesOf(open).isGraded
      ? `The current ${nameOpenLab(open)}, "${lab.title}", will be graded as it is. Continue?`
      : `Your work in the current lab, "${lab.title}", will be lost. Continue?`,
  );
}
