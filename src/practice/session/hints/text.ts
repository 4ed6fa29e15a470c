// Writes the parts of a hint as Markdown.
import { printable } from '#lib/formats/printable.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { formatDiagnosis, formatPhrase, formatPhrases, phrase } from '../../diagnosis/phrases.ts';
import type { Diagnosis, RepairStep } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import type { DocsPassage } from '../../labs/pages/passages.ts';
import type { Hint } from './types.ts';

/** Hints are Markdown, and names and messages from the cluster must stay text. */
export const escapeText = (text: string): string =>
  printable(text).replace(/(`[^`\n]*`)|[\\*_[\]<>&~`]/g, (found, code) => code ?? `\\${found}`);

/** The fence is longer than any in the text. */
export function fence(text: string, language = ''): string {
  const marks = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${marks}${language}\n${printable(text)}\n${marks}`;
}

export const joinParagraphs = (parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join('\n\n');

/** The same text can come with another mistake, and is then not shown again. */
export const identifyText = (text: string): string => `text ${fnv32(text)}`;

export const formatRepairMarkdown = (repair: readonly RepairStep[], words: Translations): string =>
  joinParagraphs(
    repair.flatMap(({ text, command, edit }) => [
      text && escapeText(formatPhrase(text, words)),
      command && fence(command),
      edit && fence(edit.join('\n'), 'diff'),
    ]),
  );

/** Such as "StorageClasses > Common mistakes: reclaimPolicy". The pages are in English. */
export const namePassageWithTerm = ({ page, section, term }: DocsPassage): string =>
  [[page.title, section.heading].filter(Boolean).join(' > '), term].filter(Boolean).join(': ');

export const listPassagesOf = ({ passage, furtherPassages = [] }: Hint): DocsPassage[] =>
  passage ? [passage, ...furtherPassages] : [];

/** For the command line. */
export const formatPassageCommand = ({ page, section }: DocsPassage): string =>
  `cka-lab docs ${page.id} --section ${section.id}`;

/** Something to open from a hint. */
export interface HintPointer {
  target: 'docs' | 'solution';
  /** Plain text. */
  label: string;
  /** Opens it on the command line. */
  command: string;
}

/** The parts that the app and the command line display, in this order. */
interface HintParts {
  /** Markdown. */
  text: string;
  /** A description of the solution, as plain text with inline code. It may be empty. */
  actions: string;
  repair: readonly RepairStep[];
  /** The passages, and then the solution. */
  pointers: HintPointer[];
}

export function assembleHint(hint: Hint, words: Translations): HintParts {
  const { text, repair = [], solution } = hint;
  const actions = solution?.actions
    ? words.format('diagnosis.hint.actions', { actions: solution.actions.join('. ') })
    : '';

  const pointers = listPassagesOf(hint).map(
    (passage): HintPointer => ({
      target: 'docs',
      label: words.format('diagnosis.hint.passage', { passage: namePassageWithTerm(passage) }),
      command: formatPassageCommand(passage),
    }),
  );
  if (solution)
    pointers.push({ target: 'solution', label: words.format('diagnosis.hint.solution'), command: 'cka-lab solution' });

  return { text, actions, repair, pointers };
}

/** Returns the hint as Markdown, without its pointers. */
export function formatHint(hint: Hint, words: Translations): string {
  const { text, actions, repair } = assembleHint(hint, words);
  return joinParagraphs([text, escapeText(actions), formatRepairMarkdown(repair, words)]);
}

/** The result has the topic of the first hint. It is about the whole task if any of them is. */
export function mergeHints(hints: readonly Hint[]): Hint {
  const lists = hints.flatMap(({ checks }) => (checks ? [checks] : []));
  return {
    ...hints[0],
    text: joinParagraphs(hints.map(({ text }) => text)),
    ids: hints.flatMap(({ ids = [] }) => ids),
    ...(lists.length > 0 && { checks: lists.some(({ length }) => length === 0) ? [] : lists.flat() }),
  };
}

/** Names the place of a mistake, and asks the user to find it there if the output would show it. */
export function describePlace({ key, where, what, evidence }: Diagnosis, words: Translations): Hint {
  const next = what.filter(({ role }) => role === 'heading');
  const look = [...next, phrase('hint.look', { place: where }), ...(evidence ? [phrase('hint.find')] : [])];
  const text = escapeText(formatPhrases(look, words));
  return { topic: 'where', text, ids: [`${key} place`], ...(evidence && { evidence }) };
}

export function describeDifference(diagnosis: Diagnosis, words: Translations): string {
  const what = diagnosis.what.filter(({ role }) => role !== 'heading');
  return joinParagraphs(formatDiagnosis({ ...diagnosis, what }, words).map(escapeText));
}
