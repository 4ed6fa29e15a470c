// Chooses the requirement of a task that a failed check or a hint is about. Unless a check has just named
// its item, it is the one that shares the most distinctive words with the help.
import { stripStyles } from '../../text/width.ts';

const commonWord = /^(the|and|that|with|for|from|not|its|has|have|are|but|this|your?|must|any|all|only|task|use)$/;

/** Names such as `books-guard` stay whole, and a plural matches its singular. */
function listWords(lines: readonly string[]): Set<string> {
  const words =
    stripStyles(lines.join(' '))
      .toLowerCase()
      .match(/\w[\w-]+\w|\d\d/g) ?? [];
  return new Set(words.filter((word) => !commonWord.test(word)).map((word) => word.replace(/(ed|es|e|s)$/, '')));
}

/** Splits rendered lines into their paragraphs and top-level list items. */
export function splitRequirements(lines: readonly string[]): string[][] {
  const blocks: string[][] = [];
  for (const [y, line] of lines.entries()) {
    const text = stripStyles(line);
    const startsBlock = y === 0 || /^((\S )?\d+\.|•) /.test(text) || (lines[y - 1] === '' && /^\S/.test(text));
    if (startsBlock) blocks.push([]);
    if (line !== '') blocks.at(-1)?.push(line);
  }
  return blocks;
}

/** Whether the line is the first of an item that has a mark. */
export const startsItem = (line: string, item: number | undefined): boolean =>
  stripStyles(line).startsWith(`${item}. `, 2);

/** Returns the index of the best match, which is 0 if no word matches. */
export function findRequirement(
  blocks: readonly (readonly string[])[],
  help: readonly string[],
  item?: number,
): number {
  const marked = blocks.findIndex(([first = '']) => startsItem(first, item));
  if (marked >= 0) return marked;
  const wanted = [...listWords(help)];
  const all = blocks.map(listWords);
  const weigh = (word: string): number => 1 / all.filter((words) => words.has(word)).length ** 2;
  const scores = all.map((words) => wanted.reduce((sum, word) => sum + (words.has(word) ? weigh(word) : 0), 0));
  return Math.max(0, scores.indexOf(Math.max(...scores)));
}

/** Returns that requirement, with as many whole ones before it and after it as fit. */
export function fitAround(blocks: readonly (readonly string[])[], index: number, height: number): string[] {
  let first = index;
  let end = index + 1;
  const fits = (from: number, to: number): boolean => blocks.slice(from, to).flat().length <= height;
  while (first > 0 && fits(first - 1, end)) first--;
  while (end < blocks.length && fits(first, end + 1)) end++;
  return blocks.slice(first, end).flat().slice(0, height);
}
