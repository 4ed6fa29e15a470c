// Renders the explanation of a final check, for the app and for `cka-lab submit`.
import type { FinalCheckReport } from '#practice/session/index.ts';
import type { TypedLine } from '#practice/session/labs/solution.ts';
import { renderText } from './diagnosis.ts';
import { type TextStyle, wrapText } from './textStyle.ts';
import { renderAction, renderOutput } from './walkthrough.ts';

export const formatOutcome = ({ outcome, wasRight }: FinalCheckReport, { translations }: TextStyle): string =>
  translations.format(`finalCheck.outcomes.${outcome === 'broken' && !wasRight ? 'replaced' : outcome}`);

/** The sentence below the verdict. */
export function renderPlantedMistake({ outcome, mistake }: FinalCheckReport, style: TextStyle): string[] {
  const text =
    mistake && outcome === 'broken' ? style.translations.format('finalCheck.repaired', { mistake }) : mistake;
  return text ? renderText(text, style) : [];
}

export const formatVerificationTitle = ({ outcome }: FinalCheckReport, { translations }: TextStyle): string =>
  translations.format(outcome === 'found' ? 'finalCheck.howBefore' : 'finalCheck.how');

/** An excerpt of a table keeps the padding for rows that it omits. This removes the padding that `rows` do not need. */
function narrowColumns(lines: readonly string[], rows: readonly string[]): string[] {
  const isPadding = (x: number): boolean => rows.every((row) => row.slice(x, x + 4).trim() === '');
  return lines.map((line) => line.replace(/(?<=\S.*) /g, (space, x: number) => (isPadding(x) ? '' : space)));
}

export function renderVerification(
  { commands, difference, otherCommands }: FinalCheckReport,
  style: TextStyle,
): string[] {
  const { translations, width, theme } = style;
  // Here, the output is what the user has to read.
  const bright = { ...style, theme: { ...theme, quiet: String } };
  const rightRows = difference?.lines ?? [];
  const compared = [...commands.flatMap(({ output }) => output), ...rightRows];
  const renderLine = (line: TypedLine, own: TextStyle, rows = line.output): string[] =>
    renderAction({ ...line, output: narrowColumns(line.output, rows) }, own).lines;
  const renderLead = (key: string): string[] =>
    wrapText(translations.format(`finalCheck.${key}`), width).map(theme.strong);
  return [
    ...commands.flatMap((line) => renderLine(line, bright, difference && compared)),
    ...(difference ? renderLead(`differences.${difference.kind}`) : []),
    ...renderOutput(narrowColumns(rightRows, compared), bright),
    ...(otherCommands.length > 0 ? ['', ...renderLead('others')] : []),
    ...otherCommands.flatMap((line) => renderLine(line, style)),
  ];
}
