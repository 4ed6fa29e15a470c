// The hints that the task's author has written, for the items that are still open.
import { fnv32 } from '#lib/sim/index.ts';
import { hidesFault } from '../../../diagnosis/hidden.ts';
import { type CheckResult, checkStatusOf, isCrossed, type Lab, sortFailures } from '../../../labs/index.ts';
import { findChainHints } from '../chain.ts';
import { escapeText } from '../text.ts';
import type { Hint, HintContext, HintSteps, TaskContext } from '../types.ts';

export const listWrittenHints = ({ hints, hintChecks }: Lab): Hint[] =>
  hints.map((text, i) => ({ text, checks: hintChecks?.[i] ?? [], ids: [`lab ${fnv32(text)}`] }));

/** Returns the task's own hints that still apply. */
export function listOwnHints({
  lab,
  results,
  diagnosis,
}: Pick<TaskContext, 'lab' | 'results'> & Partial<Pick<HintContext, 'diagnosis'>>): Hint[] {
  const isOpen = (checks: readonly string[] = []): boolean => {
    const own = checks.length > 0 ? results.filter(({ id }) => checks.includes(id)) : results;
    // Such a hint describes a fault, which may be repaired once any of its checks passes.
    if (hidesFault(lab) && own.some(({ passed }) => passed)) return false;
    return checks.length === 0 || own.some((result) => checkStatusOf(result) === 'failed');
  };

  return listWrittenHints(lab).filter(
    ({ checks, text }) => isOpen(checks) && !diagnosis?.finishedHints?.includes(text),
  );
}

export const findFirstFailure = ({ results }: TaskContext): CheckResult | undefined =>
  sortFailures(results.filter(isCrossed))[0];

export function describeRequirement({ words }: HintContext, { id, title, findings: [finding] }: CheckResult): Hint {
  const { expected = '', found = '' } = finding ?? {};
  const text = escapeText(words.format('why.hints.requirement', { title, expected, found }));
  return { topic: 'where', text, ids: [`check ${id}`] };
}

/** For work that is not followed, or has not begun. The last hint of a task that hides a fault names it. */
export function followWrittenHints({ lab }: TaskContext): HintSteps {
  const hints = listWrittenHints(lab);
  return { key: 'lab', way: hints, fault: hidesFault(lab) ? {} : undefined };
}

/** For items that say what to do, if there is no diagnosis. */
export function followOpenItems(context: HintContext): HintSteps {
  const { lab, results, hasStarted } = context;
  const failed = findFirstFailure(context);
  // A restart is no change, but it can complete an item.
  if (!failed || (!hasStarted && !results.some(({ passed }) => passed))) return followWrittenHints(context);

  const own = listOwnHints(context);
  const chain = findChainHints(context);
  return {
    key: `check ${failed.id}`,
    way: own.length > 0 ? own : [chain?.way ?? describeRequirement(context, failed)],
    cause: chain?.cause,
    fault: hidesFault(lab) ? {} : undefined,
  };
}
