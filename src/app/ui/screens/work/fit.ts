// Shortens the task and a help panel to the available rows, without ending in the middle of a sentence.
import type { TextStyle } from '../../text/textStyle.ts';
import { cutAtSentence } from '../../text/wrap.ts';

/** The rendered task. When rows are short, the links go first, and the context is cut before the body. */
export interface TaskLines {
  lead: readonly string[];
  context: readonly string[];
  body: readonly string[];
  links?: readonly string[];
  /** The number of the first item that has failed the latest check. */
  failedItem?: number | undefined;
}

export interface TaskText {
  /** Names in this Markdown can be inserted at the prompt. */
  markdown: string;
  /** The URLs in the rendered text. A click copies the whole URL, even if it is wider than a row. */
  links?: readonly string[];
  render(style: TextStyle): TaskLines;
}

const withoutBlanks = (lines: readonly string[]): string[] => lines.filter((line) => line !== '');

export const joinTask = ({ lead, context, body, links = [] }: TaskLines): string[] =>
  [lead, context, body, links]
    .filter((part) => part.length > 0)
    .flatMap((part, index) => (index > 0 ? ['', ...part] : part));

/** Returns the rows of the task when its context is cut to one line. */
export const countCompactRows = ({ lead, context, body }: TaskLines): number =>
  lead.length + Math.min(1, context.length) + withoutBlanks(body).length;

/** `cutAt` is the last row of a shortened context, and `hidden` counts the other lines that are left out. */
export function fitTask(task: TaskLines, height: number): { lines: string[]; cutAt?: number; hidden: number } {
  const whole = joinTask(task);
  if (whole.length <= height) return { lines: whole, hidden: 0 };

  const { lead, links = [] } = task;
  const context = withoutBlanks(task.context);
  const body = withoutBlanks(task.body);
  const spare = height - lead.length - body.length;
  const extra = spare - context.length - links.length;
  if (extra >= 0) return { lines: [...lead, ...context, ...(extra > 0 ? [''] : []), ...body, ...links], hidden: 0 };

  // The empty row is for the key that shows the links.
  if (spare > context.length) return { lines: [...lead, ...context, ...body, ''], hidden: links.length };
  if (spare > 0) {
    const start = [...lead, ...cutAtSentence(context, spare)];
    return { lines: [...start, ...body], cutAt: start.length - 1, hidden: 0 };
  }

  const lines = cutAtSentence([...lead, ...body], height);
  return { lines, hidden: lead.length + context.length + body.length + links.length - lines.length };
}

/** Lines of a help panel that are shown or hidden together. */
export interface HelpPart {
  lines: readonly string[];
  /** Parts with a higher rank are hidden first. Defaults to 0. */
  rank?: number;
  /** Until the user scrolls, the panel shows this part and the essential ones after it. */
  isAnchor?: boolean;
  /** The command that Shift-Tab inserts. */
  command?: string;
}

/** From this rank on, a part is hidden before the requirements of the task are. */
export const optionalRank = 10;

export const joinParts = (parts: readonly HelpPart[]): string[] => parts.flatMap(({ lines }) => lines);

export const countEssentialRows = (parts: readonly HelpPart[]): number =>
  joinParts(parts.filter(({ rank = 0 }) => rank < optionalRank)).length;

/** Returns the first line to show for the part that is the anchor, if there is one. */
export function scrollToAnchor(parts: readonly HelpPart[], height: number): number | undefined {
  const index = parts.findIndex(({ isAnchor }) => isAnchor);
  if (index < 0) return undefined;
  const line = joinParts(parts.slice(0, index)).length;
  return Math.min(line, line + joinParts(parts.slice(index)).length - height);
}

/** Returns the lines of the anchor and of the essential parts after it, for a panel that begins at line `offset`. */
export function findAnchorLines(
  parts: readonly HelpPart[],
  offset: number,
): { start: number; end: number } | undefined {
  const index = parts.findIndex(({ isAnchor }) => isAnchor);
  if (index < 0) return undefined;
  const start = offset + joinParts(parts.slice(0, index)).length;
  return { start, end: start + countEssentialRows(parts.slice(index)) };
}

/** Returns the parts that fit, in their original order. The last one may be incomplete. */
export function fitParts(parts: readonly HelpPart[], height: number): string[] {
  const kept = new Map<HelpPart, readonly string[]>();
  let spare = height;
  for (const part of parts.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))) {
    if (part.lines.length <= spare || part === parts.at(-1) || !part.rank) kept.set(part, part.lines.slice(0, spare));
    spare -= part.lines.length;
    if (spare <= 0) break;
  }
  return parts.flatMap((part) => kept.get(part) ?? []);
}
