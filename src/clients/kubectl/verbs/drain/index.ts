// kubectl cordon, uncordon and drain: take nodes out of service and return them to it.

import { parseSelector } from '#kubernetes/apimachinery/labels.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ignoreNotFound } from '#kubernetes/apimachinery/status.ts';
import { joinErrorMessages, toError } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { getDryRunStrategy } from '../../printers/index.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { checkPodDeleted, deleteOptions, evictAll, podPath } from './evict.ts';
import { podsToDelete } from './filters.ts';
import { findNodes, printOperationResult, setUnschedulable } from './nodes.ts';

const pollIntervalMs = 1000;

const cordoning = (command: string, desired: boolean): KubectlVerb => ({
  command,
  asksFirst: 'server',
  *run(call): Program<number> {
    setUnschedulable(call, yield* findNodes(call), desired);
    return 0;
  },
});

export const cordon = cordoning('cordon', true);
export const uncordon = cordoning('uncordon', false);

/** --disable-eviction: deletes the Pods directly, bypassing PodDisruptionBudgets. */
function* deleteAll(call: KubectlCall, pods: readonly KubeObject[], timeout: number): Program<void> {
  const isDryRun = getDryRunStrategy(call) === 'server';
  for (const pod of pods) {
    ignoreNotFound(() =>
      call.factory.request('DELETE', podPath(pod), {
        body: { kind: 'DeleteOptions', apiVersion: 'v1', ...deleteOptions(call) },
        query: isDryRun ? { dryRun: 'All' } : {},
      }),
    );
  }
  if (isDryRun) return;
  const end = call.environment.now() + timeout;
  for (let left = [...pods]; ;) {
    left = left.filter((pod) => !checkPodDeleted(call, pod, 'deleted', 'deletion failed'));
    if (left.length === 0) return;
    if (call.environment.now() >= end) throw new CommandError('context deadline exceeded');
    yield { for: 'instant', at: Math.min(end, call.environment.now() + pollIntervalMs) };
  }
}

function* removeAll(call: KubectlCall, pods: readonly KubeObject[]): Program<void> {
  const timeout = call.flags.duration('timeout') || Number.POSITIVE_INFINITY;
  if (call.flags.bool('disable-eviction')) {
    yield* deleteAll(call, pods, timeout);
    return;
  }
  const errors = yield* evictAll(call, pods, timeout);
  if (errors.length > 0) throw new AggregateError(errors);
}

/** Formats multiple errors in brackets without duplicates, like utilerrors.Aggregate. */
function formatError(error: Error): string {
  const texts =
    error instanceof AggregateError
      ? [...new Set((error.errors as Error[]).map(({ message }) => message))]
      : [error.message];
  return joinErrorMessages(texts);
}

function reportPendingPods(call: KubectlCall, node: string, error: Error): void {
  const { pods, errors } = podsToDelete(call, node);
  if (pods.length > 0) {
    call.printError(`There are pending pods in node ${goQuote(node)} when an error occurred: ${formatError(error)}`);
    for (const { metadata } of pods) call.printError(`pod/${metadata.name}`);
  }
  if (errors.length > 0)
    call.environment.stderr(
      `Following errors occurred while getting the list of pods to delete:\n${formatError(new AggregateError(errors))}`,
    );
}

function* drainOne(call: KubectlCall, { name }: ResourceInfo): Program<void> {
  const { pods, warning, errors } = podsToDelete(call, name);
  if (errors.length > 0) throw new AggregateError(errors);
  if (warning) call.printError(`Warning: ${warning}`);
  if (getDryRunStrategy(call) === 'client') {
    for (const { metadata } of pods) call.print(`evicting pod ${metadata.namespace}/${metadata.name} (dry run)`);
    return;
  }
  try {
    yield* removeAll(call, pods);
  } catch (error) {
    reportPendingPods(call, name, toError(error));
    throw error;
  }
}

function checkPodSelector({ flags }: KubectlCall): void {
  try {
    parseSelector(flags.string('pod-selector'));
  } catch {
    throw new CommandError('--pod-selector=<pod_selector> must be a valid label selector');
  }
}

export const drain: KubectlVerb = {
  command: 'drain',
  asksFirst: 'server',
  *run(call): Program<number> {
    checkPodSelector(call);
    const infos = yield* findNodes(call);
    setUnschedulable(call, infos, true);

    const failures: Error[] = [];
    const remaining: string[] = [];
    for (const info of infos) {
      try {
        yield* drainOne(call, info);
        printOperationResult(call, info.object, 'drained');
      } catch (error) {
        call.printError(
          `error: unable to drain node ${goQuote(info.name)} due to error: ${formatError(toError(error))}, continuing command...`,
        );
        failures.push(toError(error));
        remaining.push(info.name);
      }
    }

    if (remaining.length > 0)
      call.printError(['There are pending nodes to be drained:', ...remaining.map((name) => ` ${name}`)].join('\n'));
    if (failures.length > 0) throw new AggregateError(failures);

    return 0;
  },
};
