// Builds the text that several work screens show: a task with its context, and commands that can be inserted.

import { splitTask } from '#practice/labs/items/text.ts';
import type { ItemMark } from '#practice/session/ticks/marks.ts';
import { isIncompleteCommand } from '#practice/terminal/index.ts';
import type { App } from '../../context.ts';
import { renderCommand } from '../../text/commands.ts';
import { renderSegments } from '../../text/glyphs.ts';
import { markItems } from '../../text/items.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { splitPaths, wrapSpans } from '../../text/wrap.ts';
import type { HelpPart, TaskLines } from './fit.ts';

/** Renders Markdown with its names in bold, because cyan is for commands. */
export const renderProse = (markdown: string, { width, theme }: TextStyle): readonly string[] =>
  markdown.trim() === '' ? [] : renderMarkdown(markdown, width, { ...theme, hasBoldNames: true });

export const wrapPaths = (text: string, width: number): string[] => wrapSpans(splitPaths(text), width);

/** Splits a task at its heading `Task`, and drops the headings. `lead` is Markdown too. */
export function renderTaskLines(lead: string, task: string, style: TextStyle, marks?: readonly ItemMark[]): TaskLines {
  const { context, body } = splitTask(task);
  return {
    lead: renderProse(lead, style),
    context: renderProse(context, style),
    body: marks
      ? markItems(renderProse(body, { ...style, width: style.width - 2 }), marks, style.theme)
      : renderProse(body, style),
    failedItem: marks?.find(({ status }) => status === 'failed')?.item?.number,
  };
}

/** Joins the lines of a script into whole commands, each of which Shift-Tab can insert. */
export function renderScript(lines: readonly string[], style: TextStyle): HelpPart[] {
  const commands: string[] = [];
  for (const line of lines) {
    const last = commands.at(-1);
    if (last !== undefined && isIncompleteCommand(last)) commands[commands.length - 1] = `${last}\n${line}`;
    else if (line.trim() !== '') commands.push(line);
  }
  return commands.map((command) => ({
    lines: renderCommand(command, style),
    ...(!command.trimStart().startsWith('#') && { command }),
  }));
}

/** Formats the header's note for step `n`: one segment per step, of which `done` are filled, and the position. */
export const formatStepPosition = ({ size, theme }: App, n: number, done: number, count: number): string =>
  `${renderSegments(done, count, Math.min(40, Math.max(4, size.columns - 52)), theme)} ${n}${theme.quiet(`/${count}`)}`;
