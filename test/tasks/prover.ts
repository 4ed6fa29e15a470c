// The two parts of a task's proof, which start from one setup.
import type { Chain } from '#practice/why/types.ts';

export interface TaskProver {
  /** Runs the basic proofs, which include the task's start and its solution. */
  prove(): void;
  /** Runs the slow proofs that CI leaves out. For a fault, it returns the answer of `why`. */
  proveInDepth?(): Chain | undefined;
}
