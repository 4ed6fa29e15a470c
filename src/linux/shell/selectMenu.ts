// The menu of `select`: numbered items in as many columns as fit, filled from top to bottom.

import { readLine } from './streams.ts';
import type { ShellProgram } from './tasks.ts';
import type { Shell, ShellIo } from './types.ts';

const tab = 8;

/** The tabs and spaces that pad from one column to another. */
function indent(from: number, to: number): string {
  let out = '';
  for (let at = from; at < to;) {
    const isTab = Math.floor(to / tab) > Math.floor(at / tab);
    out += isTab ? '\t' : ' ';
    at = isTab ? (Math.floor(at / tab) + 1) * tab : at + 1;
  }
  return out;
}

function formatMenu(words: readonly string[], width: number): string {
  const digits = String(words.length).length;
  const cell = Math.max(0, ...words.map(({ length }) => length)) + digits + 4;
  const fitting = Math.max(1, Math.floor(width / cell));
  const inRows = Math.ceil(words.length / fitting);
  const rows = inRows === 1 ? words.length : inRows;
  const lines = Array.from({ length: rows }, (_, row) => {
    let line = '';
    for (let at = row, column = 0; at < words.length; at += rows, column += cell) {
      const number = String(at + 1).padStart(column === 0 ? String(rows).length : digits);
      const text = `${number}) ${words[at]}`;
      line += text + (at + rows < words.length ? indent(column + text.length, column + cell) : '');
    }
    return `${line}\n`;
  });
  return lines.join('');
}

/** Reads a line at the PS3 prompt; undefined at end of input. An empty line redisplays the menu. */
function* readChoice(
  shell: Shell,
  io: ShellIo,
  words: readonly string[],
  isListed: boolean,
): ShellProgram<string | undefined> {
  for (let shows = isListed; ; shows = true) {
    io.err.push(
      `${shows ? formatMenu(words, Number(shell.parameter('COLUMNS') ?? 80)) : ''}${shell.variables.get('PS3') ?? '#? '}`,
    );
    const typed = yield* readLine(io.input);
    shell.variables.set('REPLY', typed?.line ?? '');
    if (!typed) io.out.push('\n');
    if (typed?.line !== '') return typed?.line;
  }
}

/**
 * Builds the per-iteration step of `select`, which reads a number and stores the chosen item in the variable `name`.
 */
export function createSelectPrompt(
  shell: Shell,
  io: ShellIo,
  name: string,
  words: readonly string[],
): () => ShellProgram<boolean> {
  let isListed = true;
  return function* () {
    const chosen = words.length === 0 ? undefined : yield* readChoice(shell, io, words, isListed);
    isListed = false;
    if (chosen !== undefined) shell.variables.set(name, words[Number(chosen) - 1] ?? '');
    return chosen !== undefined;
  };
}
