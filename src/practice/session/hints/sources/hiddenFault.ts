// The hints of a lab or a generated task that hides its fault. Only the cause names it.
import { formatPhrases, reduceToFailure } from '../../../diagnosis/phrases.ts';
import type { Diagnosis } from '../../../diagnosis/types.ts';
import { type ChainHints, findChainHints } from '../chain.ts';
import { offerAllChanges } from '../solution.ts';
import { escapeText, mergeHints } from '../text.ts';
import type { Hint, HintContext, HintSteps } from '../types.ts';
import { needsChain } from './ownWork.ts';
import { describeRequirement, findFirstFailure, listOwnHints, listWrittenHints } from './task.ts';

/** The user has seen a rejected command, so its explanation reveals nothing. A check may have shown it. */
function listRejections({ opened, words }: HintContext, diagnosis: Diagnosis): Hint[] {
  const explained = diagnosis.what.filter(({ cause }) => cause);
  if (explained.length === 0 || opened.diagnosisShown === reduceToFailure(diagnosis)?.key) return [];

  return [{ text: escapeText(formatPhrases(explained, words)), ids: [`${diagnosis.key} rejection`] }];
}

/** For a task whose symptoms are gone. */
export const repairedSteps: HintSteps = {
  key: 'repaired',
  way: [{ text: 'The evidence of the original causes is gone. Check your work.', ids: ['repaired'] }],
};

/** Once the user has changed something, the chain is about the present state, and the task's own leads may not be. */
function listLeads(context: HintContext, written: readonly Hint[], ofChain: Hint | undefined): readonly Hint[] {
  const { diagnosis, hasStarted, isChecked } = context;
  const failed = findFirstFailure(context);
  const rule = diagnosis?.kind === 'mistake' ? (diagnosis.gap?.rule ?? []) : [];

  const candidates = [
    hasStarted ? [] : written,
    ofChain ? [ofChain] : [],
    written,
    rule.map((text) => ({ text, ids: [`${diagnosis?.key} rule`] })),
    failed && hasStarted && !isChecked ? [describeRequirement(context, failed)] : [],
  ];
  return candidates.find(({ length }) => length > 0) ?? [];
}

/** The task's own leads have shown the way to an untouched fault, so the links of its chain would only repeat it. */
const describeFound = ({ cause, brief }: ChainHints, isUntouched: boolean): Hint =>
  isUntouched ? { ...cause, text: `${brief.cause} ${brief.place}` } : cause;

export function followHiddenFault(context: HintContext): HintSteps {
  const { lab, results, diagnosis, hasStarted, words } = context;
  const failed = findFirstFailure(context);
  if (!failed) return repairedSteps;

  // A restart is no change, but it can remove a symptom.
  const isUntouched = !hasStarted && !results.some(({ passed }) => passed);
  const own = isUntouched ? listWrittenHints(lab) : listOwnHints(context);
  const chain = findChainHints(context);
  const leads = listLeads(context, own.slice(0, -1), chain?.way);
  const way = [...(diagnosis ? listRejections(context, diagnosis) : []), ...leads];

  // The last of the task's own hints says what to do about its fault, and so does a typed repair.
  const found = chain ? [describeFound(chain, isUntouched)] : [];
  const causes = diagnosis && !needsChain(diagnosis) ? [] : [...found, ...own.slice(-1)];
  const fault = diagnosis?.what.filter(({ cause }) => !cause) ?? [];
  const isSilent = way.length + causes.length + fault.length === 0;

  return {
    key: diagnosis?.key ?? (isUntouched ? 'lab' : `check ${failed.id}`),
    way: (isSilent ? [describeRequirement(context, failed)] : way).map((hint, i) =>
      i === 0 ? { ...hint, topic: 'where' } : hint,
    ),
    differs: escapeText(formatPhrases(fault, words)),
    cause: causes.length > 0 || diagnosis ? describeCause(causes, diagnosis) : undefined,
    repair: diagnosis?.repair ?? [],
    solution: isUntouched ? offerAllChanges(lab) : undefined,
    fault: {},
  };
}

/** A diagnosis adds to the cause, but a user who has read an earlier cause needs no leads. */
function describeCause(causes: readonly Hint[], diagnosis: Diagnosis | undefined): Hint {
  const ofDiagnosis = diagnosis ? [{ text: '', ids: [`${diagnosis.key} what`] }] : [];
  return { ...mergeHints([...causes, ...ofDiagnosis]), topic: 'cause' };
}
