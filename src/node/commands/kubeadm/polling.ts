// Polling and retry helpers on the simulated clock.

import { CobraError } from '#clients/cobra/index.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';

/** Polls until the condition holds or the timeout expires, and returns whether it holds. Times are in milliseconds. */
export function* pollUntil(
  call: CommandCall,
  timeoutMs: number,
  condition: () => boolean,
  every = 500,
): ShellProgram<boolean> {
  const machine = machineOf(call);
  for (const end = machine.now() + timeoutMs; machine.now() < end;) {
    if (condition()) return true;
    yield* call.out.drain();
    yield { for: 'instant', at: machine.now() + every };
  }
  return condition();
}

interface RetryOptions {
  timeoutMs?: number;
  every?: number;
  /** Builds the final error message from the last error. */
  formatError?: (reason: string) => string;
}

/** Retries a request until it succeeds or the timeout expires. */
export function* retryUntilTimeout<T>(
  call: CommandCall,
  request: () => T,
  { timeoutMs = 120_000, every, formatError: words = (reason) => reason }: RetryOptions = {},
): ShellProgram<T> {
  let lastError = '';
  let answer: { is: T } | undefined;
  const attempt = (): boolean => {
    try {
      answer = { is: request() };
      return true;
    } catch (error) {
      if (!(error instanceof ApiError || error instanceof CobraError)) throw error;
      lastError = error.message;
      return false;
    }
  };
  yield* pollUntil(call, timeoutMs, attempt, every);
  if (!answer) throw new CobraError(words(lastError));
  return answer.is;
}
