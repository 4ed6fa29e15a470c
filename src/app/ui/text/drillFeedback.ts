// Renders the feedback of a drill round for the app and the CLI: verdicts, wrong answers and totals.
import type { Translations } from '#practice/i18n/index.ts';
import { parseSlipRound } from '#practice/labs/slips.ts';
import type { DrillHint, DrillResult, DrillRound, DrillRoundTotals, DrillView } from '#practice/session/index.ts';
import { renderCorrection, renderSolution, renderTip } from './drillCommands.ts';
import { formatShortDuration } from './duration.ts';
import { renderMark } from './glyphs.ts';
import { describeSlip, formatSlipText, renderClearedSlips } from './slips.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { formatDrillTitle, formatSkillTitle, translateContent } from './titles.ts';
import { alignLeftRight } from './width.ts';
import { type TextSpan, wrapSpans } from './wrap.ts';

/** The most unmet requirements that one wrong answer lists. */
const maxMissing = 2;

/** The most rounds that the trend shows. */
const trendLength = 12;

export const markOfDrill = ({ done, slips, isHinted, penalty }: DrillResult): 'passed' | 'partial' | 'failed' => {
  if (!done || penalty) return 'failed';
  return slips || isHinted ? 'partial' : 'passed';
};

export const describeAccuracy = (
  results: readonly DrillResult[],
  translations: Translations,
  of = results.length,
): string =>
  translations.format('drill.accuracy', {
    right: results.filter((result) => markOfDrill(result) === 'passed').length,
    of,
  });

function describeTime({ done, time, par, penalty }: DrillResult, translations: Translations): string {
  if (penalty) return translations.format(done ? 'sprint.hinted' : 'sprint.skipped', { seconds: penalty });
  return done
    ? translations.format('sprint.time', { seconds: Math.round(time / 1000), target: par })
    : translations.format('result.columns.skipped');
}

/** The mark, the title and the time of a drill. */
export function renderDrillHeading(result: DrillResult, { theme, translations, width }: TextStyle): string {
  const title = formatDrillTitle(translations, { id: result.drill, title: result.title });
  const time = describeTime(result, translations);
  return alignLeftRight(`${renderMark(markOfDrill(result), theme)} ${title}`, theme.quiet(time), width);
}

function describeUnmet({ subject, expected, found }: DrillView['missing'][number], translations: Translations): string {
  const finding = translations.format('drill.finding', { expected, found });
  return subject === undefined ? finding : `${subject}: ${finding}`;
}

/** One bar for each of the latest values. */
export function renderTrend(values: readonly number[]): string {
  const best = Math.max(1, ...values);
  return values
    .slice(-trendLength)
    .map((value) => '▁▂▃▄▅▆▇█'[Math.round((value / best) * 7)])
    .join('');
}

function describeSuccess(result: DrillResult, { theme, translations }: TextStyle): TextSpan[] {
  const { time, par, inPar, missed, isBest, keys, fewestKeys, slips, isHinted, ignoresSpeed } = result;
  const isInTime = inPar || ignoresSpeed;
  const againstTarget = isInTime ? 'inTarget' : 'overTarget';
  const pace = missed ? 'tooSlow' : isBest ? 'best' : againstTarget;
  const remark = isHinted ? 'hinted' : slips ? 'corrected' : pace;
  const isFirstTry = markOfDrill(result) === 'passed';
  const keystrokes = translations.format(`drill.${(fewestKeys ?? keys) < keys ? 'extraKeystrokes' : 'keystrokes'}`, {
    count: keys,
    fewest: fewestKeys ?? keys,
  });
  const verdict = {
    text: `${isFirstTry ? '✓' : '~'} ${translations.format(`drill.time.${remark}`, { time: formatShortDuration(time, translations) })}`,
    style: isInTime && isFirstTry ? theme.success : theme.warning,
  };
  if (ignoresSpeed) return [verdict];

  return [
    verdict,
    { text: ` ${translations.format('drill.target', { seconds: par })}` },
    { text: fewestKeys === undefined ? '' : ` · ${keystrokes}` },
  ];
}

/** The one-line verdict of a drill, followed by the solution if there is something to learn from it. */
export function renderVerdict(view: DrillView, style: TextStyle): string[] {
  const { result, phase, isRepeat, isPracticed } = view;
  const { width, theme, translations } = style;
  if (!result) return [];

  const skipped: TextSpan = { text: translations.format('drill.skipped'), style: theme.strong };
  if (view.isSprint) return wrapSpans(result.done ? describeSuccess(result, style).slice(0, 2) : [skipped], width);
  if (!result.done && phase === 'finished') {
    const practiced = { text: `✓ ${translations.format('drill.practiced')}`, style: theme.success };
    const outlook = {
      text: ` ${translations.format(isRepeat || view.remaining === undefined ? 'drill.returnsNextRound' : 'drill.returnsLater')}`,
    };
    return wrapSpans([isPracticed ? practiced : skipped, outlook], width);
  }

  const request = result.solution?.some(({ diff }) => diff) ? 'drill.makeChange' : 'drill.typeSolution';
  const verdict = result.done
    ? describeSuccess(result, style)
    : [skipped, { text: ` ${translations.format(request)}` }];
  const render = result.done && result.correction ? renderCorrection : renderSolution;
  return [...wrapSpans(verdict, width), ...render(result, style)];
}

