// Renders a check result: points, status, expected and found values, and why the check matters.
import { type CheckResult, printable, checkStatusOf } from '#practice/session/labs/index.ts';
import type { Theme } from '../../text/theme.ts';
import { wrapSpans } from '../../text/wrap.ts';

function indented(label: string, text: string, width: number): string[] {
  const lines = wrapSpans([{ text: printable(text) }], width - label.length - 10);
  return lines.map((line, index) => `          ${index === 0 ? label : ' '.repeat(label.length)}${line}`);
}

/** Maximum number of findings to list; the rest are only counted. */
const maxFindings = 3;

const indent = 21;

function detailLines(result: CheckResult, width: number): string[] {
  const { findings, why } = result;
  const status = checkStatusOf(result);
  if (status === 'passed') return [];
  if (status === 'not scored')
    return indented('', 'This condition is met. It is scored once another check passes.', width);
  return [
    ...findings
      .slice(0, maxFindings)
      .flatMap(({ expected, found }) => [
        ...indented('Expected: ', expected, width),
        ...indented('Found:    ', found, width),
      ]),
    ...(findings.length > maxFindings ? indented('', `and ${findings.length - maxFindings} more`, width) : []),
    ...(why ? indented('Why:      ', why, width) : []),
  ];
}

export function renderCheckResult(result: CheckResult, width: number, theme: Theme): string[] {
  const { title, points, weight } = result;
  const mark = {
    passed: theme.success('✓ passed    '),
    failed: theme.failure('✗ failed    '),
    'not scored': theme.quiet('- not scored'),
  }[checkStatusOf(result)];
  const [first, ...rest] = wrapSpans([{ text: title }], width - indent);
  return [
    `${`${points}/${weight}`.padStart(7)} ${mark} ${theme.strong(first ?? '')}`,
    ...rest.map((line) => `${' '.repeat(indent)}${theme.strong(line)}`),
    ...detailLines(result, width),
    ...(result.output ? indented('Output:   ', result.output, width) : []),
    '',
  ];
}
