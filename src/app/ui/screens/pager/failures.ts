// The short forms of a score, which say each requirement and each finding once, and the complete form.
import { checkStatusOf, isCrossed, type LabScore } from '#practice/labs/index.ts';
import { groupByItem, type ItemResult } from '#practice/labs/items/results.ts';
import { printable } from '#practice/session/index.ts';
import { renderMark } from '../../text/glyphs.ts';
import { renderItemLine, renderItemRow } from '../../text/items.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import {
  listReasons,
  listShownResults,
  mergeRepeatedFindings,
  renderCheckResult,
  renderLabeled,
  type ShownResult,
} from './checks.ts';

type ShownScore = Pick<LabScore, 'results' | 'concealed'>;

/** Returns the results to display for each group, without the findings of the earlier ones. */
function listShownGroups(groups: readonly ShownScore[], score: ShownScore, style: TextStyle): ShownResult[][] {
  const shown = groups.map(({ results }) => listShownResults({ ...score, results }, style.translations));
  const merged = mergeRepeatedFindings(shown.flat());

  return shown.map(({ length }) => merged.splice(0, length));
}

/** Whether a failed check has nothing to add to those before it. */
export const isRepeatedFailure = (result: ShownResult): boolean =>
  checkStatusOf(result) === 'failed' && result.findings.length === 0 && !result.output && !result.isConcealed;

/** One line for all checks or items that fail for a reason that is already displayed. */
export const renderRepeatedFailures = (count: number, { theme, translations }: TextStyle): string[] =>
  count > 0 ? [`${renderMark('failed', theme)} ${translations.format('check.sameReason', { count })}`] : [];

/** Returns the failed checks that have something to report, for each crossed item. */
export function listItemFailures(
  rows: readonly ItemResult[],
  score: Pick<LabScore, 'concealed'>,
  style: TextStyle,
): Map<ItemResult, ShownResult[]> {
  const crossed = rows.filter(({ results }) => results.some(isCrossed));
  const groups = crossed.map(({ results }) => ({ results: results.filter(isCrossed) }));
  const shown = listShownGroups(groups, { ...score, results: [] }, style);

  return new Map(crossed.map((row, i) => [row, shown[i]?.filter((result) => !isRepeatedFailure(result)) ?? []]));
}

/** A title says what should be the case, so it needs a mark or a label. Findings bring their own label. */
function renderFailedTitle({ title, findings }: ShownResult, style: TextStyle): string[] {
  if (findings.length === 0) return renderLabeled('check.expected', title, style);
  return hangIndent(`  ${renderMark('failed', style.theme)} `, wrapText(printable(title), style.width - 4));
}

/** Returns a block of lines for each finding. The title precedes them if `row` does not say what has failed. */
export function renderFindings(result: ShownResult, style: TextStyle, row?: ItemResult): string[][] {
  const { findings, output, isConcealed } = result;
  const title = row && (isConcealed || !row.item) ? renderFailedTitle(result, style) : [];
  const [first = [], ...others] = findings.map(({ expected, found }) => [
    ...renderLabeled('check.expected', expected, style),
    ...renderLabeled('check.found', found, style),
  ]);
  const lastOutput = output ? renderLabeled('check.output', output.slice(output.lastIndexOf('\n') + 1), style) : [];

  return [[...title, ...first, ...lastOutput], ...others];
}

/** The reason that the first of these checks fails, if it is certain. */
export function renderKnownCause(results: readonly ShownResult[], style: TextStyle): string[] {
  const result = results.find(({ cause }) => cause);

  return result ? listReasons(result).flatMap(([key, text]) => renderLabeled(key, text, style)) : [];
}

/** Leaves room on a screen of 24 rows for six items, the score and a diagnosis. */
const maxFindingRows = 6;

function fitFindings(blocks: readonly string[][], { translations }: TextStyle): string[] {
  const shown = blocks.filter((_, i) => i === 0 || blocks.slice(0, i + 1).flat().length <= maxFindingRows);
  const count = blocks.length - shown.length;

  return [...shown.flat(), ...(count > 0 ? [`  ${translations.format('check.more', { count })}`] : [])];
}

function renderBriefChecks(score: ShownScore, style: TextStyle): string[] {
  const results = listShownGroups([score], score, style).flat();
  const listed = results.filter((result) => !isRepeatedFailure(result));
  const first = listed.find(isCrossed);

  const lines = listed.flatMap((result) => {
    const mark = renderMark(result.passed ? 'passed' : isCrossed(result) ? 'failed' : 'none', style.theme);
    return [
      ...hangIndent(`${mark} `, wrapText(printable(result.title), style.width - 2)),
      ...(result === first ? fitFindings(renderFindings(result, style), style) : []),
    ];
  });
  return [...lines, ...renderRepeatedFailures(results.length - listed.length, style)];
}

/** One line for each item, with the findings of the first crossed one. A task without items lists its checks. */
export function renderBriefScore(score: ShownScore, task: string | undefined, style: TextStyle): string[] {
  const rows = groupByItem(task, score.results);
  if (!rows) return renderBriefChecks(score, style);

  const [[first, failures = []] = []] = listItemFailures(rows, score, style);
  const inner = { ...style, width: style.width - 3 };
  const blocks = failures.flatMap((result) => renderFindings(result, inner, first));
  const findings = fitFindings(blocks, style).map((line) => `   ${line}`);

  return rows.flatMap((row) => [renderItemLine(row, style), ...(row === first ? findings : [])]);
}

/** Every check with its points, its findings and why it matters, under its item. */
export function renderCompleteScore(score: ShownScore, task: string | undefined, style: TextStyle): string[] {
  const rows = groupByItem(task, score.results);

  return listShownGroups(rows ?? [score], score, style)
    .flatMap((results, i) => [
      ...(rows?.[i] ? renderItemRow(rows[i], style) : []),
      ...results.flatMap((result) => renderCheckResult(result, style)),
    ])
    .filter((line) => line !== '');
}
