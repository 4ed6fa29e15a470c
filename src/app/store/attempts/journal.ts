// The journal of an attempt: one event per line, which any process can append without a lock. Each line starts with
// its checksum.
import { appendFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { AttemptEvent } from '#practice/review/record.ts';
import { checksum } from '../checksum.ts';

/** A journal of this size accepts no more commands. It holds several thousand commands. */
export const maxJournalSize = 2 * 1024 * 1024;

export const attemptsDirectory = (home: string): string => join(home, 'attempts');

export const attemptDirectory = (home: string, id: number): string => join(attemptsDirectory(home), String(id));

export const journalPath = (directory: string): string => join(directory, 'journal');

export const sizeOfFile = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

export function encodeLine(value: unknown): string {
  const json = JSON.stringify(value);
  return `${checksum(Buffer.from(json))} ${json}\n`;
}

/** Returns undefined if the line is damaged. */
export function decodeLine<Value>(line: string): Value | undefined {
  const json = line.slice(line.indexOf(' ') + 1).trimEnd();
  return line.startsWith(`${checksum(Buffer.from(json))} `) ? JSON.parse(json) : undefined;
}

/**
 * Returns the complete event at the end of a damaged line. A line that was cut has no newline, so the next event
 * follows it directly.
 */
function findAppendedEvent(line: string): AttemptEvent | undefined {
  const start = line.lastIndexOf(' {"type":');
  const json = line.slice(start + 1).trimEnd();
  return start > 0 && line.endsWith(String(checksum(Buffer.from(json))), start) ? JSON.parse(json) : undefined;
}

/** Skips damaged lines. The text after the last newline is an event that another process is still writing. */
export function decodeJournal(text: string): { events: AttemptEvent[]; hasGaps: boolean } {
  let hasGaps = false;
  const events = text
    .split('\n')
    .slice(0, -1)
    .flatMap((line) => {
      const event = decodeLine<AttemptEvent>(line);
      hasGaps ||= !event;
      return event ?? findAppendedEvent(line) ?? [];
    });
  return { events, hasGaps };
}

/** Returns the number of bytes written. Throws if the record has been deleted. */
export function appendEvent(directory: string, event: AttemptEvent): number {
  const path = journalPath(directory);
  if (statSync(path).size >= maxJournalSize) return 0;
  const bytes = Buffer.from(encodeLine(event));
  appendFileSync(path, bytes);
  return bytes.length;
}
