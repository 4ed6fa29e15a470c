// Writes the parts of a hint as Markdown.
import { printable } from '#lib/formats/printable.ts';
import { asCode, formatDiagnosis, formatPhrase, formatPhrases, phrase } from '../../diagnosis/phrases.ts';
import type { Diagnosis, RepairStep } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import type { DocsPassage } from '../../labs/pages/passages.ts';
import type { Hint, SolutionOffer } from './types.ts';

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

export const formatRepairMarkdown = (repair: readonly RepairStep[], words: Translations): string =>
  joinParagraphs(
    repair.flatMap(({ text, command, edit }) => [
      text && escapeText(formatPhrase(text, words)),
      command && fence(command),
      edit && fence(edit.join('\n'), 'diff'),
    ]),
  );

/** Such as "StorageClasses > Common mistakes". The pages are in English. */
const namePassage = ({ page, section }: DocsPassage): string =>
  [page.title, section.heading].filter(Boolean).join(' > ');

export const namePassageWithTerm = (passage: DocsPassage): string =>
  [namePassage(passage), passage.term].filter(Boolean).join(': ');

/** Returns a sentence, which may have inline code. */
export function describePassage(passage: DocsPassage, words: Translations): string {
  const { term } = passage;
  return words.format(`diagnosis.hint.${term ? 'passageOn' : 'passage'}`, {
    passage: namePassage(passage),
    term: asCode(term ?? ''),
  });
}

export const listPassagesOf = ({ passage, furtherPassages = [] }: Hint): DocsPassage[] =>
  passage ? [passage, ...furtherPassages] : [];

export function describeTutorial({ id, title }: NonNullable<Hint['tutorial']>, words: Translations): string {
  const key = `tutorialText.${id}.title`;
  return words.format('diagnosis.hint.tutorial', { title: words.has(key) ? words.format(key) : title });
}

/** Returns plain text, which may have inline code. */
export const describeActions = ({ actions = [] }: SolutionOffer, words: Translations): string =>
  actions.length > 0 ? words.format('diagnosis.hint.actions', { actions: actions.join('. ') }) : '';

export const describeSolution = ({ step }: SolutionOffer, words: Translations): string =>
  step ? words.format('diagnosis.hint.solutionStep', { title: step.title }) : words.format('diagnosis.hint.solution');

/** Returns the whole hint as Markdown. */
export function formatHint(hint: Hint, words: Translations): string {
  const { text, tutorial, repair = [], solution } = hint;
  return joinParagraphs([
    text,
    solution && escapeText(describeActions(solution, words)),
    ...listPassagesOf(hint).map((passage) => describePassage(passage, words)),
    tutorial && describeTutorial(tutorial, words),
    formatRepairMarkdown(repair, words),
    solution && escapeText(describeSolution(solution, words)),
  ]);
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

/** For the command line. */
export const formatPassageCommand = ({ page, section }: DocsPassage): string =>
  `cka-lab docs ${page.id} --section ${section.id}`;
