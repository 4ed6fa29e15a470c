// The one order of hints: what is known about the user's work, the task's own hints, and then the repair.
import { hidesFault } from '../../diagnosis/hidden.ts';
import { formatPhrases, reduceToFailure } from '../../diagnosis/phrases.ts';
import type { Diagnosis, KnowledgeGap } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import { type CheckResult, checkStatusOf, type Lab } from '../../labs/index.ts';
import type { Opened } from '../../progress/index.ts';
import { escapeText, type Hint, type HintSeries, joinParagraphs, listDiagnosisHints } from './text.ts';

export const maxHints = 3;

export interface HintContext {
  lab: Lab;
  results: readonly CheckResult[];
  opened: Pick<Opened, 'hintCounts' | 'diagnosisShown'>;
  words: Translations;
  /** Slow. Returns the hints of the chain of `why`, which end with its links and its cause. */
  findChain(): HintSeries | undefined;
}

export const listWrittenHints = ({ hints, hintChecks }: Lab): Hint[] =>
  hints.map((text, i) => ({ text, checks: hintChecks?.[i] ?? [] }));

/** Returns the task's own hints that still apply, after the first `skipped`. */
export function listOwnHints({ lab, results }: Pick<HintContext, 'lab' | 'results'>, skipped = 0): Hint[] {
  const isOpen = (checks: readonly string[] = []): boolean => {
    const own = checks.length > 0 ? results.filter(({ id }) => checks.includes(id)) : results;
    // Such a hint describes a fault, which may be repaired once any of its checks passes.
    if (hidesFault(lab) && own.some(({ passed }) => passed)) return false;
    return checks.length === 0 || own.some((result) => checkStatusOf(result) === 'failed');
  };

  return listWrittenHints(lab).filter(({ checks }, i) => i >= skipped && isOpen(checks));
}

function mergeHints(hints: readonly Hint[]): Hint {
  const text = joinParagraphs(hints.map((hint) => hint.text));
  const lists = hints.flatMap(({ checks }) => (checks ? [checks] : []));
  if (lists.length === 0) return { text };

  return { text, checks: lists.some(({ length }) => length === 0) ? [] : lists.flat() };
}

/** Any of the `own` hints can be about the remaining work, so those without a place of their own share one. */
export function orderHints(lead: Hint | undefined, own: readonly Hint[], last?: Hint): Hint[] {
  const room = maxHints - [lead, last].filter(Boolean).length;
  const middle = own.length > room ? [...own.slice(0, room - 1), mergeHints(own.slice(room - 1))] : own;
  return [lead, ...middle, last].filter((hint) => hint !== undefined);
}

/** Returns the links and the cause of the chain as one hint. */
export function findCauseHint({ findChain }: HintContext): Hint | undefined {
  const chain = findChain();
  return chain && mergeHints(chain.hints.slice(-2));
}

function describeRejection({ what }: Diagnosis, words: Translations): Hint | undefined {
  const explained = what.filter(({ cause }) => cause);
  return explained.length > 0 ? { text: escapeText(formatPhrases(explained, words)) } : undefined;
}

/** An observation has no cause of its own, and a mistake may have no typed repair. The chain of `why` adds to either. */
function findLastHint(context: HintContext, { kind, repair }: Diagnosis): Hint | undefined {
  const hasNoRepair = kind !== 'irreversible' && repair.every(({ retry }) => retry !== undefined);
  const cause = kind === 'probable' || hasNoRepair ? findCauseHint(context) : undefined;
  return repair.length > 0 ? { text: '', ...cause, topic: 'repair', repair } : cause;
}

/** Whether the user has yet to find the way. Otherwise, only a correction, a restart, a retry or a wait remains. */
function needsOwnHints(lab: Lab, { kind, what, repair, slip, command: blamed }: Diagnosis): boolean {
  if (repair.length === 0) return true;
  // A final check starts from a finished answer.
  if (lab.answerFiles) return false;
  if (slip?.kind === 'unapplied' || repair.every(({ command, retry }) => !command || retry !== undefined)) return false;
  return kind !== 'mistake' && blamed === undefined && !what.some(({ role }) => role === 'failure');
}

