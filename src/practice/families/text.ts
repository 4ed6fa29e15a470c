// Helpers for the English of a task: the exam's layout, code spans and lists.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { PassageId } from '../labs/pages/references.ts';

/** A list in which `condition && item` leaves the item out. */
export type OptionalItems<Item> = readonly (Item | false | undefined)[];

export const presentItems = <Item>(items: OptionalItems<Item> = []): Item[] =>
  items.filter((item): item is Item => item !== false && item !== undefined);

export const code = (value: string | number): string => `\`${value}\``;

/** For example "`a`, `b` and `c`". */
export const codeList = (values: readonly (string | number)[]): string => joinWithAnd(values.map(code));

/** Removes code spans, for the text of a check, which is not Markdown. */
export const plainText = (markdown: string): string => markdown.replaceAll('`', '');

/** Formats labels as a selector, such as `app=web,tier=front`. */
export const formatLabels = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',');

/** Joins sentences into one paragraph. */
export const paragraph = (...sentences: OptionalItems<string>): string => presentItems(sentences).join(' ');

export interface GradedStep {
  text: string;
  /** The IDs of its checks. A final `*` matches any ending. */
  checks: readonly string[];
  /** The passage that teaches it, or the cause of its hidden fault. */
  passage?: PassageId | undefined;
}

/** A step that names no checks is graded by those of its subtask that no other step names. */
export type TaskStep = string | GradedStep | (Omit<GradedStep, 'checks'> & { checks?: never });

export const gradedBy = (text: string | false | undefined, ...checks: string[]): GradedStep | undefined =>
  text ? { text, checks } : undefined;

/** Gives a step another passage than that of its task or subtask. */
export function taughtIn(passage: PassageId, step: TaskStep | false | undefined): TaskStep | undefined {
  if (!step) return undefined;
  return typeof step === 'string' ? { text: step, passage } : { ...step, passage };
}

export interface TaskText {
  /** Sentences that state facts. */
  context?: OptionalItems<string>;
  /** An imperative that introduces the steps, and usually ends with a colon. A single step follows in the same paragraph. */
  lead?: string;
  /** Imperatives. They are numbered if there are several. */
  steps: OptionalItems<TaskStep>;
  /** The passage that teaches the steps, or the cause of their hidden fault. `taughtIn` gives a step another one. */
  passage?: PassageId;
  /** A remark that refers to the steps, and so follows them. */
  note?: string | false | undefined;
  /** Sentences that start with "Do not". */
  constraints?: OptionalItems<string>;
}

const formatItem = (step: string, i: number): string => `${i + 1}. ${step.replaceAll('\n', '\n   ')}`;

export function formatTaskText({ context = [], lead, steps, note, constraints = [] }: TaskText): string {
  const facts = paragraph(...context);
  const items = presentItems(steps).map((step) => (typeof step === 'string' ? step : step.text));
  const body = items.length === 1 ? [paragraph(lead, ...items)] : [lead, items.map(formatItem).join('\n')];
  const blocks = [facts && '**Context**', facts, '**Task**', ...body, paragraph(note, ...constraints)];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}
