// The help panels of a lab: the last check and its details, the hints, and the solution.
import { type CheckResult, checkStatusOf, type LabScore, type OpenLab, printable } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { renderAlternatives } from '../../text/alternatives.ts';
import { extractScriptCommands } from '../../text/code.ts';
import { renderMark } from '../../text/glyphs.ts';
import { splitInlineCode } from '../../text/inlineCode.ts';
import { formatHintTitle } from '../../text/task.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { listReasons, renderCheckResult, renderLabeled } from '../pager/checks.ts';
import { type HelpPart, optionalRank } from '../work/fit.ts';
import { renderProse, renderScript } from '../work/help.ts';
import type { HelpContent } from '../work/panes.ts';

export const isFailed = (result: CheckResult): boolean => checkStatusOf(result) === 'failed';

export const countChecks = ({ results }: LabScore): { passed: number; count: number } => ({
  passed: results.filter(({ passed }) => passed).length,
  count: results.length,
});

/** Only the first finding is shown. The details list more. */
export function renderFinding({ findings: [finding], output }: CheckResult, style: TextStyle): string[] {
  return [
    ...(finding ? renderLabeled('check.expected', finding.expected, style) : []),
    ...(finding ? renderLabeled('check.found', finding.found, style) : []),
    ...(output ? renderLabeled('check.output', output.slice(output.lastIndexOf('\n') + 1), style) : []),
  ];
}

function renderCheck(result: CheckResult, isFirst: boolean, style: TextStyle): HelpPart[] {
  const { width, theme, translations } = style;
  const status = checkStatusOf(result);
  const mark = renderMark(status === 'not scored' ? 'none' : status, theme);
  const title =
    status === 'not scored' ? translations.format('check.deferredTitle', { title: result.title }) : result.title;
  const lines = hangIndent(`${mark} `, wrapText(printable(title), width - 2));
  if (status !== 'failed') return [{ lines, rank: optionalRank + 2 }];
  const reasons = listReasons(result).flatMap(([key, text]) => renderLabeled(key, text, style));
  return [
    { lines, rank: isFirst ? 0 : 3 },
    { lines: renderFinding(result, style), rank: isFirst ? 0 : optionalRank },
    { lines: reasons, rank: isFirst && result.cause ? 1 : optionalRank + 1 },
  ];
}

const titleOfHint = ({ hintsShown, lab }: OpenLab, number: number, { translations }: Pick<TextStyle, 'translations'>) =>
  formatHintTitle(number, lab.hints.length && Math.max(lab.hints.length, hintsShown.length), translations);

const renderHint = (open: OpenLab, number: number, style: TextStyle): readonly string[] =>
  renderProse(`**${titleOfHint(open, number, style)}:** ${open.hintsShown[number - 1] ?? ''}`, style);

const renderMistake = (text: string, { width, theme }: TextStyle): string[] =>
  wrapSpans(splitInlineCode(text, theme), width).map(theme.strong);

/** Leads with the user's own mistake and the failed checks. The latest hint stays visible below them. */
export function checkHelp(app: App, score: LabScore, open: OpenLab): HelpContent {
  const { likelyMistake = '', suggestsWhy, results } = score;
  const ordered = [...results.filter(isFailed), ...results.filter((result) => !isFailed(result))];
  const { passed, count } = countChecks(score);
  const hints = open.hintsShown.length;
  return {
    title: app.translate('actions.lab.check.label'),
    note: `${renderMark(passed > 0 ? 'partial' : 'failed', app.theme)} ${app.translate('check.count', { passed, count })}`,
    render: (style) => [
      { lines: likelyMistake ? renderMistake(likelyMistake, style) : [] },
      ...ordered.flatMap((result, index) => renderCheck(result, index === 0, style)),
      { lines: suggestsWhy ? wrapText(app.translate('check.suggestWhy'), style.width) : [], rank: optionalRank },
      { lines: hints > 0 ? renderHint(open, hints, style) : [], rank: 2 },
    ],
  };
}

export const detailsHelp = (app: App, { points, results }: LabScore): HelpContent => ({
  title: app.translate('actions.lab.details.label'),
  note: app.translate('check.total', { points }),
  render: (style) => [{ lines: results.flatMap((result) => renderCheckResult(result, style)).filter(Boolean) }],
});

/** The latest hint comes first. */
export function hintHelp(app: App, open: OpenLab): HelpContent {
  const { length } = open.hintsShown;
  return {
    title: titleOfHint(open, length, app.deps),
    render: (style) => [
      { lines: renderProse(open.hintsShown.at(-1) ?? '', style) },
      ...open.hintsShown
        .slice(1)
        .map((_, index) => ({ lines: ['', ...renderHint(open, length - 1 - index, style)], rank: optionalRank })),
    ],
  };
}

/** Records that the user has seen the solution. */
export function revealSolution(app: App, { lab }: OpenLab): HelpContent {
  const { script, explanation } = app.session.solution();
  const alternatives = { ...app.session.reviews.openAlternatives(lab).read(), commonMistakes: [] };
  return {
    title: app.translate('actions.lab.solution.label'),
    render: (style) => [
      ...renderScript(extractScriptCommands(script), style),
      {
        lines: ['', ...renderProse(explanation, style), ...renderAlternatives(alternatives, style)],
        rank: optionalRank,
      },
    ],
  };
}
