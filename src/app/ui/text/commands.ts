// Renders commands for the user to type. A long one breaks at a space with a backslash, or in JSON after a comma.
import { printable } from '#lib/formats/printable.ts';
import { splitShellWords } from '#lib/formats/shellWords.ts';
import type { TextStyle } from './textStyle.ts';
import { widthOf } from './width.ts';

/** From the best place to break a word that is longer than a row to the worst. */
const breakPatterns = [/(?<=,)(?=\s*["{[])/, /(?<= )(?!>)/, /(?<=[,:}\]])/, /(?<=[/=.])/, /(?<=-)/, /(?:)/u];

/** Splits a word into pieces that fit. */
function splitWord(word: string, width: number, level = 0): string[] {
  const pattern = breakPatterns[level];
  if (!pattern || widthOf(word) <= width) return [word];
  return word.split(pattern).flatMap((piece) => splitWord(piece, width, level + 1));
}

/**
 * Keeps a flag with its value, and a pipe with its command, if they fit in one row. A redirection stays with the word before it,
 * because a row that starts with `>` looks like the shell's continuation prompt.
 */
function groupWords(words: readonly string[], width: number): string[] {
  const groups: string[] = [];
  for (const word of words) {
    const last = groups.at(-1) ?? '';
    const isPair = /^(--?\w[\w-]*|\|+|&&)$| >+$/.test(last) && !word.startsWith('-');
    const isRedirection = last !== '' && word.startsWith('>');
    if (isRedirection || (isPair && widthOf(`${last} ${word}`) <= width)) groups[groups.length - 1] = `${last} ${word}`;
    else groups.push(word);
  }
  return groups;
}

/** Returns the rows of one line of a command. Rows after the first are indented. */
function breakCommand(line: string, width: number, continuation: string): string[] {
  if (widthOf(line) <= width) return [line];
  const indent = /^ */.exec(line)?.[0] ?? '';
  const hanging = `${indent}  `.slice(0, Math.floor(width / 2));
  const room = Math.max(1, width - hanging.length - continuation.length);
  const words = groupWords(splitShellWords(line.replace(/ \\$/, '')), room);
  const rows: string[] = [];
  let row = indent;
  const append = (text: string, separator: string, end: string): void => {
    if (row.trim() === '') row += text;
    else if (widthOf(row + separator + text) + continuation.length <= width) row += separator + text;
    else {
      rows.push(row.trimEnd() + end);
      row = hanging + text;
    }
  };
  for (const word of words) {
    const [first = '', ...rest] = splitWord(word, room);
    append(first, ' ', continuation);
    for (const piece of rest) append(piece, '', '');
  }

  return [...rows, line.endsWith(' \\') ? `${row} \\` : row];
}

/** Breaks a line only between words, so a row can be too long. The first row has its own width. */
export function breakAtWords(line: string, firstWidth: number, width: number): string[] {
  const continuation = ' \\';
  const words = groupWords(splitShellWords(line), width - continuation.length);
  const rows: string[] = [];
  for (const [i, word] of words.entries()) {
    const joined = `${rows.at(-1)} ${word}`;
    const room = (rows.length === 1 ? firstWidth : width) - (i === words.length - 1 ? 0 : continuation.length);
    if (i > 0 && widthOf(joined) <= room) rows[rows.length - 1] = joined;
    else rows.push(word);
  }
  return rows.map((row, y) => (y < rows.length - 1 ? row + continuation : row));
}

/** Returns the rows for each line of a script. Comments and the lines of a here-document get no backslash. */
export function breakLines(lines: readonly string[], width: number): string[][] {
  let delimiter: string | undefined;
  return lines.map((line) => {
    const isData = delimiter !== undefined || line.trimStart().startsWith('#');
    if (line.trim() === delimiter) delimiter = undefined;
    else delimiter ??= /(?<!<)<<-? *['"]?(\w+)/.exec(line)?.[1];
    return breakCommand(line, width, isData ? '' : ' \\');
  });
}

export const breakScript = (lines: readonly string[], width: number): string[] => breakLines(lines, width).flat();

/** Renders a command after a dim prompt. */
export function renderCommand(command: string, { width, theme }: TextStyle, prompt = '$'): string[] {
  const isComment = command.trimStart().startsWith('#');
  const indent = isComment ? '' : ' '.repeat(widthOf(prompt) + 1);
  const lines = printable(command).replaceAll('\t', '  ').split('\n');
  return breakScript(lines, width - indent.length).map((row, y) =>
    isComment ? row : (y === 0 ? `${theme.quiet(prompt)} ` : indent) + theme.code(row),
  );
}
