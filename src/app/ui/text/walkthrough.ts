// Renders the steps of a worked solution. `app/proofs/walkthrough/readBack.ts` reads this text as a user would.
import { printable } from '#lib/formats/printable.ts';
import type { Translations } from '#practice/i18n/index.ts';
import type { DocsLink } from '#practice/labs/index.ts';
import type { WalkthroughAction, WalkthroughStep } from '#practice/session/labs/solution.ts';
import { breakAtWords } from './commands.ts';
import { findRowEnd, renderEditDiff, splitRow } from './editDiff.ts';
import { splitInlineCode } from './inlineCode.ts';
import { hangIndent, type TextStyle } from './textStyle.ts';
import { widthOf } from './width.ts';
import { wrapSpans } from './wrap.ts';

const textIndent = '     ';

export interface RenderedAction {
  lines: string[];
  /** Set if the user can insert it at the prompt. */
  command?: string;
}

const renderText = (text: string, { width, theme }: TextStyle): string[] =>
  wrapSpans(splitInlineCode(printable(text), theme), width - textIndent.length).map((line) => textIndent + line);

export function describeLookup(link: DocsLink, previous: DocsLink | undefined, translations: Translations): string {
  const { url, title, search = title, section } = link;
  if (section && url === previous?.url) return translations.format('walkthrough.docsSamePage', { section });
  const site = /^https?:\/\/([^/]+)/.exec(url)?.[1] ?? url;
  return translations.format(section ? 'walkthrough.docsSection' : 'walkthrough.docs', {
    site,
    search,
    title,
    section: section ?? '',
  });
}

/** A line continues after a backslash, as in the shell. Further lines of one command follow bash's `>` prompt. */
function renderCommandLine(prompt: string, command: string, { width, theme }: TextStyle): string[] {
  const lines = printable(command.replaceAll('\t', '  ')).split('\n');
  const lead = `  ${printable(prompt)} `;
  // A long hostname would leave the following rows little room.
  const indent = ' '.repeat(Math.min(widthOf(lead) + 2, 8));
  const restWidth = width - indent.length;
  const firstWidth = Math.min(restWidth, width - widthOf(lead));
  const rows =
    lines.length === 1
      ? breakAtWords(lines[0] ?? '', firstWidth, restWidth)
      : lines.map((line, y) => (y > 0 ? `> ${line}` : line));
  return rows
    .flatMap((row, y) => splitRow(row, Math.max(4, y === 0 ? firstWidth : restWidth)))
    .map((row, y) => (y === 0 ? theme.quiet(lead) : indent) + theme.code(row));
}

/** Keeps the spaces within a row, which align a table. */
function wrapOutput(line: string, width: number): string[] {
  if (line.length <= width) return [line];
  // The mark for omitted columns is not worth a row of its own.
  if (line.endsWith('  …')) return wrapOutput(line.slice(0, -1).trimEnd(), width);
  const end = findRowEnd(line, width);
  return [line.slice(0, end).trimEnd(), ...wrapOutput(`↳ ${line.slice(end).trimStart()}`, width)];
}

export const renderOutput = (output: readonly string[], { width, theme }: TextStyle): string[] =>
  output
    .flatMap((line) => wrapOutput(printable(line), Math.max(4, width - textIndent.length)))
    .map((row) => textIndent + theme.quiet(row));

export function renderAction(action: WalkthroughAction, style: TextStyle): RenderedAction {
  const { width, theme, translations } = style;
  if (action.kind === 'wait')
    return { lines: renderText(translations.format('walkthrough.wait', { count: action.seconds }), style) };
  const { prompt, command, edit = [], output, copied } = action;
  const lines = [
    ...renderCommandLine(prompt, command, style),
    ...renderEditDiff(edit, { width: width - 3, theme }).map((line) => `   ${line}`),
    ...renderOutput(output, style),
    ...(copied ? renderText(translations.format('walkthrough.copy', { name: copied }), style) : []),
  ];
  return { lines, command };
}

/** The first entry is the step's heading. `index` counts from 0. */
export function renderStep(steps: readonly WalkthroughStep[], index: number, style: TextStyle): RenderedAction[] {
  const { width, theme } = style;
  const { title, note, docs, actions, restartsApiServer } = steps[index] as WalkthroughStep;
  const outage = restartsApiServer ? style.translations.format('walkthrough.apiServerOutage') : '';
  const position = `${`${index + 1}/${steps.length} `.padEnd(textIndent.length)}`;
  const heading = wrapSpans(splitInlineCode(printable(title), theme), width - position.length).map(theme.strong);
  const lines = [
    ...(title === '' && steps.length === 1
      ? []
      : hangIndent(theme.quiet(position), heading.length > 0 ? heading : [''])),
    ...[note, outage, ...docs.map((link, i) => describeLookup(link, docs[i - 1], style.translations))]
      .filter(Boolean)
      .flatMap((text) => renderText(text, style)),
  ];
  return [{ lines }, ...actions.map((action) => renderAction(action, style))];
}

/** Renders the steps, with an empty line between them. */
export const renderWalkthrough = (steps: readonly WalkthroughStep[], style: TextStyle): string[] =>
  steps.flatMap((_, i) => [...(i > 0 ? [''] : []), ...renderStep(steps, i, style).flatMap(({ lines }) => lines)]);
