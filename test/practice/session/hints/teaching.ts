// Proves that the hints for a mistake can be followed, and that they teach an answer which the task does not state.
import { expect } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { orderDiagnosisHints } from '#practice/session/hints/order.ts';
import type { Hint } from '#practice/session/hints/text.ts';
import type { DiagnosedScript } from '../../diagnosis/scripts.ts';
import { listHints } from './growth.ts';

/** Returns the hints that follow a check. They are the fewest, because they do not repeat it. */
function listHintsAfterCheck({ diagnosis, work, task, results }: DiagnosedScript): readonly Hint[] {
  const { lab, before } = task;
  const found = { diagnosis, hasStarted: true, isComplete: true };
  if (diagnosis.isHidden) return listHints(lab, { state: work.state, before }, () => found, diagnosis);

  // This saves grading the state again. The chain of `why` can only add to these hints.
  const context = { lab, results, opened: { diagnosisShown: diagnosis.key }, findChain: () => undefined };
  return orderDiagnosisHints({ ...context, words: loadTranslations('en') }, diagnosis).hints;
}

export function expectMistakeToBeTaught(script: DiagnosedScript): void {
  const { name, diagnosis } = script;
  const { kind, gap, slip, repair, isHidden } = diagnosis;
  if (kind !== 'mistake') return;

  expect(repair, `${name} has a repair, or the offer to go back`).not.toEqual([]);
  if (!gap) return;

  const [first, ...later] = listHintsAfterCheck(script);
  expect(slip, `${name} is no slip`).toBeUndefined();
  expect(first?.text, `${name} begins with a hint`).toMatch(/\w/);
  expect(first?.repair, `${name} does not begin with its repair`).toBeUndefined();
  expect(later.at(-1)?.repair, `${name} ends with its repair`).toEqual(repair);
  // The passage would reveal a hidden fault.
  if (!isHidden) expect(first?.passage, `${name} names a passage`).toBeDefined();
}