/** The title of a drill names its command. */
export function renderDrillHint(hint: DrillHint, style: TextStyle): string[] {
  const title = formatDrillTitle(style.translations, { id: hint.drill, title: hint.title });
  return [style.theme.strong(title), ...renderTip(hint, style)];
}

/** Several checks of one object all report that it is missing. */
const takeDistinct = (texts: readonly string[]): string[] => [...new Set(texts)].slice(0, maxMissing);

function describeMistake({ missing, misplacement, deleted }: DrillView, translations: Translations): string[] {
  if (misplacement) return [describeSlip(misplacement, translations)];
  if (deleted) return [translations.format('drill.changeInPlace', { subject: deleted })];
  return takeDistinct(missing.map((unmet) => describeUnmet(unmet, translations)));
}

export function renderNearMiss(view: DrillView, style: TextStyle): string[] {
  const { id, missing, isRestored, tip, phase } = view;
  const { width, theme, translations } = style;
  if (missing.length === 0) return [];

  const lines = describeMistake(view, translations);
  if (isRestored) lines.push(translations.format('drill.restored'));
  const heading = {
    text: `× ${translations.format(isRestored ? 'drill.wrong' : 'drill.notYet')}`,
    style: theme.failure,
  };
  // After giving up, the tip is shown with the solution.
  const advice = phase === 'solving' ? renderTip({ drill: id, tip }, style) : [];
  return [...wrapSpans([heading, { text: ` ${lines.join('\n')}` }], width), ...advice];
}

/** Neutral, because an answer in two steps is not wrong. */
export function formatStillMissing(
  { stillMissing = [] }: DrillView,
  { width, theme, translations }: TextStyle,
): string {
  const missing = takeDistinct(stillMissing.map((unmet) => unmet.missing ?? unmet.expected)).join('; ');
  return wrapText(translations.format('drill.stillMissing', { missing }), width).map(theme.quiet).join('\n');
}

const describeTotals = ({ speed, ...totals }: DrillRoundTotals, translations: Translations): string =>
  speed === undefined
    ? translations.format('drill.totals', totals)
    : translations.format('drill.totalsWithSpeed', { ...totals, speed });

/** A bar chart of the drills that were solved within their target time, by round. */
function describeTrend({ earlier, totals }: DrillRound, translations: Translations): string {
  const counts = [...earlier, totals].map(({ inPar }) => inPar);
  return translations.format('drill.trend', { bars: renderTrend(counts), best: Math.max(...counts) });
}

function describeSlowest({ results }: DrillRound, translations: Translations): string[] {
  const [slowest] = results
    .filter(({ done, inPar, ignoresSpeed }) => done && !inPar && !ignoresSpeed)
    .sort((a, b) => b.time / b.par - a.time / a.par);
  if (!slowest) return [];
  const factor = (slowest.time / slowest.par / 1000).toFixed(1);
  return [
    translations.format('drill.slowest', {
      title: formatDrillTitle(translations, { id: slowest.drill, title: slowest.title }),
      factor,
    }),
  ];
}

/** The title of a round or a group in the user's language. A round of one drill is named after the drill. */
export function translateRoundTitle(
  { name, title }: Pick<DrillRound, 'name' | 'title'>,
  translations: Translations,
): string {
  const [, kind, id = name] = /^(tutorial|skill)-(.+)/.exec(name) ?? [];
  const slip = parseSlipRound(name);
  if (slip) return formatSlipText(translations, slip, 'title');
  if (name.startsWith('dr-')) return formatDrillTitle(translations, { id, title });
  if (kind === 'skill') return formatSkillTitle(translations, { id, title });
  return translateContent(translations, kind ? `tutorialText.${id}.title` : `drills.groups.${id}`, title);
}

export const isSingleDrill = ({ results, unplayed }: DrillRound): boolean => results.length + unplayed === 1;

export const judgesSpeed = ({ results }: DrillRound): boolean =>
  results.length === 0 || results.some(({ ignoresSpeed }) => !ignoresSpeed);

/** After a single drill, the verdict has just shown the solution or the correction, unless the user quit before it. */
export const needsAdvice = (round: DrillRound, { isAbandoned }: DrillResult): boolean =>
  !isSingleDrill(round) || isAbandoned === true;

/** The totals of a round, compared with earlier rounds of the same kind. A single drill has none. */
export function renderRoundTotals(round: DrillRound, { width, theme, translations }: TextStyle): string[] {
  const cleared = renderClearedSlips(round.clearedSlips, { width, theme, translations });
  if (isSingleDrill(round)) return cleared;

  const totals = { ...round.totals, attempted: round.totals.attempted + round.unplayed };
  const hasSpeed = judgesSpeed(round);
  const count = hasSpeed ? describeTotals(totals, translations) : translations.format('drill.count', totals);
  const previous = hasSpeed && round.earlier.at(-1);
  const comparison = previous
    ? [
        translations.format('drill.previous', { totals: describeTotals(previous, translations) }),
        describeTrend(round, translations),
      ]
    : [];
  const title = { text: `${translateRoundTitle(round, translations)}:`, style: theme.title };
  return [
    ...wrapSpans([title, { text: ` ${count}` }], width),
    ...[describeAccuracy(round.results, translations), ...comparison, ...describeSlowest(round, translations)].flatMap(
      (text) => wrapText(text, width),
    ),
    ...cleared,
  ];
}
