// Presents a chain of `why` as the parts of hints, and as a line of the review.

import { workHostOf } from '#cluster/state.ts';
import { deepEqual } from '#lib/json.ts';
import { formatPhrases } from '../../diagnosis/phrases.ts';
import type { Diagnosis } from '../../diagnosis/types.ts';
import type { Translations } from '../../i18n/index.ts';
import { formatCause, formatFullSentence, formatSentence, formatWhere } from '../../why/format.ts';
import type { Chain } from '../../why/types.ts';
import { type HintLink, searchChain } from './searches.ts';
import { escapeText, fence, joinParagraphs } from './text.ts';
import type { Hint, HintContext } from './types.ts';

export interface ChainHints {
  key: string;
  /** The first link, and the command that prints the error. Undefined if the chain has no links. */
  way: Hint | undefined;
  /** The other links, and the cause. */
  cause: Hint;
  /** Single parts of both, as Markdown. `error` is empty if no link prints an error. */
  brief: { symptom: string; error: string; cause: string; place: string };
  /** The command that `error` shows, if it runs on the base host. */
  errorCommand: string | undefined;
}

/** A shorter pattern, such as that of a number, matches too many lines. */
const minPatternLength = 6;

/** `base` is the host on which the user works. The last links often show the faulty setting, so the way stops at the error. */
export function describeChain(
  { steps: all, cause }: { steps: readonly HintLink[]; cause: Chain['cause'] | null },
  base: string,
  words: Translations,
): ChainHints {
  const key = JSON.stringify(cause?.where.map((place) => ('text' in place ? place.text.key : place)));
  const steps = all.filter(({ isHealthy }) => !isHealthy);
  const [first, ...later] = steps.filter(({ text }) => !deepEqual(text, cause?.text));
  const last = steps.at(-1);

  const say = ({ text }: HintLink): string => escapeText(formatFullSentence(text, words));
  const show = (link: HintLink, message: 'link' | 'command'): string => {
    const { host, command } = link;
    const lead = words.format(`why.hints.${message}${host === base ? '' : 'OnHost'}`, { text: say(link), host });
    return joinParagraphs([lead, fence(command)]);
  };

  const error = steps.findLast(({ printsError }) => printsError);
  const goal = error ?? first ?? last;
  const hasOwnCommand = goal && (goal.host !== first?.host || goal.command !== first.command);
  const trail = joinParagraphs([first && show(first, 'link'), hasOwnCommand && show(goal, 'command')]);
  const pattern = last?.evidence?.source ?? '';
  const evidence = pattern.length >= minPatternLength && { evidence: { name: '', patterns: [pattern] } };

  const answer = cause ? escapeText(formatCause(cause, words)) : '';
  const links = later.map(say).filter((link) => !answer.includes(link));
  return {
    key,
    way: trail ? { topic: 'where', text: trail, ids: [`${key} way`], ...evidence } : undefined,
    cause: { topic: 'cause', text: joinParagraphs([links.join(' '), answer]), ids: [`${key} cause`] },
    errorCommand: error?.host === base ? error.command : undefined,
    brief: {
      symptom: first ? say(first) : '',
      error: error ? show(error, 'command') : '',
      cause: cause ? escapeText(formatFullSentence(cause.text, words)) : '',
      place: cause ? escapeText(words.format('why.hints.place', { where: formatWhere(cause.where, words) })) : '',
    },
  };
}

/** Slow. Returns undefined unless the chain reaches a cause. */
export function findChainHints(context: HintContext): ChainHints | undefined {
  const chain = searchChain(context);
  return chain && describeChain(chain, context.withState(workHostOf).name, context.words);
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
