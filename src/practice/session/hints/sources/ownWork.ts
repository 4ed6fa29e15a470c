// The hints for a diagnosis of the user's own work, which reveals no hidden fault.
import { hidesFault } from '../../../diagnosis/hidden.ts';
import type { Diagnosis, KnowledgeGap } from '../../../diagnosis/types.ts';
import type { Lab } from '../../../labs/index.ts';
import { findChainHints } from '../chain.ts';
import { describeDifference, describePlace, joinParagraphs } from '../text.ts';
import type { Hint, HintContext, HintSteps } from '../types.ts';
import { listOwnHints } from './task.ts';

/** Whether the user has yet to find the way. Otherwise, only a correction, a restart, a retry or a wait remains. */
function needsOwnHints(lab: Lab, { kind, what, repair, slip, command: blamed }: Diagnosis): boolean {
  if (repair.length === 0 || kind === 'probable') return true;
  // A final check starts from a finished answer.
  if (lab.answerFiles) return false;
  if (slip?.kind === 'unapplied' || repair.every(({ command, retry }) => !command || retry !== undefined)) return false;
  return kind !== 'mistake' && blamed === undefined && !what.some(({ role }) => role === 'failure');
}

/** An observation has no cause of its own, and a mistake may have no typed repair. */
export const needsChain = ({ kind, repair }: Diagnosis): boolean =>
  kind === 'probable' || (kind !== 'irreversible' && repair.every(({ retry }) => retry !== undefined));

/** The user has already read the task, so unfinished work differs from it only if a command has gone wrong. */
const hasNews = ({ kind, command, what }: Diagnosis): boolean =>
  kind !== 'unfinished' || command !== undefined || what.some(({ role }) => role === 'failure');

/** If the task has no words for the rule, the place and the passage show the way. */
function describeRule(context: HintContext, diagnosis: Diagnosis, { rule, passage }: KnowledgeGap): Hint {
  const ids = [`${diagnosis.key} rule`];
  return rule.length > 0
    ? { topic: 'rule', text: joinParagraphs(rule), passage, ids }
    : { ...describePlace(diagnosis, context.words), passage, ids };
}

/** A check that has shown what differs has named the place too, and a requirement is no place. */
function listPlaces({ opened, words }: HintContext, diagnosis: Diagnosis): Hint[] {
  const { key, subjects } = diagnosis;
  return opened.diagnosisShown === key || subjects.length === 0 ? [] : [describePlace(diagnosis, words)];
}

export function followOwnWork(context: HintContext, diagnosis: Diagnosis): HintSteps {
  const { lab, words } = context;
  const { key, repair, gap, slip } = diagnosis;
  const own = needsOwnHints(lab, diagnosis) ? listOwnHints(context) : [];
  const chain = needsChain(diagnosis) ? findChainHints(context) : undefined;

  const leads = own.length > 0 ? own : listPlaces(context, diagnosis);
  const unsaid = gap ? [...gap.details, ...own.map(({ text }) => text)].filter((text) => !gap.rule.includes(text)) : [];
  const text = joinParagraphs([...new Set(unsaid), chain?.cause.text]);

  return {
    key,
    way: gap ? [describeRule(context, diagnosis, gap)] : leads,
    differs: hasNews(diagnosis) || gap || leads.length === 0 ? describeDifference(diagnosis, words) : undefined,
    cause: text ? { text } : undefined,
    repair,
    fault: hidesFault(lab) && (text || own.length > 0) ? {} : undefined,
    isSlip: slip !== undefined && own.length === 0,
  };
}
