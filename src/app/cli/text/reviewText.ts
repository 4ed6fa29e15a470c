// The output of `cka-lab review`, and the JSON of an exam report. The JSON fields are a public interface (docs/scripting.md).
import { type ExamReport, printable } from '#practice/session/index.ts';
import type { AttemptListing, AttemptReview } from '#practice/session/review/index.ts';
import { formatSentence, formatWhere } from '#practice/why/format.ts';
import { loadTranslations } from '../../content/translations.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { formatLocalTime } from '../../system/localTime.ts';
import { diagnosisFields } from '../../ui/text/diagnosis.ts';
import {
  formatReviewTitle,
  nameRecordedExam,
  renderCommandRows,
  renderHeadline,
  renderSummary,
} from '../../ui/text/review.ts';
import { renderSideEffects, sideEffectFields } from '../../ui/text/sideEffects.ts';
import { toJson } from './json.ts';
import { inEnglish, type OutputStyle } from './outputStyle.ts';
import { formatTable } from './table.ts';

export function formatReview(review: AttemptReview, output: OutputStyle): string {
  const style = inEnglish(output);
  const { theme } = style;
  const { id, commands } = review;
  const lines = [
    theme.title(`${formatReviewTitle(review, style.translations)} (attempt ${id})`),
    ...renderHeadline(review, style),
    ...renderSideEffects(review.sideEffects, style),
    '',
    ...(commands.length > 0 ? renderCommandRows(review, style) : ['No commands were recorded.']),
    ...renderSummary(review, style),
  ];
  const notes = [
    ...(review.solution === null ? [] : [`Run \`cka-lab review ${id} --solution\` to see the solution.`]),
    ...(review.canRetry ? [`Run \`cka-lab review ${id} --retry N\` to practice from the state before command N.`] : []),
  ];
  const ending = notes.length > 0 ? formatUserMessage(`\n${notes.join('\n')}\n`) : '';
  return `${lines.map((line) => line.trimEnd()).join('\n')}\n${ending}`;
}

/** JSON leaves some characters unescaped that a terminal acts on. */
const toPrintableJson = (value: unknown): string =>
  toJson(value).replace(
    /[\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

function chainJson(chain: AttemptReview['faults'][number]['chain']): object | null {
  if (!chain) return null;
  const english = loadTranslations('en');
  const { symptom, steps, cause } = chain;
  return {
    symptom,
    steps: steps.map((step) => ({ ...step, text: formatSentence(step.text, english) })),
    cause: cause && { text: formatSentence(cause.text, english), where: formatWhere(cause.where, english) },
  };
}

export const reportJson = (report: ExamReport): string =>
  toPrintableJson({
    ...report,
    tasks: report.tasks.map(({ text: _, ...task }) => ({
      ...task,
      ...diagnosisFields(task.diagnosis, loadTranslations('en')),
      chain: chainJson(task.chain),
    })),
  });

export const reviewJson = ({
  id,
  lab,
  title,
  startedAt,
  exam,
  retryOf,
  diagnosis,
  items: _,
  isSubmitted: _isSubmitted,
  ...rest
}: AttemptReview): string =>
  toPrintableJson({
    id,
    lab,
    title,
    startedAt,
    exam: exam ?? null,
    retryOf: retryOf ?? null,
    ...rest,
    ...sideEffectFields(rest.sideEffects, loadTranslations('en')),
    chain: chainJson(rest.chain),
    faults: rest.faults.map((fault) => ({ ...fault, chain: chainJson(fault.chain) })),
    diagnosis: diagnosisFields(diagnosis, loadTranslations('en')).diagnosis,
  });

export const attemptListJson = (attempts: readonly AttemptListing[]): string =>
  toPrintableJson(
    attempts.map(({ id, header }) => ({
      id,
      lab: header?.lab ?? null,
      title: header?.title ?? null,
      startedAt: header?.startedAt ?? null,
      exam: header?.exam ?? null,
      retryOf: header?.retryOf ?? null,
    })),
  );

function toRow({ id, header }: AttemptListing): string[] {
  if (!header) return [String(id), '', '', 'unreadable'];
  const { startedAt, lab, exam, retryOf } = header;
  const retry = retryOf ? `retry of attempt ${retryOf.attempt}` : '';
  return [
    String(id),
    formatLocalTime(startedAt),
    lab,
    exam ? `${nameRecordedExam(exam)}, task ${exam.task}` : retry,
  ].map(printable);
}

export function formatAttemptList(attempts: readonly AttemptListing[]): string {
  if (attempts.length === 0) return 'No attempts have been recorded yet.\n';
  return formatTable([['ATTEMPT', 'STARTED', 'LAB', 'NOTE'], ...attempts.map(toRow)]);
}
