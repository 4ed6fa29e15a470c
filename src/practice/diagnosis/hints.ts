// The three hints for the present state: where to look, what differs, and the repair.
import { printable } from '#lib/formats/printable.ts';
import type { Translations } from '../i18n/index.ts';
import type { CheckResult } from '../labs/index.ts';
import { formatSentence, formatWhere } from '../why/format.ts';
import type { Chain, Step } from '../why/types.ts';
import { asCode, formatPhrase, formatPhrases, phrase } from './phrases.ts';
import type { Diagnosis, Evidence, RepairStep } from './types.ts';

const hintTopics = ['where', 'what', 'repair'] as const;

export interface Hint {
  /** Markdown. */
  text: string;
  /** Undefined for a lab's own hints. */
  topic?: (typeof hintTopics)[number];
  /** Follows the text. */
  repair?: readonly RepairStep[];
  /** Set if the hint asks the user to find this. */
  evidence?: Evidence;
}

/** The count of hints restarts with each new key. */
export interface HintSeries {
  key: string;
  hints: readonly Hint[];
  /** Set if the hints are about the user's own mistake, and so say nothing about a hidden fault. */
  isOwn?: boolean;
}

/** Hints are Markdown, and names and messages from the cluster must stay text. */
export const escapeText = (text: string): string =>
  printable(text).replace(/(`[^`\n]*`)|[\\*_[\]<>&~`]/g, (found, code) => code ?? `\\${found}`);

/** The fence is longer than any in the text. */
function fence(text: string, language = ''): string {
  const marks = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${marks}${language}\n${printable(text)}\n${marks}`;
}

const joinParagraphs = (parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join('\n\n');

export const formatRepairMarkdown = (repair: readonly RepairStep[], words: Translations): string =>
  joinParagraphs(
    repair.flatMap(({ text, command, edit }) => [
      text && escapeText(formatPhrase(text, words)),
      command && fence(command),
      edit && fence(edit.join('\n'), 'diff'),
    ]),
  );

/** Returns the whole hint as Markdown. */
export const formatHint = ({ text, repair = [] }: Hint, words: Translations): string =>
  joinParagraphs([text, formatRepairMarkdown(repair, words)]);

const withTopics = (key: string, hints: readonly Hint[]): HintSeries => ({
  key,
  hints: hintTopics.map((topic, i) => ({ text: '', ...hints[i], topic })),
});

export function listDiagnosisHints(diagnosis: Diagnosis, words: Translations): HintSeries {
  const { key, where, what, concept, repair, evidence } = diagnosis;
  const asks = evidence !== undefined;
  const next = what.filter((each) => each.role === 'heading');
  const differs = what.filter((each) => each.role !== 'heading');
  const look = [...next, phrase('hint.look', { place: where }), ...(asks ? [phrase('hint.find')] : [])];
  const series = withTopics(key, [
    { text: escapeText(formatPhrases(look, words)), ...(asks && { evidence }) },
    { text: joinParagraphs([escapeText(formatPhrases(differs, words)), concept && escapeText(concept)]) },
    { text: repair.length > 0 ? '' : words.format('diagnosis.hint.noRepair'), repair },
  ]);
  return { ...series, isOwn: true };
}

/**
 * Leaves out what a check or `why` has shown. The repair of unfinished work is a part of the solution, so a hint that
 * only names its `programs` comes first.
 */
export function omitKnownHints(series: HintSeries, programs: readonly string[], words: Translations): HintSeries {
  const repair = series.hints.filter(({ topic }) => topic === 'repair');
  const text = words.format('diagnosis.hint.programs', { programs: programs.map((name) => asCode(name)).join(', ') });
  return {
    ...series,
    key: `${series.key} known`,
    hints: programs.length > 0 ? [{ text, topic: 'where' }, ...repair] : repair,
  };
}

/** A saved chain has no evidence. */
type HintLink = Omit<Step, 'evidence'> & Partial<Pick<Step, 'evidence'>>;

/** A shorter pattern, such as that of a number, matches too many lines. */
const minPatternLength = 6;

/** `base` is the host on which the user works. The last link often names the cause, so only its command is given. */
export function listChainHints(
  { steps, cause }: { steps: readonly HintLink[]; cause: Chain['cause'] | null },
  base: string,
  words: Translations,
): HintSeries {
  const links = steps.filter(({ text }) => text !== cause?.text);
  // A sentence can end with a quoted message, and another one follows it here.
  const say = ({ text }: Pick<Step, 'text'>): string =>
    escapeText(formatSentence(text, words).replace(/(?<![.?!]["']?)$/, '.'));
  const formatLink = ({ host, command }: HintLink, text: string): string =>
    joinParagraphs([
      words.format(host === base ? 'why.hints.link' : 'why.hints.linkOnHost', { text, host }).trim(),
      fence(command),
    ]);
  const first = links[0];
  const last = steps.at(-1);
  const pattern = last?.evidence?.source ?? '';
  const place = escapeText(formatWhere(cause?.where ?? [], words));
  const answer = cause ? words.format('why.hints.cause', { text: say(cause), where: place }) : undefined;
  const look = words.format('diagnosis.hint.look', { place });
  return withTopics(JSON.stringify(cause?.where.map((place) => ('text' in place ? place.text.key : place))), [
    {
      text: `${first ? say(first) : words.format('diagnosis.hint.failing')} ${words.format('diagnosis.hint.findCause')}`,
      ...(pattern.length >= minPatternLength && { evidence: { name: '', patterns: [pattern] } }),
    },
    { text: joinParagraphs(steps.map((step) => formatLink(step, step === last ? '' : say(step)))) || look },
    {
      text: joinParagraphs([
        last && links.includes(last) && last !== first && !answer?.includes(say(last)) && say(last),
        answer,
      ]),
    },
  ]);
}

/** What `why` has shown, as Markdown for the review: the diagnosis, and the cause or else the last link. */
export function summarizeWhy(
  { steps, cause, shownLinks, diagnosis }: Chain & { shownLinks?: number; diagnosis?: Diagnosis | undefined },
  words: Translations,
): string {
  const end = (shownLinks === undefined && cause) || steps.slice(0, shownLinks).at(-1);
  const texts = [diagnosis && formatPhrases(diagnosis.what, words), end && formatSentence(end.text, words)];
  return escapeText(joinParagraphs(diagnosis && !cause ? texts.slice(0, 1) : texts));
}

/** Without a diagnosis or a chain. `advice` is the lab's own last hint. */
export function listRequirementHints(
  { id, title, findings: [finding] }: CheckResult,
  advice: string | undefined,
  words: Translations,
): HintSeries {
  const { expected = '', found = '' } = finding ?? {};
  const params = { title: escapeText(title), expected: escapeText(expected), found: escapeText(found) };
  return withTopics(`check ${id}`, [
    { text: formatPhrase(phrase('hint.look', { place: phrase('subject.requirement', params) }), words) },
    { text: words.format('why.hints.requirement', params) },
    { text: advice ?? words.format('diagnosis.hint.noRepair') },
  ]);
}

/** Where the task hides a fault, the first two hints are `leads`, and only the last one names the place. */
export function listHiddenHints(diagnosis: Diagnosis, leads: readonly Hint[], words: Translations): HintSeries {
  const text = escapeText(formatPhrases(diagnosis.what, words));
  return withTopics(diagnosis.key, [...leads.slice(0, 2), { text, repair: diagnosis.repair }]);
}
