// Counts the work that the simulator does, which limits a script that computes without letting simulated time pass.
// Each report of work is also a point at which the user can cancel a long computation.

/** In units of about one shell builtin. */
export const workCosts = { command: 1, reconcile: 80, request: 200, schedulerYield: 20, character: 1 / 128 } as const;

/** Thrown by a cancelable computation that the user has canceled. */
export class CanceledError extends Error {
  constructor() {
    super('canceled');
    this.name = 'CanceledError';
  }
}

let totalWork = 0;
let cancelableDepth = 0;
let cancellation: { isRequested(): boolean; isCanceled: boolean } | undefined;

/** Call before each small piece of a computation that can be long. Throws if the computation is canceled. */
export function spendWork(units: number): void {
  totalWork += Math.floor(units);
  if (!cancellation || cancelableDepth === 0) return;
  cancellation.isCanceled ||= cancellation.isRequested();
  if (cancellation.isCanceled) throw new CanceledError();
}

/** An amount of work that starts to be spent when it is created. */
export class WorkBudget {
  private readonly start = totalWork;

  constructor(private readonly units: number) {}

  get used(): number {
    return totalWork - this.start;
  }

  get isSpent(): boolean {
    return this.used > this.units;
  }
}

/** Runs a user's action. Its cancelable computations call `isRequested` very often. */
export function withCancellation<Result>(isRequested: () => boolean, action: () => Result): Result {
  const outer = cancellation;
  cancellation = { isRequested, isCanceled: false };
  try {
    return action();
  } finally {
    cancellation = outer;
  }
}

/** Runs a computation that may end at any point. It must change only state that its caller discards if it throws. */
export function runCancelable<Result>(compute: () => Result): Result {
  cancelableDepth += 1;
  try {
    spendWork(0);
    const result = compute();
    // Simulated programs catch errors, so a result that was computed after a cancellation is wrong.
    spendWork(0);
    return result;
  } catch (error) {
    throw cancellation?.isCanceled ? new CanceledError() : error;
  } finally {
    cancelableDepth -= 1;
  }
}
