// The saved result of the verification proof: which command of a task's Verify step reveals which `wrong` script.
import saved from './revealedMistakes.json' with { type: 'json' };

/**
 * By the name of the script in `Lab.wrong`, the position of the first revealing command in the result of
 * `runVerification`, or null if there is none. Scripts that are outside the proof are missing.
 */
export type RevealedMistakes = Readonly<Record<string, number | null>>;

/**
 * By ID: the first variant of each written lab, and one generated task for each goal and level. For another variant or
 * seed, call `findRevealingCommands`. `npx tsx scripts/verifications.ts` updates the file.
 */
export const revealedMistakes: Readonly<Record<string, RevealedMistakes>> = saved;
