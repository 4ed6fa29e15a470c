// The numbered items in the Markdown of a task.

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
  return { context: context.replace(/^\*\*Context\*\* *$/m, '').trim(), body: body.trim() };
}

/** A fenced block, whose lines are no items, or an item with its indented and its lazily continued lines. */
const blockPattern = /^```[\s\S]*?^```|^(\d+[.)] +)(.*(?:\n+ +\S.*|\n(?!\d+[.)] |```)\S.*)*)/gm;

/** As in Markdown, the items are numbered in order, whatever their own numbers are. */
export function listTaskItems(task: string): TaskItem[] {
  const { body } = splitTask(task.replaceAll('\r\n', '\n'));
  const texts = [...body.matchAll(blockPattern)].flatMap(([, marker, text = '']) =>
    marker ? text.replace(new RegExp(`^ {1,${marker.length}}`, 'gm'), '') : [],
  );
  if (texts.length > 0) return texts.map((text, i) => ({ number: i + 1, text }));
  return [{ number: 1, text: body.replace(/\n\nDo not .*/s, ''), isWholeTask: true }];
}
