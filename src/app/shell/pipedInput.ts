// Passes this process's standard input to a command on a simulated host when it does not run in the app's terminal.
import { type ShellProgram, TextSource } from '#linux/shell/index.ts';
import { readStdinChunk } from '../system/stdio.ts';

export class PipedInput extends TextSource {
  /** The driver resumes the wait with the next chunk from `stdinChunks`. */
  override *read(): ShellProgram<string | undefined> {
    return (yield* super.read()) ?? ((yield { for: 'line' }) as string | undefined);
  }
}

/** Reads on demand, so that unread input remains available to the next process. */
export const stdinChunks = { next: async (): Promise<string | undefined> => readStdinChunk() };

/** Reads a script without the CRLF line endings and the byte order mark that Windows PowerShell adds to a pipe. */
export function createScriptReader(read: () => string | undefined = readStdinChunk): typeof stdinChunks {
  return {
    async next() {
      let text = read();
      while (text?.endsWith('\r')) {
        const more = read();
        if (more === undefined) break;
        text += more;
      }
      return text?.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
    },
  };
}
