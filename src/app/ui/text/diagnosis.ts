// Renders a diagnosis: what differs, for a check or `why`, and with its repair, for the last hint and for reports.

import { formatDiagnosis, formatPhrase, formatPhrases } from '#practice/diagnosis/phrases.ts';
import type { CheckDiagnosis, Diagnosis, RepairStep } from '#practice/diagnosis/types.ts';
import type { Translations } from '#practice/i18n/index.ts';
import { printable } from '#practice/session/index.ts';
import { renderCommand } from './commands.ts';
import { renderEditDiff } from './editDiff.ts';
import { splitInlineCode } from './inlineCode.ts';
import type { TextStyle } from './textStyle.ts';
import { wrapSpans } from './wrap.ts';

export const describeDiagnosis = ({ what }: Diagnosis, translations: Translations): string =>
  formatPhrases(what, translations);

/** Until the user submits the work, a state that fails may be a step of a valid method. */
export function labelDiagnosis(
  { kind, isHidden }: Diagnosis,
  translations: Translations,
  isSubmitted: boolean,
): string {
  if (kind === 'mistake' && !isSubmitted) return translations.format('diagnosis.label.reason');
  return translations.format(`diagnosis.label.${isHidden && kind === 'unfinished' ? 'hidden' : kind}`);
}

export const renderText = (text: string, { width, theme }: TextStyle, label = ''): string[] =>
  wrapSpans([...(label ? [{ text: `${label} `, style: theme.strong }] : []), ...splitInlineCode(text, theme)], width);

export const renderDiagnosis = (diagnosis: Diagnosis | undefined, style: TextStyle, isSubmitted = false): string[] =>
  diagnosis
    ? formatDiagnosis(diagnosis, style.translations).flatMap((text, i) =>
        renderText(text, style, i === 0 ? labelDiagnosis(diagnosis, style.translations, isSubmitted) : ''),
      )
    : [];

/** What a check adds to the first mistake. */
export function listCheckNotes(
  { diagnosis, hasStoppedEarly, next }: CheckDiagnosis,
  translations: Translations,
): string[] {
  const { others = 0, unexplained = 0 } = diagnosis ?? {};
  if (others > 0) return [translations.format('diagnosis.check.others', { count: others })];
  if (unexplained > 0) return [translations.format('diagnosis.check.unexplained', { count: unexplained })];
  if (diagnosis && hasStoppedEarly) return [translations.format('diagnosis.check.stoppedAfterOne')];
  return next ? [formatPhrase(next, translations)] : [];
}

export const renderCheckDiagnosis = (found: CheckDiagnosis, style: TextStyle, isSubmitted: boolean): string[] => [
  ...renderDiagnosis(found.diagnosis, style, isSubmitted),
  ...listCheckNotes(found, style.translations).flatMap((note) => renderText(note, style)),
];

export const renderRepairStep = ({ text, command, edit = [] }: RepairStep, style: TextStyle): string[] => [
  ...(text ? renderText(formatPhrase(text, style.translations), style) : []),
  ...(command === undefined ? [] : renderCommand(printable(command), style)),
  ...renderEditDiff(edit, style),
];

export const showsRepair = (diagnosis: Diagnosis | undefined): boolean =>
  diagnosis !== undefined && diagnosis.kind !== 'unfinished' && diagnosis.repair.length > 0;

/** The repair of unfinished work is a part of the solution, which a report shows only on request. */
export function renderRepair(diagnosis: Diagnosis | undefined, style: TextStyle): string[] {
  if (!showsRepair(diagnosis)) return [];
  const lines = diagnosis?.repair.flatMap((step) => renderRepairStep(step, { ...style, width: style.width - 2 })) ?? [];
  const label = style.theme.strong(style.translations.format('diagnosis.label.repair'));
  return lines.length > 0 ? [label, ...lines.map((line) => `  ${line}`)] : [];
}

/** The fields `diagnosis` and `likelyMistake` of `--json` (docs/scripting.md). */
export function diagnosisFields(
  diagnosis: Diagnosis | undefined,
  translations: Translations,
): { diagnosis: object | null; likelyMistake?: string } {
  if (!diagnosis) return { diagnosis: null };
  const { kind, checks, where, command = null, others, concept = null, repair } = diagnosis;
  const text = describeDiagnosis(diagnosis, translations);
  const steps = repair.map((step) => ({
    text: step.text ? formatPhrase(step.text, translations) : null,
    command: step.command ?? null,
    edit: step.edit ?? null,
  }));
  return {
    ...(kind !== 'unfinished' && { likelyMistake: concept ?? text }),
    diagnosis: {
      kind,
      checks,
      where: formatPhrase(where, translations),
      text,
      command,
      others,
      concept,
      ...(steps.length > 0 && { repair: steps }),
    },
  };
}
