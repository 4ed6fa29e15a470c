// Reports and wraps the errors of crictl's runtime calls.

import { formatKlogHeader } from '#lib/go/klog.ts';
import { seededInt } from '#lib/sim/index.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { CriError } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { UrfaveCommandError } from '../urfave/index.ts';

export type KlogFields = Readonly<Record<string, string | readonly string[]>>;

/** Writes a klog error line. */
function logKlogError(call: CommandCall, sourceLocation: string, message: string, about: KlogFields): void {
  const now = machineOf(call).now();
  const pairs = Object.entries(about).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  const head = formatKlogHeader(
    'E',
    now,
    10_000 + seededInt(50_000, 'crictl', now),
    sourceLocation,
    seededInt(1000, 'klog', now),
  );
  call.err.push(`${head} ${JSON.stringify(message)} ${pairs.join(' ')}\n`);
}

/** The source location that the CRI client logs for each failed request. */
const sourceLocations = {
  'Attach container from runtime service failed': 'remote_runtime.go:701',
  'ContainerStatus from runtime service failed': 'remote_runtime.go:569',
  'Exec cmd from runtime service failed': 'remote_runtime.go:672',
  'ExecSync cmd from runtime service failed': 'remote_runtime.go:636',
  'PortForward from runtime service failed': 'remote_runtime.go:730',
  'PullImage from image service failed': 'remote_image.go:250',
  'ReopenContainerLog from runtime service failed': 'remote_runtime.go:1006',
  'UpdateContainerResources from runtime service failed': 'remote_runtime.go:599',
} as const;

/** Calls the runtime. On an RPC error, logs it as the CRI client does, then rethrows it for crictl to report. */
export function callRuntime<T>(
  call: CommandCall,
  failureMessage: keyof typeof sourceLocations,
  about: KlogFields,
  request: () => T,
): T {
  try {
    return request();
  } catch (error) {
    if (error instanceof CriError)
      logKlogError(call, sourceLocations[failureMessage], failureMessage, { err: error.message, ...about });
    throw error;
  }
}

/** Runs a function and prefixes its error message with a description of the operation. */
export function withErrorContext<T>(operation: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof CriError || error instanceof UrfaveCommandError)
      throw new UrfaveCommandError(`${operation}: ${error.message}`);
    throw error;
  }
}

/** Runs a function for every item, then throws all errors together. */
export function forEachCollectingErrors<T>(all: readonly T[], run: (one: T) => void): void {
  const errors = all.flatMap((one) => {
    try {
      run(one);
      return [];
    } catch (error) {
      if (error instanceof CriError || error instanceof UrfaveCommandError) return [error.message];
      throw error;
    }
  });
  if (errors.length > 0) throw new UrfaveCommandError(errors.join('\n'));
}
