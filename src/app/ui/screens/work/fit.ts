// Shortens the task and its notes to the rows of the task pane, without ending in the middle of a sentence.
import { renderRule } from '../../text/rule.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { cutAtSentence } from '../../text/wrap.ts';

/** Lines that are shown or hidden together. */
export interface NotePart {
  lines: readonly string[];
  /** Parts with a higher rank are hidden first. */
  rank: number;
}

/** From this rank on, a part is shown only if the whole task fits too. */
export const optionalRank = 10;

/** A section below the task, such as a check result or a hint. */
export interface TaskNote {
  title: string;
  parts: readonly NotePart[];
}

/** Returns the parts that fit, in their original order. */
function selectParts(parts: readonly NotePart[], height: number): NotePart[] {
  const selected = new Set<NotePart>();
  let used = 0;
  for (const part of parts.toSorted((a, b) => a.rank - b.rank)) {
    used += part.lines.length;
    if (used > height) break;
    selected.add(part);
  }
  return parts.filter((part) => selected.has(part));
}

/** Renders each note below a rule with its title. A note is left out unless those before it are complete. */
export function renderNotes(
  notes: readonly TaskNote[],
  { width, theme }: TextStyle,
  height = Number.POSITIVE_INFINITY,
): string[] {
  const lines: string[] = [];
  for (const { title, parts } of notes) {
    const room = height - lines.length - 1;
    if (room < 1) break;
    const selected = selectParts(parts, room);
    const body =
      selected.length > 0 ? selected.flatMap((part) => part.lines) : cutAtSentence(parts[0]?.lines ?? [], room);
    if (selected.length === 0 && lines.length > 0) break;
    lines.push(renderRule(theme, width, title), ...body);
    if (selected.length < parts.length) break;
  }
  return lines;
}

/** Returns the rows that the notes need without their optional parts. */
export const countEssentialRows = (notes: readonly TaskNote[]): number =>
  notes.length +
  notes.flatMap(({ parts }) => parts.flatMap(({ lines, rank }) => (rank < optionalRank ? lines : []))).length;
