// Completion indexes of Indexed Jobs: parsing, formatting and choosing the next ones to run.
import type { Job, Pod } from '../../apis/types.ts';

export const indexAnnotation = 'batch.kubernetes.io/job-completion-index';

export const isIndexed = (job: Job): boolean => job.spec.completionMode === 'Indexed';
export const completionIndexOf = (pod: Pod): number => Number(pod.metadata.annotations?.[indexAnnotation] ?? -1);

/** Parses an index list such as `0,2-4`. */
export function parseIndexes(text: string | undefined): Set<number> {
  const found = new Set<number>();
  for (const part of (text ?? '').split(',').filter(Boolean)) {
    const [first = 0, last = first] = part.split('-').map(Number);
    for (let i = first; i <= last; i++) found.add(i);
  }
  return found;
}

/** Formats indexes as `0,2-4`. Like upstream, writes a run of only two with a comma. */
export function formatIndexes(indexes: Iterable<number>): string {
  const sorted = [...new Set(indexes)].sort((a, b) => a - b);
  const parts: string[] = [];
  for (let i = 0; i < sorted.length;) {
    let end = i;
    while (end + 1 < sorted.length && sorted[end + 1] === (sorted[end] as number) + 1) end++;
    if (end === i) parts.push(`${sorted[i]}`);
    else parts.push(end === i + 1 ? `${sorted[i]},${sorted[end]}` : `${sorted[i]}-${sorted[end]}`);
    i = end + 1;
  }
  return parts.join(',');
}

/** Returns the lowest `count` indexes that are not in `taken`. */
export function nextIndexes(count: number, completions: number, used: ReadonlySet<number>): number[] {
  const next: number[] = [];
  for (let i = 0; i < completions && next.length < count; i++) if (!used.has(i)) next.push(i);
  return next;
}
