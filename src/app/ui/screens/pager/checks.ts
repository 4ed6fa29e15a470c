// Renders a check result: points, status, expected and found values, and why the check matters.
import { revealInvisible } from '#lib/formats/printable.ts';
import type { Translations } from '#practice/i18n/index.ts';
import { type CheckResult, checkStatusOf, type LabScore, withLimitNote } from '#practice/labs/index.ts';
import { printable } from '#practice/session/index.ts';
import { splitInlineCode } from '../../text/inlineCode.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import type { Theme } from '../../text/theme.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { splitPaths, type TextSpan, wrapSpans } from '../../text/wrap.ts';

/** Maximum number of findings to list; the rest are only counted. */
export const maxFindings = 3;

export interface ShownResult extends CheckResult {
  /** The check has findings, but they would reveal the fault. */
  isConcealed?: true;
}

/** Returns the rows of a score. The checks that are only counted share the last one. */
export function listShownResults(
  { results, concealed = {} }: Pick<LabScore, 'results' | 'concealed'>,
  translations: Translations,
): ShownResult[] {
  const counted = results.filter(({ id }) => concealed[id] === 'count');
  const shown = results.flatMap((result): ShownResult[] => {
    const { id, kind, title, weight, points, passed, symptom, findings, limit } = result;
    const row = { id, kind, title, weight, points, passed };
    if (concealed[id] === 'count') return [];
    if (concealed[id] === 'title') return [{ ...row, findings: [], isConcealed: true }];
    if (concealed[id] !== 'symptom') return [withLimitNote(result)];
    return [withLimitNote({ ...row, ...(limit !== undefined && { limit }), findings: symptom ? [symptom] : findings })];
  });
  const [first] = counted;
  if (!first) return shown;

  const title = translations.format('check.concealed', { count: counted.length });
  const weight = counted.reduce((sum, result) => sum + result.weight, 0);
  const { id, kind } = first;
  return [...shown, { id, kind, title, weight, points: 0, passed: false, findings: [], isConcealed: true }];
}

const titleIndent = 21;
const detailIndent = 10;
const labelWidth = 10;

/** These texts are prose, which may have inline code. Findings and output are literal. */
const proseKeys = ['check.why', 'report.columns.why', 'why.output.cause'];

function splitDetail(text: string, theme: Theme, key = ''): TextSpan[] {
  if (key === 'check.expected' || key === 'check.found') return splitPaths(revealInvisible(text));
  if (!proseKeys.includes(key)) return splitPaths(printable(text));
  return splitInlineCode(text, theme).flatMap((span) => (span.style ? [span] : splitPaths(span.text)));
}

/** A row below the title of a check, such as Expected or Found. `key` is that of the label. */
export function renderLabeled(key: string, text: string, { width, theme, translations }: TextStyle): string[] {
  const name = translations.format(key).replace(/:$/, '');
  const label = `  ${theme.quiet(fitToWidth(name, Math.max(9, widthOf(name) + 1)))} `;
  return hangIndent(label, wrapSpans(splitDetail(text, theme, key), width - widthOf(label)));
}

function renderDetail(text: string, { width, theme, translations }: TextStyle, key?: string): string[] {
  const name = key === undefined ? '' : `${translations.format(key)} `;
  const label = name && fitToWidth(name, Math.max(labelWidth, widthOf(name)));
  const mark = ' '.repeat(detailIndent) + label;
  return hangIndent(mark, wrapSpans(splitDetail(text, theme, key), width - widthOf(mark)));
}

/**
 * The key of the label and the text of each line. The fixed text may describe another mistake, so a cause replaces it.
 * The place of a cause is left to `why`, because it can be one that the task forbids changing.
 */
export function listReasons({ cause, why }: CheckResult): [key: string, text: string][] {
  if (cause) return [['why.output.cause', cause.text]];
  return why ? [['check.why', why]] : [];
}

function renderDetails(result: ShownResult, style: TextStyle): string[] {
  const { translations } = style;
  const { findings } = result;
  const status = checkStatusOf(result);
  if (status === 'passed' || result.isConcealed) return [];
  if (status === 'not scored') return renderDetail(translations.format('check.deferred'), style);
  const count = findings.length - maxFindings;
  return [
    ...(findings.length === 0 && !result.output ? renderDetail(translations.format('check.sameAsAbove'), style) : []),
    ...findings
      .slice(0, maxFindings)
      .flatMap(({ expected, found }) => [
        ...renderDetail(expected, style, 'check.expected'),
        ...renderDetail(found, style, 'check.found'),
      ]),
    ...(count > 0 ? renderDetail(translations.format('check.more', { count }), style) : []),
    ...listReasons(result).flatMap(([key, text]) => renderDetail(text, style, key)),
  ];
}

export function renderCheckResult(result: ShownResult, style: TextStyle): string[] {
  const { theme, width, translations } = style;
  const { title, points, weight } = result;
  const formatMark = (sign: string, key: string): string => fitToWidth(`${sign} ${translations.format(key)}`, 12);
  const mark = {
    passed: theme.success(formatMark('✓', 'check.passed')),
    failed: theme.failure(formatMark('×', 'check.failed')),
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

/** A shorter text, such as a number, can be the same by chance. */
const minRepeatedLength = 20;

/** Joins the findings of a check that have found the same, and leaves out what an earlier check has said. */
export function mergeRepeatedFindings(results: readonly ShownResult[]): ShownResult[] {
  const shown = new Set<string>();
  const isNew = (value: object): boolean => shown.size < shown.add(JSON.stringify(value)).size;
  return results.map(({ cause, why, ...result }) => {
    const fresh = result.findings.filter(({ expected, found }) => isNew({ expected, found }));
    const groups = Map.groupBy(fresh, (finding) =>
      finding.found.length < minRepeatedLength ? finding : finding.found,
    );
    const findings = [...groups.values()].flatMap((group) =>
      group.slice(0, 1).map((first) => ({ ...first, expected: group.map(({ expected }) => expected).join('; ') })),
    );
    const reason = cause ? isNew(cause) && { cause } : why !== undefined && { why };
    return { ...result, findings, ...reason };
  });
}
