// The hints of a result, which opens at what differs or at the cause. They need no open lab.
import type { Diagnosis } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import { describeChain } from './chain.ts';
import { describeDifference, describePlace, joinParagraphs } from './text.ts';
import type { Hint } from './types.ts';

/** For a gap in knowledge, what differs also has the rule. */
export function listResultHints(diagnosis: Diagnosis, words: Translations): Hint[] {
  const { gap, repair } = diagnosis;
  const text = joinParagraphs([describeDifference(diagnosis, words), ...(gap?.rule ?? [])]);
  const last: Hint[] = repair.length > 0 ? [{ topic: 'repair', text: '', repair }] : [{ text: '', solution: {} }];

  return [describePlace(diagnosis, words), { topic: 'what', text, passage: gap?.passage }, ...last];
}

/** For a task without a diagnosis. */
export function listChainHints(...chain: Parameters<typeof describeChain>): Hint[] {
  const { way, cause } = describeChain(...chain);
  return [...(way ? [way] : []), ...(cause.text ? [{ ...cause, solution: {} }] : [])];
}
