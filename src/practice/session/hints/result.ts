// The hints of a result, which opens at what differs or at the cause. They need no open lab.
import type { Diagnosis } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import { describeChain } from './chain.ts';
import { describeDifference, identifyText, joinParagraphs } from './text.ts';
import type { Hint } from './types.ts';

/** What differs has the rule for a gap in knowledge. The IDs are those of the same hints in the lab. */
export function listResultHints(diagnosis: Diagnosis, words: Translations): Hint[] {
  const { key, gap, repair } = diagnosis;
  const text = joinParagraphs([describeDifference(diagnosis, words), ...(gap?.rule ?? [])]);
  const ruleIds = gap?.rule.length ? [identifyText(joinParagraphs(gap.rule))] : [];
  const details = joinParagraphs(gap?.details ?? []);
  const last: Hint = repair.length > 0 ? { topic: 'repair', text: '', repair } : { text: '', solution: {} };

  return [
    { topic: 'what', text, passage: gap?.passage, ids: [`${key} rule`, `${key} place`, ...ruleIds] },
    // Those of a hidden fault would only lead to what the first hint has named.
    ...(details && !diagnosis.isHidden ? [{ text: details, ids: [`${key} what`, identifyText(details)] }] : []),
    last,
  ];
}

/** For a task without a diagnosis. */
export function listChainHints(...chain: Parameters<typeof describeChain>): Hint[] {
  const { way, cause } = describeChain(...chain);
  return [...(way ? [way] : []), ...(cause.text ? [{ ...cause, solution: {} }] : [])];
}
