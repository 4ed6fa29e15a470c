// How well something is remembered over time, according to the FSRS algorithm with its default parameters.
import { type FSRSAlgorithm, fsrs, type Grade } from 'ts-fsrs';
import type { Instant } from '#lib/sim/index.ts';

export const dayLength = 24 * 3600_000;

/** A review is due when the probability of recall drops to this value. */
const dueRecall = 0.85;

/** The values of `Rating` in ts-fsrs. Importing the enum would load the package at startup. */
export const grades = { again: 1, hard: 2, good: 3, easy: 4 } as const satisfies Record<string, Grade>;

export interface Memory {
  /** The number of days in which the probability of recall drops to 90%. */
  stability: number;
  difficulty: number;
  /** When it was last reviewed. */
  at: Instant;
}

let instance: FSRSAlgorithm | undefined;

/** Short-term scheduling is disabled, because it rewards repetition on the same day. */
function getAlgorithm(): FSRSAlgorithm {
  instance ??= fsrs({ request_retention: dueRecall, enable_short_term: false });
  return instance;
}

const daysSince = ({ at }: Memory, now: Instant): number => Math.max(0, now - at) / dayLength;

/** `share` is from 0 to 1. A partial review moves the memory only that far toward the result of a full one. */
export function reviewMemory(memory: Memory | undefined, at: Instant, grade: Grade, share = 1): Memory {
  if (!memory) return { ...getAlgorithm().next_state(null, 0, grade), at };
  const reviewed = { ...getAlgorithm().next_state(memory, daysSince(memory, at), grade), at };
  const blend = (key: keyof Memory): number => memory[key] + share * (reviewed[key] - memory[key]);
  return { stability: blend('stability'), difficulty: blend('difficulty'), at: blend('at') };
}

/** The probability of recall, from 0 to 1. */
export const recallOf = (memory: Memory, now: Instant): number =>
  getAlgorithm().forgetting_curve(daysSince(memory, now), memory.stability);

export const dueTimeOf = ({ at, stability }: Memory): Instant =>
  Math.round(at + stability * getAlgorithm().interval_modifier * dayLength);
