// A host's systemd journal, limited to the most recent entries of each unit. A recurring message is stored once.
import { withKlogTime } from '#lib/go/klog.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { HostState, JournalEntry } from './state.ts';

const maxEntriesPerUnit = 300;
/** How many occurrences of one recurring message are shown, besides the first. */
const maxRepeats = 1_000;

/** When a stored entry was last logged. */
export const lastOccurrenceOf = ({ at, repeat }: JournalEntry): Instant => repeat?.until ?? at;

/**
 * Appends a journal entry. By convention, systemd logs with PID 1 and the kernel with PID 0. Kernel messages from the
 * current boot are evicted last, because the real kernel keeps them in a separate ring buffer.
 */
export function appendJournalEntry(host: HostState, at: Instant, entry: Omit<JournalEntry, 'at' | 'boot'>): void {
  host.journal ??= [];
  host.journal.push({ at, boot: host.facts.bootID, ...entry });
  if (host.journal.length <= maxEntriesPerUnit) return;

  const own = host.journal.filter(({ unit }) => unit === entry.unit);
  if (own.length <= maxEntriesPerUnit) return;

  const ageOf = (each: JournalEntry): number =>
    each.from === 'kernel' && each.boot === host.facts.bootID ? -1 : at - lastOccurrenceOf(each);
  const oldest = own.reduce((found, each) => (ageOf(each) > ageOf(found) ? each : found));
  host.journal.splice(host.journal.indexOf(oldest), 1);
}

/** Returns the journal as its readers see it: in order of time, with every occurrence of a recurring message. */
export function readJournal({ journal = [] }: Pick<HostState, 'journal'>): JournalEntry[] {
  const entries = journal.flatMap(({ repeat, ...entry }) => {
    if (!repeat) return linesOfEntry(entry);
    const count = Math.min(Math.floor((repeat.until - entry.at) / repeat.every), maxRepeats);
    const times = Array.from({ length: count }, (_, i) => repeat.until - (count - 1 - i) * repeat.every);
    return [entry, ...times.map((at) => ({ ...entry, at, text: withKlogTime(entry.text, at) }))];
  });
  return journal.some(({ repeat }) => repeat) ? entries.sort((a, b) => a.at - b.at) : entries;
}

/** Splits a kernel entry into one entry per line. Entries from other sources are already single lines. */
export function linesOfEntry(entry: JournalEntry): JournalEntry[] {
  if (entry.from !== 'kernel') return [entry];
  return entry.text.split('\n').map((line) => {
    const [, priority, text = line] = /^<(\d)>(.*)$/s.exec(line) ?? [];
    return { ...entry, text, ...(priority === undefined ? {} : { priority: Number(priority) }) };
  });
}
