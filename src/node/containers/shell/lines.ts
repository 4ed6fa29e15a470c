// A program's raw output chunks, and their conversion to log lines.
import type { Instant } from '#lib/sim/index.ts';
import type { OpenLines, ProgramLogLine } from '../program.ts';

export interface ContainerOutputChunk {
  at: Instant;
  text: string;
  stream: 'stdout' | 'stderr';
  /** Set for a notice of the lab, which the program did not write. */
  isNotice?: true;
}

const streams = ['stdout', 'stderr'] as const;

/**
 * Assembles chunks into lines, each with the time at which it was completed. An unterminated last line is emitted at
 * `end` (by default the time of the last chunk), unless the program is still running.
 */
export function chunksToLines(
  chunks: readonly ContainerOutputChunk[],
  open: OpenLines = {},
  end: Instant | 'goes on' | undefined = chunks.at(-1)?.at,
): ProgramLogLine[] {
  const lines: ProgramLogLine[] = [];
  const partial = { stdout: open.stdout ?? '', stderr: open.stderr ?? '' };
  for (const { at, text, stream } of chunks) {
    const parts = (partial[stream] + text).split('\n');
    partial[stream] = parts.pop() as string;
    for (const part of parts) lines.push({ at, text: part, stream });
  }
  if (typeof end === 'number')
    for (const stream of streams) if (partial[stream]) lines.push({ at: end, text: partial[stream], stream });
  return lines;
}
