// The simulation's event queue. It records which process reconciles which key and when, but never the action to take.
import { findPartitionPoint } from '../search.ts';

/** A point in simulated time: milliseconds since 1970-01-01T00:00:00Z. */
export type Instant = number;

/** The clock counts whole milliseconds. Rounding up ensures that what a process waits for is due when it runs. */
export const roundInstant = (at: number): Instant => Math.ceil(at);

/** One scheduled reconcile. `failures` counts its consecutive failed attempts. */
export interface EventQueueEntry {
  at: Instant;
  seq: number;
  process: string;
  key: string;
  failures?: number;
}

const isEarlier = (a: EventQueueEntry, b: EventQueueEntry): boolean => a.at < b.at || (a.at === b.at && a.seq < b.seq);

/**
 * Entries are ordered by time, then by insertion. Of two entries for the same process and key, only the earlier is
 * kept.
 */
export class EventQueue {
  private readonly entriesByKey = new Map<string, EventQueueEntry>();

  /** `entries` is part of the saved cluster state and is kept sorted in place. */
  constructor(private readonly entries: EventQueueEntry[]) {
    for (const entry of entries) this.entriesByKey.set(`${entry.process}\n${entry.key}`, entry);
  }

  enqueue(entry: EventQueueEntry): void {
    entry.at = roundInstant(entry.at);
    const name = `${entry.process}\n${entry.key}`;
    const known = this.entriesByKey.get(name);
    if (known) {
      if (known.at <= entry.at) return;
      this.entries.splice(this.entries.indexOf(known), 1);
    }
    this.entriesByKey.set(name, entry);
    this.entries.splice(this.insertionIndex(entry), 0, entry);
  }

  /** Removes and returns the earliest entry that is due at or before `until`. */
  popDue(until: Instant): EventQueueEntry | undefined {
    const first = this.entries[0];
    if (!first || first.at > until) return undefined;
    this.entries.shift();
    this.entriesByKey.delete(`${first.process}\n${first.key}`);
    return first;
  }

  /** Postpones all entries of a process that are due before `until`. */
  postponeProcess(name: string, until: Instant): void {
    for (const entry of this.entries) if (entry.at < until && entry.process === name) entry.at = roundInstant(until);
    this.entries.sort((a, b) => a.at - b.at || a.seq - b.seq);
  }

  /** Moves the matching entries that are due later to `now`. They keep their count of failures. */
  expedite(matches: (entry: EventQueueEntry) => boolean, now: Instant): void {
    for (const entry of this.entries) if (entry.at > now && matches(entry)) entry.at = now;
    this.entries.sort((a, b) => a.at - b.at || a.seq - b.seq);
  }

  next(): EventQueueEntry | undefined {
    return this.entries[0];
  }

  /** Removes all entries of a process, for example when it exits. */
  drop(process: string): void {
    for (let i = this.entries.length - 1; i >= 0; i--) {
      const entry = this.entries[i];
      if (entry?.process !== process) continue;
      this.entries.splice(i, 1);
      this.entriesByKey.delete(`${entry.process}\n${entry.key}`);
    }
  }

  private insertionIndex(entry: EventQueueEntry): number {
    return findPartitionPoint(this.entries, (other) => isEarlier(other, entry));
  }
}
