// Tab completion as in bash: inserts the only candidate or the common prefix, and lists the candidates on a second Tab.
import type { LineCompletions } from '../appDeps.ts';
import { truncateToWidth, widthOf } from '../text/width.ts';
import { type EditedLine, replaceLineText } from './lineEditor.ts';

/** As in bash, listing more candidates than this requires confirmation. */
const completionQueryItems = 100;

function commonPrefix(words: readonly string[]): string {
  const [first = '', ...others] = words;
  let length = first.length;
  for (const word of others) while (!word.startsWith(first.slice(0, length))) length--;
  return first.slice(0, length);
}

/** Returns the line with the common prefix filled in, or undefined if there is no text to add. */
function completeCommonPrefix(line: EditedLine, { from, words }: LineCompletions): EditedLine | undefined {
  const typed = line.text.slice(from, line.cursor);
  const common = commonPrefix(words);
  if (words.length === 0 || common === typed) return undefined;
  // With several candidates, different quoting can make the common prefix shorter than the input. Leave the input
  // unchanged.
  if (words.length > 1 && common.length <= typed.length) return undefined;
  const rest = line.text.slice(line.cursor);
  // Do not duplicate an existing space.
  const piece = common.endsWith(' ') && rest.startsWith(' ') ? common.slice(0, -1) : common;
  return replaceLineText(line, line.text.slice(0, from) + piece + rest, from + piece.length);
}

/** Strips the directory and the trailing space from each candidate. */
const shownNames = (words: readonly string[]): string[] =>
  words.map((word) => word.replace(/ $/, '').replace(/^.*\/(?=.)/, ''));

/** Appends each candidate's description, in the format of kubectl's completion. */
function appendDescriptions(words: readonly string[], descriptions: readonly string[], width: number): string[] {
  const names = words.map((word) => word.trimEnd());
  const longest = Math.max(...names.map(widthOf));
  const aligned = width - longest - 4 > 8;
  return names.map((name, index) => {
    const available = width - (aligned ? longest : widthOf(name)) - 4;
    const description = descriptions[index] ?? '';
    if (description === '' || available <= 0) return name;
    return `${aligned ? name + ' '.repeat(longest - widthOf(name)) : name}  (${truncateToWidth(description, available)})`;
  });
}

/** Lays out the candidates in columns, in column-major order. */
export function formatCandidates({ words, descriptions }: LineCompletions, width: number): string[] {
  const names = descriptions?.some(Boolean)
    ? appendDescriptions(words, descriptions, width)
    : [...new Set(shownNames(words))];
  const cell = Math.max(...names.map(widthOf)) + 2;
  const columns = Math.max(1, Math.floor(width / cell));
  const rows = Math.ceil(names.length / columns);
  return Array.from({ length: rows }, (_, row) =>
    names
      .filter((_, index) => index % rows === row)
      .map((name) => name + ' '.repeat(cell - widthOf(name)))
      .join('')
      .trimEnd(),
  );
}

/** Tracks state across consecutive Tab presses. */
export class TabCompletion {
  /** Whether the previous Tab could not complete any text. */
  private isIdle = false;
  /** Candidates to list if the user confirms. */
  private offered: LineCompletions | undefined;

  /** Resets the state when another key is pressed. */
  reset(): void {
    this.isIdle = false;
  }

  get question(): string | undefined {
    return this.offered && `Display all ${this.offered.words.length} possibilities? (y or n)`;
  }

  /** Returns either the extended line or the candidates to list. */
  tab(line: EditedLine, candidates: LineCompletions): { line?: EditedLine; list?: LineCompletions } {
    const longer = completeCommonPrefix(line, candidates);
    const wasIdle = this.isIdle;
    this.isIdle = longer === undefined;
    if (longer) return { line: longer };
    if (!wasIdle || candidates.words.length < 2) return {};
    if (candidates.words.length <= completionQueryItems) return { list: candidates };

    this.offered = candidates;
    return {};
  }

  /** Handles a key while the confirmation prompt is shown. */
  handleConfirmationKey({ name, text }: { name: string; text: string }): LineCompletions | undefined {
    const { offered } = this;
    const yes = ['y', 'Y', ' '].includes(text) || name === 'tab';
    if (yes || ['n', 'N'].includes(text) || ['backspace', 'escape', 'ctrl-c', 'ctrl-g'].includes(name))
      this.offered = undefined;
    return yes ? offered : undefined;
  }
}
