// Builds and translates the phrases of a diagnosis.
import { revealInvisible } from '#lib/formats/printable.ts';
import { mapValues } from '#lib/json.ts';
import type { Translations } from '../i18n/index.ts';
import { shortenText } from '../labs/checks/differences.ts';
import type { SlipSentence } from '../labs/slips.ts';
import type { Diagnosis, Phrase } from './types.ts';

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

export const formatPhrase = ({ key, params }: Phrase, words: Translations): string =>
  words.format(
    `diagnosis.${key}`,
    mapValues(params, (value) => (typeof value === 'object' ? formatPhrase(value, words) : value)),
  );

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

/** What may be shown while the user still works on the task: nothing of a hidden fault, and no repair. */
export const withoutAnswer = (diagnosis: Diagnosis | undefined): Diagnosis | undefined =>
  diagnosis && !diagnosis.isHidden ? { ...diagnosis, repair: [] } : undefined;