/** If the task has no words for the rule, the first link of the chain of `why` shows the way, or else the place does. */
function describeRule(context: HintContext, diagnosis: Diagnosis, { rule }: KnowledgeGap): string {
  if (rule.length > 0) return joinParagraphs(rule);

  const [link] = context.findChain()?.hints.slice(0, -1) ?? [];
  const [where] = listDiagnosisHints(diagnosis, context.words).hints;
  return (link ?? where)?.text ?? '';
}

/** For an answer that the task does not state: the rule and where to read it, the mistake with further hints, and the repair. */
function orderTeachingHints(context: HintContext, diagnosis: Diagnosis, gap: KnowledgeGap): HintSeries {
  const { lab, opened, words } = context;
  const { key } = diagnosis;
  const [, differs] = listDiagnosisHints(diagnosis, words).hints;

  const news = opened.diagnosisShown !== key && differs?.text;
  const text = joinParagraphs([news, describeRule(context, diagnosis, gap)]);
  const details = gap.details.length > 0 ? [{ text: joinParagraphs([differs?.text, ...gap.details]) }] : [];
  const hints = orderHints({ topic: 'rule', text, passage: gap.passage }, details, findLastHint(context, diagnosis));
  return { key, hints, isOwn: details.length === 0 || !hidesFault(lab) };
}

/** For a diagnosis that reveals no hidden fault. */
export function orderDiagnosisHints(context: HintContext, diagnosis: Diagnosis): HintSeries {
  const { lab, opened, words } = context;
  const { key, kind, what, repair, command, gap } = diagnosis;
  if (gap && (kind === 'mistake' || !needsOwnHints(lab, diagnosis))) return orderTeachingHints(context, diagnosis, gap);

  const [where, differs, fallback] = listDiagnosisHints(diagnosis, words).hints;
  const last = findLastHint(context, diagnosis);
  const own = needsOwnHints(lab, diagnosis)
    ? listOwnHints(context, repair.length > 0 ? opened.hintCounts?.lab : 0)
    : [];

  // The user has already read the task, and the error of a command.
  const isNews = (kind === 'mistake' || command !== undefined) && what.at(-1)?.role !== 'failure';
  const rejection = describeRejection(diagnosis, words);
  const difference = isNews && differs ? { text: differs.text } : undefined;
  // Without a repair or a cause, nothing says more than the difference, so the task's own hints lead up to it.
  const closing = last ?? (kind === 'mistake' ? difference : undefined);
  const lead = rejection ?? (closing === difference ? undefined : difference);
  const end = own.length > 0 ? closing : (last ?? fallback);
  const isGuided = own.length > 0 || rejection !== undefined;
  const hints = isGuided ? orderHints(lead, own, end) : [where, differs, end].filter((hint) => hint !== undefined);

  const isOwn = own.length === 0 || !hidesFault(lab);
  const isKnown = opened.diagnosisShown === key && opened.hintCounts?.[key] !== hints.length;
  const wouldRepeat = isKnown && (!isGuided || lead !== undefined);
  return wouldRepeat ? { key: `${key} known`, hints: orderHints(undefined, own, end), isOwn } : { key, hints, isOwn };
}

/** Where the task hides a fault, `leads` guide the search, and only the last hint names the place. */
export function orderHiddenHints(context: HintContext, diagnosis: Diagnosis, leads: readonly Hint[]): HintSeries {
  const { key, what, repair } = diagnosis;
  const { diagnosisShown, hintCounts } = context.opened;
  const isKnown = diagnosisShown && diagnosisShown === reduceToFailure(diagnosis)?.key && !hintCounts?.[key];
  const rejection = isKnown ? undefined : describeRejection(diagnosis, context.words);
  const fault = escapeText(
    formatPhrases(
      what.filter(({ cause }) => !cause),
      context.words,
    ),
  );
  const last: Hint = { text: findLastHint(context, diagnosis)?.text || fault, topic: 'repair', repair };

  // After a check, a task with a single hint has no lead left.
  const rule = diagnosis.kind === 'mistake' ? (diagnosis.gap?.rule ?? []).map((text) => ({ text })) : [];
  const middle = (leads.length > 0 ? leads : rule).slice(0, maxHints - 1);
  return { key: isKnown ? `${key} known` : key, hints: orderHints(rejection, middle, last), cause: 'ofItem' };
}
