// Renders gains, in the same form on Home, in a result and in `cka-lab plan`.
import type { Translations } from '#practice/i18n/index.ts';
import { type Gain, isFullGain } from '#practice/progress/study/index.ts';
import { formatWeekday } from './dates.ts';
import { renderArrow, renderGainMark } from './glyphs.ts';
import type { TextStyle } from './textStyle.ts';
import { formatLabTitle, translateContent } from './titles.ts';
import { alignRight, fitToWidth, truncateToWidth, widthOf } from './width.ts';

/** The same as in today's list, so that the titles line up. */
const minKindWidth = 8;

/** The lengths of a full gain's arrow, from the longest. */
const arrowLengths = [24, 20, 16, 12, 8];

const formatStart = ({ from }: Gain, translations: Translations): string =>
  typeof from === 'number' ? String(Math.floor(from)) : translations.format(`gains.from.${from}`);

function formatEnd({ kind, retestDay }: Gain, translations: Translations): string {
  if (kind === 'closedLoss' || kind === 'solvedAlone') return '100';
  if (retestDay === undefined) return translations.format(`gains.to.${kind}`);
  return translations.format('gains.to.retest', { weekday: formatWeekday(retestDay, translations) });
}

/** For example, `40 → 100`. */
export const formatGain = (gain: Gain, translations: Translations): string =>
  `${formatStart(gain, translations)} → ${formatEnd(gain, translations)}`;

const labelOf = ({ kind, result }: Gain): string =>
  kind === 'repair' ? kind : kind === 'closedLoss' && result.kind === 'test' ? 'retest' : result.kind;

const formatTitle = ({ result: { kind, id }, title }: Gain, translations: Translations): string =>
  kind === 'tutorial'
    ? translateContent(translations, `tutorialText.${id}.title`, title)
    : formatLabTitle({ id, title });

/** The arrows become bars if the titles leave room. A gain with a step left has half a bar. */
export function renderGainRows(gains: readonly Gain[], { theme, translations, width }: TextStyle): string[] {
  const rows = gains.map((gain) => ({
    isFull: isFullGain(gain),
    kind: translations.format(`home.kinds.${labelOf(gain)}`),
    title: formatTitle(gain, translations),
    start: formatStart(gain, translations),
    end: formatEnd(gain, translations),
  }));
  const measure = (column: 'kind' | 'title' | 'start'): number => Math.max(...rows.map((row) => widthOf(row[column])));
  const kindWidth = Math.max(minKindWidth, measure('kind'));
  const startWidth = measure('start');

  const renderChanges = (length: number): string[] =>
    rows.map(({ isFull, start, end }) => {
      const arrow = renderArrow(isFull ? length : Math.ceil(length / 2), isFull, theme);
      return `  ${theme.quiet(alignRight(start, startWidth))} ${arrow} ${isFull ? theme.success(theme.strong(end)) : end}`;
    });
  const measureRoom = (length: number): number =>
    width - kindWidth - 4 - Math.max(...renderChanges(length).map(widthOf));
  const length = arrowLengths.find((one) => measureRoom(one) >= measure('title')) ?? 1;
  const titleWidth = Math.max(minKindWidth, Math.min(measure('title'), measureRoom(length)));
  const changes = renderChanges(length);

  return rows.map(({ isFull, kind, title }, y) => {
    const label = `${renderGainMark(isFull, theme)} ${theme.quiet(fitToWidth(kind, kindWidth))}`;
    return truncateToWidth(`${label}  ${fitToWidth(title, titleWidth)}${changes[y]}`, width);
  });
}

/** Explains only the marks that these gains have. */
export const renderGainLegend = (gains: readonly Gain[], { theme, translations }: TextStyle): string =>
  [true, false]
    .filter((isFull) => gains.some((gain) => isFullGain(gain) === isFull))
    .map((isFull) => {
      const text = translations.format(isFull ? 'gains.legend.alone' : 'gains.legend.withHelp');
      return `${renderGainMark(isFull, theme)} ${theme.quiet(text)}`;
    })
    .join('  ');
