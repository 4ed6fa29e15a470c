// How well something is remembered over time, according to the FSRS-6 algorithm with its default parameters.
import type { Grade } from 'ts-fsrs';
import {
  computeDecayFactor,
  FSRS6_DECAY,
  FSRS6_DEFAULT_WEIGHTS,
  FSRS6_MODEL_BOUNDS,
  FSRS6Algorithm,
} from 'ts-fsrs/models/fsrs-6';
import type { Instant } from '#lib/sim/index.ts';

export const dayLength = 24 * 3600_000;

/** A review is due when the probability of recall drops to this value. */
const dueRecall = 0.85;

/** The values of `Rating` in ts-fsrs. Importing them would bundle all of its schedulers. */
export const grades = { again: 1, hard: 2, good: 3, easy: 4 } as const satisfies Record<string, Grade>;

export interface Memory {
  /** The number of days in which the probability of recall drops to 90%. */
  stability: number;
  difficulty: number;
  /** When it was last reviewed. */
  at: Instant;
}

/** Short-term scheduling is disabled, because it rewards repetition on the same day. */
const algorithm = new FSRS6Algorithm([...FSRS6_DEFAULT_WEIGHTS], false, FSRS6_MODEL_BOUNDS);

const { decay, factor } = computeDecayFactor(FSRS6_DECAY);

/** The days until a review is due, per day of stability. The algorithm's own intervals are whole days. */
const dueFactor = (dueRecall ** (1 / decay) - 1) / factor;

const daysSince = ({ at }: Memory, now: Instant): number => Math.max(0, now - at) / dayLength;

/** `share` is from 0 to 1. A partial review moves the memory only that far toward the result of a full one. */
export function reviewMemory(memory: Memory | undefined, at: Instant, grade: Grade, share = 1): Memory {
  if (!memory) return { ...algorithm.next_state(null, 0, grade), at };
  const reviewed = { ...algorithm.next_state(memory, daysSince(memory, at), grade), at };
  const blend = (key: keyof Memory): number => memory[key] + share * (reviewed[key] - memory[key]);
  return { stability: blend('stability'), difficulty: blend('difficulty'), at: blend('at') };
}

/** The probability of recall, from 0 to 1. */
export const recallOf = (memory: Memory, now: Instant): number =>
  algorithm.forgetting_curve(daysSince(memory, now), memory.stability);

export const dueTimeOf = ({ at, stability }: Memory): Instant => Math.round(at + stability * dueFactor * dayLength);
