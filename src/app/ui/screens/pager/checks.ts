// Renders a check result: points, status, expected and found values, and why the check matters.
import { type CheckResult, checkStatusOf, type LabScore, printable } from '#practice/session/labs/index.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';

/** Maximum number of findings to list; the rest are only counted. */
const maxFindings = 3;

const titleIndent = 21;
const detailIndent = 10;
const labelWidth = 10;

function renderDetail(text: string, { width, translations }: TextStyle, key?: string): string[] {
  const label = key === undefined ? '' : fitToWidth(translations.format(key), labelWidth);
  const mark = ' '.repeat(detailIndent) + label;
  return hangIndent(mark, wrapText(printable(text), width - widthOf(mark)));
}

function renderDetails(result: CheckResult, style: TextStyle): string[] {
  const { translations } = style;
  const { findings, why } = result;
  const status = checkStatusOf(result);
  if (status === 'passed') return [];
  if (status === 'not scored') return renderDetail(translations.format('check.deferred'), style);
  const count = findings.length - maxFindings;
  return [
    ...findings
      .slice(0, maxFindings)
      .flatMap(({ expected, found }) => [
        ...renderDetail(expected, style, 'check.expected'),
        ...renderDetail(found, style, 'check.found'),
      ]),
    ...(count > 0 ? renderDetail(translations.format('check.more', { count }), style) : []),
    ...(why ? renderDetail(why, style, 'check.why') : []),
  ];
}

export function renderCheckResult(result: CheckResult, style: TextStyle): string[] {
  const { theme, width, translations } = style;
  const { title, points, weight } = result;
  const formatMark = (sign: string, key: string): string => fitToWidth(`${sign} ${translations.format(key)}`, 12);
  const mark = {
    passed: theme.success(formatMark('✓', 'check.passed')),
    failed: theme.failure(formatMark('✗', 'check.failed')),
    'not scored': theme.quiet(formatMark('-', 'check.notScored')),
  }[checkStatusOf(result)];
  return [
    ...hangIndent(
      `${`${result.notScored ? '-' : points}/${weight}`.padStart(7)} ${mark} `,
      wrapText(title, width - titleIndent).map(theme.strong),
    ),
    ...renderDetails(result, style),
    ...(result.output ? renderDetail(result.output, style, 'check.output') : []),
    '',
  ];
}

/** Returns no lines if no known mistake matches. */
export function renderLikelyMistake({ likelyMistake }: LabScore, { width, theme, translations }: TextStyle): string[] {
  if (likelyMistake === undefined) return [];
  const label = { text: `${translations.format('check.likelyMistake')} `, style: theme.warning };
  return wrapSpans([label, { text: printable(likelyMistake) }], width);
}
