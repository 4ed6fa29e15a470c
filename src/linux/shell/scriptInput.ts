// Runs the script on a shell's standard input. Like bash, it reads no further than the command that it runs, so a program
// that the script starts, such as `sudo -i`, reads the following lines.
import { parse } from 'unbash';
import { type InputSource, readLine, TextSource } from './streams.ts';
import { findSyntaxError, findUnterminatedHereDoc, isIncompleteCommand } from './syntax.ts';
import type { ShellProgram } from './tasks.ts';
import type { Shell, ShellIo } from './types.ts';

/** Returns the lines of the next command, with the comments before it. Empty at end of input. */
function* readCommand(input: InputSource): ShellProgram<string[]> {
  const lines: string[] = [];
  let delimiter: string | undefined;
  for (let next = yield* readLine(input); next; next = yield* readLine(input)) {
    lines.push(next.line);
    // These lines cannot complete a command, and parsing after each would make a long here-document slow.
    if (delimiter === undefined ? /^\s*(#[^'"`)]*)?$/.test(next.line) : next.line.trim() !== delimiter) continue;
    const text = lines.join('\n');
    if (!isIncompleteCommand(text)) break;
    delimiter = findUnterminatedHereDoc(parse(`${text}\n`))?.delimiter;
  }
  return lines;
}

/**
 * Returns the body of a `{ ... } < /dev/null` that only keeps its commands from reading the script, so that each can be
 * reported to `runCommand`. `cka-lab solution --script` prints this form.
 */
function findGroupBody(text: string): string | undefined {
  const body = /^\{\n(.+\n)\} *< *\/dev\/null\n$/s.exec(text)?.[1];
  return body && !findSyntaxError(text) && !findSyntaxError(body) ? body : undefined;
}

export const runScriptFromInput = (shell: Shell, io: ShellIo): ShellProgram<number> =>
  runCommands(shell, io, io.input, io.input, 0);

function* runCommands(
  shell: Shell,
  io: ShellIo,
  script: InputSource,
  observer: InputSource,
  linesBefore: number,
): ShellProgram<number> {
  // Empty lines stand for the earlier commands, so that messages have the right line numbers.
  let padding = '\n'.repeat(linesBefore);
  while (!shell.ended) {
    const lines = yield* readCommand(script);
    if (lines.every((line) => /^\s*(#.*)?$/.test(line))) {
      if (lines.length === 0) break;
    } else {
      const text = `${lines.join('\n')}\n`;
      const body = observer.runCommand && findGroupBody(text);
      if (body)
        yield* runCommands(
          shell,
          { ...io, input: new TextSource() },
          new TextSource(body),
          observer,
          padding.length + 1,
        );
      else {
        const program = shell.guarded(padding + text, io);
        shell.status = yield* observer.runCommand?.(text, shell, program) ?? program;
      }
      if (findSyntaxError(text)) break;
    }
    padding += '\n'.repeat(lines.length);
  }
  return shell.status;
}
