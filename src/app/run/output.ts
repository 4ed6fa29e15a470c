// Buffers a command's output until the cluster is saved and unlocked. The user never sees `created` for a change that a
// power failure could lose, and the next command in a pipe finds the cluster unlocked.

import { writeError, writeOut } from '../system/stdio.ts';

/** The buffer limit. A command that exceeds it pauses to flush. */
const maxBufferedLength = 4 * 1024 * 1024;

type Write = (text: string) => void;

export class BufferedOutput {
  private chunks: [write: Write, texts: string[]][] = [];
  private length = 0;

  /** `pause` must save the cluster, call `show`, and resume. */
  constructor(private readonly pause: () => void) {}

  readonly out = (text: string): void => this.append(writeOut, text);
  readonly error = (text: string): void => this.append(writeError, text);

  append(write: Write, text: string): void {
    const last = this.chunks.at(-1);
    if (last?.[0] === write) last[1].push(text);
    else this.chunks.push([write, [text]]);
    this.length += text.length;
    if (this.length > maxBufferedLength) this.pause();
  }

  /** Flushes the buffered output in order. */
  show(): void {
    const { chunks: said } = this;
    this.chunks = [];
    this.length = 0;
    for (const [write, texts] of said) write(texts.join(''));
  }
}
