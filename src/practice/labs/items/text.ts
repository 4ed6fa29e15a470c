// The numbered items in the Markdown of a task.

import { listNumberedItems } from '#lib/formats/markdown.ts';
import { memoizeByText } from '#lib/memoize.ts';

export interface TaskItem {
  number: number;
  /** Markdown, without the number. */
  text: string;
  /** A task without numbers is one item. */
  isWholeTask?: true;
}

/** Returns what precedes the heading `Task` and what follows it, without the headings. */
export function splitTask(task: string): { context: string; body: string } {
  const [, context = '', body = task] = /^(.*?)^\*\*Task\*\* *$(.*)$/ms.exec(task) ?? [];
  return { context: context.replace(/^\*\*Context\*\* *$/m, '').trim(), body: body.replace(/^\s*\n/, '').trimEnd() };
}

/** Cached, because a task is redrawn on every keystroke. */
const listItemTexts = memoizeByText((body: string) => listNumberedItems(body));

/** As in Markdown, the items are numbered in order, whatever their own numbers are. */
export function listTaskItems(task: string): TaskItem[] {
  const { body } = splitTask(task.replaceAll('\r\n', '\n'));
  const texts = listItemTexts(body);
  if (texts.length > 0) return texts.map((text, i) => ({ number: i + 1, text }));
  return [{ number: 1, text: body.replace(/\n\nDo not .*/s, ''), isWholeTask: true }];
}
