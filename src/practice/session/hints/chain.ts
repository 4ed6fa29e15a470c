// Presents a chain of `why` as hints, and as a line of the review.

import { formatPhrases } from '../../diagnosis/phrases.ts';
import type { Diagnosis } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import { formatCause, formatFullSentence, formatSentence, formatWhere } from '../../why/format.ts';
import type { Chain, Step } from '../../why/types.ts';
import { escapeText, fence, type HintSeries, joinParagraphs, withTopics } from './text.ts';

/** A saved chain has no evidence. */
type HintLink = Omit<Step, 'evidence'> & Partial<Pick<Step, 'evidence'>>;

/** A shorter pattern, such as that of a number, matches too many lines. */
const minPatternLength = 6;

/** `base` is the host on which the user works. The last link often names the cause, so only its command is given. */
export function listChainHints(
  { steps: all, cause }: { steps: readonly HintLink[]; cause: Chain['cause'] | null },
  base: string,
  words: Translations,
  { skipsFirstHint = false } = {},
): HintSeries {
  const steps = all.filter(({ isHealthy }) => !isHealthy);
  const links = steps.filter(({ text }) => text !== cause?.text);
  const first = links[0];
  const last = steps.at(-1);
  const say = ({ text }: HintLink): string => escapeText(formatFullSentence(text, words));
  const formatLink = (link: HintLink): string => {
    const { host, command } = link;
    const isStated = link !== last && (link !== first || skipsFirstHint);
    const key = `why.hints.${isStated ? 'link' : 'command'}${host === base ? '' : 'OnHost'}`;
    return joinParagraphs([words.format(key, { text: say(link), host }), fence(command)]);
  };

  const pattern = last?.evidence?.source ?? '';
  const place = escapeText(formatWhere(cause?.where ?? [], words));
  const answer = cause ? escapeText(formatCause(cause, words)) : undefined;
  const look = words.format('diagnosis.hint.look', { place });
  return withTopics(JSON.stringify(cause?.where.map((place) => ('text' in place ? place.text.key : place))), [
    {
      text: `${first ? say(first) : words.format('diagnosis.hint.failing')} ${words.format('diagnosis.hint.findCause')}`,
      ...(pattern.length >= minPatternLength && { evidence: { name: '', patterns: [pattern] } }),
    },
    { text: joinParagraphs(steps.map(formatLink)) || look },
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
