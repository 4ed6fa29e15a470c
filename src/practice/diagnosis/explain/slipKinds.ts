// Finds the kind of slip for a proved mistake whose answer the task states.

import { type SlipKind, type SlipSentence, slipSentence } from '../../labs/slips.ts';
import { hasError } from '../blame/attempts.ts';
import { findOtherNamespace } from '../blame/failures.ts';
import type { Origin } from '../blame/index.ts';
import { findOwnValue, hasTyped } from '../blame/writers.ts';
import { type Difference, isMissing, isPart, isSameSubject } from '../compare/difference.ts';
import { parseObjectId } from '../compare/objects.ts';
import { isAnswerFile, isEnablement } from '../files.ts';
import type { GradedState } from '../inputs.ts';
import { locateSlip } from '../ownSteps.ts';
import { toSlipSentence } from '../phrases.ts';
import { quoteMessage } from '../text/origins.ts';
import { nameSubject } from '../text/places.ts';
import { describeVerdict, judgeEdit } from '../text/verdicts.ts';
import type { DiagnosedSlip, Work, WorkStep } from '../types.ts';
import type { Necessary } from '../verifier.ts';

interface SlipFacts {
  kind: SlipKind;
  step: WorkStep | undefined;
  sentence: SlipSentence;
}

/** An edit that the repair needs. `edit` is the part of it that matters. */
export interface NeededEdit {
  necessary: Necessary;
  edit: Difference;
}

/** Returns undefined if the work is in the right object or file, but in another field. */
export function classifyPlace(edit: Difference, actual: Difference): SlipKind | undefined {
  if (isSameSubject(edit, actual)) return undefined;
  if (edit.host !== undefined) return edit.host === actual.host ? 'file' : 'machine';
  const wanted = parseObjectId(edit.subject);
  const found = parseObjectId(actual.subject);
  if (wanted.kind !== found.kind) return undefined;
  return wanted.kind === 'Node' ? 'machine' : wanted.namespace === found.namespace ? 'name' : 'namespace';
}

export function describeMisplacement(view: GradedState, edit: Difference, actual: Difference): SlipSentence {
  const wanted = parseObjectId(edit.subject);
  const found = parseObjectId(actual.subject);
  if (edit.host === undefined && !isPart(actual) && wanted.name === found.name)
    return slipSentence('namespace', {
      subject: `${actual.type === 'release' ? 'Helm release' : found.kind} ${found.name}`,
      found: found.namespace ?? '',
      expected: wanted.namespace ?? '',
    });
  const name = (place: Difference): SlipSentence =>
    toSlipSentence(nameSubject(view, place, wanted.namespace !== found.namespace));
  return slipSentence('instead', { found: name(actual), expected: name(edit) });
}

/** A user who has tried again has noticed the error. */
function classifyFailure({ task }: GradedState, { steps }: Work, step: WorkStep): SlipFacts | undefined {
  const namespaces = findOtherNamespace(task, step);
  const error = step.effects?.error;
  if (namespaces) return { kind: 'namespace', step, sentence: slipSentence('notFound', namespaces) };
  const programOf = ({ effects }: WorkStep): string | undefined => effects?.error?.program?.argv.slice(0, 2).join(' ');
  const later = steps.slice(steps.indexOf(step) + 1);
  if (!error || later.some((each) => hasError(each) && programOf(each) === programOf(step))) return undefined;
  return { kind: 'error', step, sentence: slipSentence('error', { error: quoteMessage(error.text) }) };
}

type WriterOrigin = Extract<Origin, { kind: 'wrote' }>;

/** Whether the user has written this very field. A missing or a default value may only be work that remains. */
export const isWrittenValue = ({ step, via }: WriterOrigin, edit: Difference): boolean =>
  !isMissing(edit) && (via !== undefined || hasTyped(step, findOwnValue(edit)));

function classifyValue(
  view: GradedState,
  origin: WriterOrigin,
  { necessary, edit }: NeededEdit,
): SlipFacts | undefined {
  const { step } = origin;
  if (edit.type === 'file' && edit.reference && edit.mine?.text.trim() === '' && isAnswerFile(view.task, edit))
    return {
      kind: 'unwritten',
      step,
      sentence: slipSentence('empty', { subject: toSlipSentence(nameSubject(view, edit)) }),
    };
  const verdict = judgeEdit(view, necessary, edit, true);
  const differsFromTask = verdict.kind === 'stated' || verdict.kind === 'typo';
  return isWrittenValue(origin, edit) && differsFromTask
    ? { kind: 'value', step, sentence: toSlipSentence(describeVerdict(verdict)) }
    : undefined;
}

function classify(view: GradedState, work: Work, origin: Origin, needed?: NeededEdit): SlipFacts | undefined {
  switch (origin.kind) {
    case 'misplaced': {
      const kind = needed && classifyPlace(needed.edit, origin.actual);
      return (
        needed && kind && { kind, step: origin.step, sentence: describeMisplacement(view, needed.edit, origin.actual) }
      );
    }
    case 'wrote':
      return needed && classifyValue(view, origin, needed);
    case 'failed':
      return classifyFailure(view, work, origin.step);
    case 'dryRun':
      return { kind: 'unapplied', step: origin.step, sentence: slipSentence('dryRun') };
    case 'reconfigured': {
      if (origin.restart || isEnablement(origin.configuration)) return undefined;
      const subject = toSlipSentence(nameSubject(view, origin.configuration));
      return { kind: 'unapplied', step: origin.step, sentence: slipSentence('notRestarted', { subject }) };
    }
    default:
      return undefined;
  }
}

export function findSlip(
  view: GradedState,
  work: Work,
  origin: Origin | undefined,
  needed: NeededEdit | undefined,
): DiagnosedSlip | undefined {
  const { kind, step, sentence } = (origin && classify(view, work, origin, needed)) ?? {};
  if (!kind || !step || !sentence) return undefined;
  return { kind, sentence, ...locateSlip(work, step), check: needed?.necessary.check.id };
}
