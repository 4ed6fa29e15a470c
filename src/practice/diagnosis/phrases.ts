// Builds and translates the phrases of a diagnosis.

import { revealInvisible } from '#lib/formats/printable.ts';
import { mapValues } from '#lib/json.ts';
import type { Translations } from '../i18n/index.ts';
import { shortenAroundDifference, shortenText } from '../labs/checks/differences.ts';
import type { SlipSentence } from '../labs/slips.ts';
import { formatCause } from '../why/format.ts';
import type { Diagnosis, Phrase, RepairStep } from './types.ts';

export const phrase = (key: string, params: Phrase['params'] = {}, role?: Phrase['role']): Phrase => ({
  key,
  params,
  ...(role && { role }),
});

/** Marks the user's text as inline code on one line. A no-break space stays visible. */
export const asCode = (text: string, maxLength = 70): string =>
  `\`${
    shortenText(
      revealInvisible(text.replace(/[ \t\r\n]+/g, ' '))
        .trim()
        .replaceAll('`', "'"),
      maxLength,
    ) || '""'
  }\``;

/** Quotes the part of a long text in which it differs from the most similar of the right ones. */
export function quoteDifference(text: string, others: readonly string[], maxLength = 100): string {
  const countSame = (other: string): number => [...other, ''].findIndex((char, i) => char !== text[i]);
  const [closest = ''] = others.toSorted((a, b) => countSame(b) - countSame(a));
  return asCode(shortenAroundDifference(text, closest, maxLength), maxLength);
}

export function formatPhrase({ key, params, cause }: Phrase, words: Translations): string {
  const values = mapValues(params, (value) => (typeof value === 'object' ? formatPhrase(value, words) : value));
  return cause
    ? words.format('diagnosis.check.cause', { ...values, cause: formatCause(cause, words) })
    : words.format(`diagnosis.${key}`, values);
}

export const toSlipSentence = ({ key, params }: Phrase): SlipSentence => ({
  key: `diagnosis.${key}`,
  params: mapValues(params, (value) => (typeof value === 'object' ? toSlipSentence(value) : value)),
});

/** A quoted error has no final period, which it needs only if another sentence follows. */
export const formatPhrases = (phrases: readonly Phrase[], words: Translations): string =>
  phrases
    .map((each) => formatPhrase(each, words).replace(/^(t(?=he )|y(?=our ))/, (letter) => letter.toUpperCase()))
    .map((text, i) => (i < phrases.length - 1 && !/[.?!]$/.test(text) ? `${text}.` : text))
    .join(' ');

/** Returns the paragraphs: the mistake, and the author's sentence for it. */
export const formatDiagnosis = ({ what, concept = '' }: Diagnosis, words: Translations): string[] =>
  [formatPhrases(what, words), concept].filter(Boolean);

/** What may be shown while the user still works on the task: nothing of a hidden fault, and no repair. */
export const withoutAnswer = (diagnosis: Diagnosis | undefined): Diagnosis | undefined =>
  diagnosis && !diagnosis.isHidden ? { ...diagnosis, repair: [] } : undefined;

/** The commands that go back act on the latest attempt. A report is about any attempt, so it names that, or its task. */
export function addressRetry(diagnosis: Diagnosis | undefined, attempt: number, lab: string): Diagnosis | undefined {
  const address = (step: RepairStep): RepairStep => {
    if (step.retry === undefined) return step;
    return {
      ...step,
      command: step.retry > 0 ? `cka-lab review ${attempt} --retry ${step.retry}` : `cka-lab start ${lab}`,
    };
  };
  return diagnosis && { ...diagnosis, repair: diagnosis.repair.map(address) };
}

/** The user has already seen a failed command and its error, so naming them reveals no hidden fault. */
export function reduceToFailure({ kind, key, checks, what, command }: Diagnosis): Diagnosis | undefined {
  const failure = what.find(({ role }) => role === 'failure');
  const where = failure?.params.step;
  if (!failure || typeof where !== 'object') return undefined;

  return {
    kind: 'probable',
    key: `${key} failure`,
    checks,
    isHidden: false,
    where,
    what: [failure],
    // The first of several observations may be about another command.
    command: kind === 'probable' ? undefined : command,
    subjects: [],
    others: 0,
    concept: undefined,
    repair: [],
    evidence: undefined,
  };
}
