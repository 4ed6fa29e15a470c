// The `cat` command: concatenates files, optionally numbering lines or showing nonprinting characters.

import { toBytes } from '../bytes.ts';
import type { CommandCall } from '../machine.ts';
import { write } from '../streams.ts';
import type { ShellProgram } from '../tasks.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { defineTool, openOperand } from './tool.ts';

/** Passes each file to `show` in turn. Stdin is streamed as it arrives. */
function* streamFiles(
  call: CommandCall,
  words: readonly string[],
  show: (text: string) => ShellProgram<void>,
): ShellProgram<number> {
  let status = 0;
  for (const name of words.length > 0 ? words : ['-']) {
    const source = openOperand(call, name);
    if (!source) {
      status = 1;
      continue;
    }
    if (
      name !== '-' &&
      call.out.path === call.shell.resolve(name) &&
      (call.shell.machine.files.stat(call.out.path)?.size ?? 0) > 0
    ) {
      status = printToolError(call, `${name}: input file is output file`);
      continue;
    }
    for (let text = yield* source.read(); text !== undefined; text = yield* source.read()) yield* show(text);
  }
  return status;
}

/** Formats a byte as `cat -v` does: `^M`, or `M-BM- ` for the bytes of a non-breaking space. */
const formatNonprinting = (byte: number): string => {
  if (byte >= 128) return `M-${formatNonprinting(byte - 128)}`;
  if (byte < 32) return `^${String.fromCharCode(byte + 64)}`;
  return byte === 127 ? '^?' : String.fromCharCode(byte);
};

const visible = (text: string, options: ToolOptions): string => {
  const all = options.has('A') || (options.has('e') && options.has('t'));
  let out = text;
  if (all || options.has('v') || options.has('e') || options.has('t'))
    out = out.replace(/[^\t\n\x20-\x7e]/gu, (char) => [...toBytes(char)].map(formatNonprinting).join(''));
  if (all || options.has('T') || options.has('t')) out = out.replaceAll('\t', '^I');
  if (all || options.has('E') || options.has('e')) out = out.replaceAll('\n', '$\n');
  return out;
};

export const cat = defineTool(
  [
    'n|number',
    'b|number-nonblank',
    'A|show-all',
    'E|show-ends',
    'T|show-tabs',
    'v|show-nonprinting',
    's|squeeze-blank',
    'u',
    'e',
    't',
  ],
  function* (call, options) {
    let number = 0;
    let fresh = true;
    const numbered = (text: string): string =>
      text.replace(/^.*\n?/gm, (line) => {
        if (line === '') return '';
        const shown = fresh && (options.has('n') || line !== '\n') ? `${String(++number).padStart(6)}\t${line}` : line;
        fresh = line.endsWith('\n');
        return shown;
      });
    const counts = options.has('n') || options.has('b');
    const squeezed = (text: string): string => (options.has('s') ? text.replace(/^\n{2,}/gm, '\n') : text);
    return yield* streamFiles(call, options.words, (text) =>
      write(call.out, visible(counts ? numbered(squeezed(text)) : squeezed(text), options)),
    );
  },
);
