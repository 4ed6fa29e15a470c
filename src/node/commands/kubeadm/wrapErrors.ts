// Adds context to kubeadm errors.

import { CobraError } from '#clients/cobra/index.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { ConfigFileError } from '#kubernetes/componentconfig/errors.ts';

/** Runs a function and prefixes file, API and connection errors with a description of the operation. */
export function wrapErrors<T>(operation: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof ApiError || error instanceof ConfigFileError || error instanceof CobraError)
      throw new CobraError(`${operation}: ${error.message}`);
    throw error;
  }
}
