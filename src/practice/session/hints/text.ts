// The three hints for the present state: where to look, what differs, and the repair.
import { printable } from '#lib/formats/printable.ts';
import { asCode, formatDiagnosis, formatPhrase, formatPhrases, phrase } from '../../diagnosis/phrases.ts';
import type { Diagnosis, Evidence, RepairStep } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import type { DocsPassage } from '../../labs/pages/passages.ts';
import type { PassageId } from '../../labs/pages/references.ts';

const hintTopics = ['where', 'what', 'repair'] as const;

export interface Hint {
  /** Markdown. */
  text: string;
  /** Undefined for a lab's own hints. */
  topic?: (typeof hintTopics)[number] | 'rule';
  /** Set for a lab's own hints: the IDs of the checks that it helps with. Empty if it is about the whole task. */
  checks?: readonly string[];
  /** Follows the text. */
  repair?: readonly RepairStep[];
  /** Set if the hint asks the user to find this. */
  evidence?: Evidence;
  /** Where Docs explains the rule. It follows the text. */
  passage?: DocsPassage | undefined;
}

/** The count of hints restarts with each new key. */
export interface HintSeries {
  key: string;
  hints: readonly Hint[];
  /** Set if the hints are about the user's own mistake, and so say nothing about a hidden fault. */
  isOwn?: boolean;
  /** Set if the hints correct a slip, which needs no passage. */
  isSlip?: boolean;
  /** Set if the last hint names the cause of a hidden fault: the passage of an incident's fault, or else `ofItem`. */
  cause?: PassageId | 'ofItem' | undefined;
}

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

/** Returns the whole hint as Markdown. */
export const formatHint = ({ text, passage, repair = [] }: Hint, words: Translations): string =>
  joinParagraphs([text, passage && describePassage(passage, words), formatRepairMarkdown(repair, words)]);

export const withTopics = (key: string, hints: readonly Hint[]): HintSeries => ({
  key,
  hints: hintTopics.map((topic, i) => ({ text: '', ...hints[i], topic })),
});

export function listDiagnosisHints(diagnosis: Diagnosis, words: Translations): HintSeries {
  const { key, where, what, repair, evidence } = diagnosis;
  const asks = evidence !== undefined;
  const next = what.filter((each) => each.role === 'heading');
  const differs = what.filter((each) => each.role !== 'heading');
  const look = [...next, phrase('hint.look', { place: where }), ...(asks ? [phrase('hint.find')] : [])];
  const series = withTopics(key, [
    { text: escapeText(formatPhrases(look, words)), ...(asks && { evidence }) },
    { text: joinParagraphs(formatDiagnosis({ ...diagnosis, what: differs }, words).map(escapeText)) },
    { text: repair.length > 0 ? '' : words.format('diagnosis.hint.noRepair'), repair },
  ]);
  return { ...series, isOwn: true };
}

/** The hints of a result, which opens at what differs. For a gap in knowledge, that hint also has the rule. */
export function listResultHints(diagnosis: Diagnosis, words: Translations): HintSeries {
  const { gap } = diagnosis;
  const series = listDiagnosisHints(diagnosis, words);
  const addRule = (hint: Hint): Hint =>
    gap && hint.topic === 'what'
      ? { ...hint, text: joinParagraphs([hint.text, ...gap.rule]), passage: gap.passage }
      : hint;

  return { ...series, hints: series.hints.map(addRule) };
}

/** For the command line. */
export const formatPassageCommand = ({ page, section }: DocsPassage): string =>
  `cka-lab docs ${page.id} --section ${section.id}`;
