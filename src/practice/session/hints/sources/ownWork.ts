// The hints for a diagnosis of the user's own work, which reveals no hidden fault.
import { subtract } from '../../../diagnosis/compare/values.ts';
import { hidesFault } from '../../../diagnosis/hidden.ts';
import { formatPhrase } from '../../../diagnosis/phrases.ts';
import type { Diagnosis, KnowledgeGap } from '../../../diagnosis/types.ts';
import { isCrossed, type Lab } from '../../../labs/index.ts';
import { findChainHints } from '../chain.ts';
import { offerStepOf } from '../solution.ts';
import { describeDifference, describePlace, escapeText, identifyText, joinParagraphs } from '../text.ts';
import type { Hint, HintContext, HintSteps } from '../types.ts';
import { listOwnHints } from './task.ts';

/** Whether the user has yet to find the way. Otherwise, only a correction, a restart, a retry or a wait remains. */
function needsOwnHints(lab: Lab, { kind, what, repair, slip, needsWay, command: blamed }: Diagnosis): boolean {
  if (repair.length === 0 || kind === 'probable') return true;
  // A final check starts from a finished answer.
  if (lab.answerFiles) return false;
  if (needsWay) return true;
  if (slip?.kind === 'unapplied' || repair.every(({ command, retry }) => !command || retry !== undefined)) return false;
  return kind !== 'mistake' && blamed === undefined && !what.some(({ role }) => role === 'failure');
}

/** An observation has no cause of its own, a traced value has only its chain as proof, and a mistake may have no typed repair. */
export const needsChain = ({ kind, isTraced, repair }: Diagnosis): boolean =>
  kind === 'probable' ||
  isTraced === true ||
  (kind !== 'irreversible' && repair.every(({ retry }) => retry !== undefined));

/** The user has already read the task, so unfinished work differs from it only if a command has gone wrong. */
const hasNews = ({ kind, command, what }: Diagnosis): boolean =>
  kind !== 'unfinished' || command !== undefined || what.some(({ role }) => role === 'failure');

/** If the task has no words for the rule, the `place` and the passage show the way, unless the user knows the place. */
function describeRule(
  { opened, words }: HintContext,
  { key, what }: Diagnosis,
  gap: KnowledgeGap,
  place: Hint | undefined,
): Hint[] {
  const { rule, lesson, passage } = gap;
  const isShown = opened.diagnosisShown === key && what.some((each) => each.key === lesson?.key);
  const text = joinParagraphs([lesson && !isShown && escapeText(formatPhrase(lesson, words)), ...rule]);
  if (!text) return place ? [{ ...place, passage, ids: [`${key} rule`] }] : [];

  return [{ topic: 'rule', text, passage, ids: [lesson ? `${key} rule` : identifyText(text)] }];
}

/** A check that has shown the mistake has named its place too. A command that has failed has left nothing to look at. */
const hasPlaceToFind = ({ opened }: HintContext, { key, kind, subjects, what }: Diagnosis): boolean =>
  opened.diagnosisShown !== key &&
  kind === 'mistake' &&
  subjects.length > 0 &&
  !what.some(({ role }) => role === 'failure');

function listWay(context: HintContext, diagnosis: Diagnosis, own: Hint[], ofChain: Hint | undefined): Hint[] {
  const isToBeFound = hasPlaceToFind(context, diagnosis);
  const place =
    ofChain ?? describePlace(isToBeFound ? diagnosis : { ...diagnosis, evidence: undefined }, context.words);
  const isPlaceNews = ofChain !== undefined || context.opened.diagnosisShown !== diagnosis.key;
  if (diagnosis.gap) return describeRule(context, diagnosis, diagnosis.gap, isPlaceNews ? place : undefined);
  // Together, the task's hints would also solve the items that the user has not started.
  const ofCommand = own.filter(({ checks }) => checks?.includes(diagnosis.slip?.check ?? ''));
  if (own.length > 0) return diagnosis.needsWay ? [...ofCommand, ...own].slice(0, 1) : own;

  return ofChain || isToBeFound || diagnosis.needsWay ? [place] : [];
}

/** Returns the reason of the check that the repair is for, unless the diagnosis has a rule, or only a place is wrong. */
function findCheckRule({ lab, results }: HintContext, { what, concept, slip, gap }: Diagnosis): string | undefined {
  // A gap has the reason if that is about its field.
  const hasRule = (concept ?? gap) !== undefined || what.some(({ key }) => key.startsWith('lesson.'));
  // The reason of a check can lead to a hidden fault. Those of an incident are the same for all faults.
  if (hasRule || (slip && slip.kind !== 'value') || (hidesFault(lab) && !lab.incident)) return undefined;

  const id = slip?.check;
  const [check, other] = results.filter((result) => (id === undefined ? isCrossed(result) : result.id === id));
  return other ? undefined : check?.why;
}

export function followOwnWork(context: HintContext, diagnosis: Diagnosis): HintSteps {
  const { lab, opened, words } = context;
  const { key, repair, gap, slip, needsWay } = diagnosis;
  // A user who has to go back will do the task again, and must not have read its answer by then.
  const goesBack = repair.some(({ retry }) => retry !== undefined);
  const own = needsOwnHints(lab, diagnosis) ? listOwnHints(context).slice(0, goesBack ? 1 : undefined) : [];
  const chain = needsChain(diagnosis) ? findChainHints(context) : undefined;
  const way = listWay(context, diagnosis, own, chain?.way);

  // The way is about one field or command, so the task's hints for the remaining work follow with what differs.
  const later = subtract(own, way).map(({ text }) => text);
  const details = gap ? subtract([...gap.details, ...later], gap.rule) : later;
  const text = joinParagraphs([...new Set(details), chain?.cause.text]);
  // After a check, the second hint has only the task's own texts, which the user may have read for an earlier mistake.
  const ids = [...(opened.diagnosisShown === key ? [] : [`${key} what`]), identifyText(text)];
  const what = diagnosis.what.filter((each) => each.key !== gap?.lesson?.key);

  return {
    key,
    way,
    differs:
      hasNews(diagnosis) || own.length === 0 || gap ? describeDifference({ ...diagnosis, what }, words) : undefined,
    cause: text ? { text, ...(gap && !chain && { ids }) } : undefined,
    repair,
    solution: diagnosis.solutionLine === undefined ? undefined : offerStepOf(lab, diagnosis.solutionLine),
    rule: way.length === 0 && !text ? findCheckRule(context, diagnosis) : undefined,
    passage: way.length === 0 ? gap?.passage : undefined,
    // The chain of a traced value ends at the user's own change, and not at the task's fault.
    fault: hidesFault(lab) && !diagnosis.isTraced && (text || own.length > 0) ? {} : undefined,
    isSlip: slip !== undefined && own.length === 0 && !needsWay,
  };
}
