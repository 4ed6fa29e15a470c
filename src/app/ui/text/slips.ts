// Renders the user's slips for Home, the results and `cka-lab progress`.
import { printable } from '#lib/formats/printable.ts';
import { isObject, mapValues } from '#lib/json.ts';
import type { Translations } from '#practice/i18n/index.ts';
import { markDifferences } from '#practice/labs/index.ts';
import { type SavedSlip, type SlipKind, slipDescriptions } from '#practice/labs/slips.ts';
import type { CountedSlip, RecurringSlip, SlipChanges } from '#practice/progress/study/index.ts';
import { renderText } from './diagnosis.ts';
import { renderMark } from './glyphs.ts';
import { hangIndent, renderSection, type TextStyle } from './textStyle.ts';
import { translateContent } from './titles.ts';
import { truncateToWidth } from './width.ts';

export const formatSlipText = (
  translations: Translations,
  kind: SlipKind,
  part: 'title' | 'mistake' | 'habit',
): string => translateContent(translations, `content.slips.${kind}.${part}`, slipDescriptions[kind][part]);

/** Returns undefined if this release lacks one of the messages. An imported file can have any value here. */
function formatSentence(sentence: unknown, translations: Translations): string | undefined {
  if (!isObject(sentence) || !/^(diagnosis|slips)\./.test(String(sentence.key)) || !translations.has(sentence.key))
    return undefined;
  const params = mapValues(isObject(sentence.params) ? sentence.params : {}, (value: unknown) =>
    typeof value === 'object' ? formatSentence(value, translations) : String(value),
  );
  if (Object.values(params).includes(undefined)) return undefined;
  return translations.format(
    sentence.key,
    mapValues(params, (value) => value ?? ''),
  );
}

const toSentence = (text: string): string =>
  printable(text)
    .replace(/^(t(?=he )|y(?=our ))/, (letter) => letter.toUpperCase())
    .replace(/(?<![.?!])$/, '.');

/** One sentence, which may contain inline code. */
export const describeSlip = (
  { kind, sentence }: Pick<SavedSlip, 'kind' | 'sentence'>,
  translations: Translations,
): string => toSentence(formatSentence(sentence, translations) ?? formatSlipText(translations, kind, 'mistake'));

/** Such as "Wrong namespace, for the fourth time". */
function formatRecurrence({ kind, count }: Pick<CountedSlip, 'kind' | 'count'>, translations: Translations): string {
  const slip = formatSlipText(translations, kind, 'title');
  if (count < 2) return slip;
  const ordinal = translations.format('slips.ordinals').split(' ')[count - 2];
  return ordinal
    ? translations.format('slips.recurring', { slip, ordinal })
    : translations.format('slips.frequent', { slip, count });
}

/** The latest command, on one line. It was wrong, so it never has the color of commands to type. */
export const formatSlipCommand = ({ examples }: Pick<RecurringSlip, 'examples'>): string =>
  printable(examples.find(({ command }) => command)?.command ?? '').replace(/[\t\n]/g, ' ');

/** What was found and expected, or else the parts in which the command differs from its correction. */
function findContrast({ sentence, command, correction }: Omit<SavedSlip, 'kind'>): string[] {
  const { found, expected } = sentence?.params ?? {};
  if (typeof found === 'string' && typeof expected === 'string') return [found, expected];
  if (!command || !correction) return [];
  return [...markDifferences([command], [correction]), ...markDifferences([correction], [command])].map(
    ({ text, marks }) => marks.map(([start, end]) => text.slice(start, end)).join(' '),
  );
}

/** The latest mistake itself, on one line. */
export function summarizeSlip({ kind, examples }: RecurringSlip, translations: Translations): string {
  const example = examples.find(({ sentence, correction }) => correction ?? formatSentence(sentence, translations));
  if (!example) return formatSlipCommand({ examples });
  const [found, expected] = findContrast(example);
  const { number, item } = example.sentence?.params ?? {};
  const contrast = expected && (found ? `${found} → ${expected}` : `+ ${expected}`);
  const text = kind === 'omitted' && typeof item === 'string' ? `"${number}. ${item}"` : contrast;
  return printable(text || describeSlip({ ...example, kind }, translations))
    .replaceAll('`', '')
    .replace(/\s+/g, ' ');
}

const formatCleared = (kinds: readonly SlipKind[], translations: Translations): string =>
  translations.format('slips.cleared', {
    slips: kinds.map((kind) => formatSlipText(translations, kind, 'title')).join(', '),
  });

/** What a result says about slips. An unsolved one has its diagnosis, so it only says which recur, or what was left out. */
export function listSlipNotes(
  { made, cleared }: SlipChanges,
  isSolved: boolean,
  translations: Translations,
): { mark: 'passed' | 'partial'; text: string }[] {
  const texts = (isSolved ? [] : made)
    .filter(({ kind, count }) => count > 1 || kind === 'omitted')
    .map((slip) => toSentence(formatRecurrence(slip, translations)));
  return [
    ...texts.map((text) => ({ mark: 'partial', text }) as const),
    ...(cleared.length > 0 ? [{ mark: 'passed', text: formatCleared(cleared, translations) } as const] : []),
  ];
}

export const renderSlipNotes = (slips: SlipChanges, isSolved: boolean, style: TextStyle): string[] =>
  listSlipNotes(slips, isSolved, style.translations).flatMap(({ mark, text }) =>
    hangIndent(`${renderMark(mark, style.theme)} `, renderText(text, { ...style, width: style.width - 2 })),
  );

export const renderClearedSlips = (cleared: readonly SlipKind[] | undefined, style: TextStyle): string[] =>
  renderSlipNotes({ made: [], cleared: cleared ?? [] }, false, style);

/** Each kind with its latest command and its habit. Empty if there are none. */
export function renderSlipSection(slips: readonly RecurringSlip[], style: TextStyle): string[] {
  const { theme, translations, width } = style;
  const lines = slips.flatMap((slip) => {
    const { kind, count, answers } = slip;
    const command = formatSlipCommand(slip) || summarizeSlip(slip, translations);
    const habit = renderText(formatSlipText(translations, kind, 'habit'), { ...style, width: width - 4 });
    return [
      `  ${formatSlipText(translations, kind, 'title')}: ${translations.format('slips.share', { count, answers })}`,
      ...(command ? [`    ${renderMark('failed', theme)} ${truncateToWidth(command, width - 6)}`] : []),
      ...habit.map((line) => `    ${line}`),
    ];
  });
  return renderSection(translations.format('slips.title'), lines, style);
}
