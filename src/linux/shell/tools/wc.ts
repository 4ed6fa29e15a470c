// The `wc` command: counts lines, words, characters and bytes.

import { byteLength, characterCount } from '../bytes.ts';
import type { ShellCommand } from '../machine.ts';
import type { InputSource } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { defineTool, isDirectory, openOperand } from './tool.ts';

type Counts = Record<'l' | 'w' | 'c' | 'm' | 'L', number>;

/** Counts incrementally, because the input may be too large to hold in memory. */
function* countStream(source: InputSource, wanted: readonly string[]): ShellProgram<Counts> {
  const counts: Counts = { l: 0, w: 0, c: 0, m: 0, L: 0 };
  let inWord = false;
  let column = 0;
  for (let text = yield* source.read(); text !== undefined; text = yield* source.read()) {
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) counts.l += 1;
    counts.c += byteLength(text);
    if (wanted.includes('m')) counts.m += characterCount(text);
    if (wanted.includes('w')) {
      const words = text.match(/\S+/g)?.length ?? 0;
      counts.w += words - (inWord && /^\S/.test(text) ? 1 : 0);
      inWord = /\S$/.test(text);
    }
    if (!wanted.includes('L')) continue;
    for (const [i, line] of text.split('\n').entries()) {
      column = (i === 0 ? column : 0) + line.length;
      counts.L = Math.max(counts.L, column);
    }
  }
  return counts;
}

export const wc: ShellCommand = defineTool(
  ['l|lines', 'w|words', 'c|bytes', 'm|chars', 'L|max-line-length', '!files0-from='],
  function* (call, options) {
    const chosen = (['l', 'w', 'm', 'c', 'L'] as const).filter((name) => options.has(name));
    const wanted: (keyof Counts)[] = chosen.length > 0 ? chosen : ['l', 'w', 'c'];
    const all: { name: string; counts: Counts }[] = [];
    let status = 0;
    for (const name of options.words.length > 0 ? options.words : ['-']) {
      const source = openOperand(call, name);
      if (!source) status = 1;
      if (source) all.push({ name, counts: yield* countStream(source, wanted) });
      // A directory is listed with zero counts.
      else if (isDirectory(call, name)) all.push({ name, counts: { l: 0, w: 0, c: 0, m: 0, L: 0 } });
    }

    const total: Counts = { l: 0, w: 0, c: 0, m: 0, L: 0 };
    for (const { counts } of all) for (const key of wanted) total[key] += counts[key];

    const rows = [...all, ...(options.words.length > 1 ? [{ name: 'total', counts: total }] : [])];
    const hasDirectory = options.words.some((name) => isDirectory(call, name));

    // The column width is the number of digits in the total byte count, or 7 if the size is not known in advance.
    const single = wanted.length === 1 && rows.length === 1;
    const bytes = all.reduce((sum, { counts }) => sum + counts.c, 0);
    const chooseWidth = (): number => {
      if (single) return 1;
      if (call.shell.machine.tools === 'busybox') return 9;
      if ((options.words.length === 0 && !call.input.isFile) || options.words.includes('-') || hasDirectory) return 7;
      return String(bytes).length;
    };
    const width = chooseWidth();
    for (const { name, counts } of rows)
      call.out.push(
        `${wanted.map((key) => String(counts[key]).padStart(width)).join(' ')}${options.words.length > 0 ? ` ${name}` : ''}\n`,
      );

    return status;
  },
);
