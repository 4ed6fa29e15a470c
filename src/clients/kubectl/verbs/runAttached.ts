// kubectl run with --attach, -i or --rm: streams the new Pod's output, returns its exit status, and optionally deletes
// it.

import { isReady } from '#kubernetes/apimachinery/conditions.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError, isNotFound, notFound } from '#kubernetes/apimachinery/status.ts';
import { isPodTerminal } from '#kubernetes/apis/core/pod/phase.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type Program } from '../call.ts';
import { exitError } from '../errors.ts';
import { buildResourcePath } from '../factory.ts';
import { watchNamed } from '../watch.ts';
import { attachTo, resolveAttachTarget } from './exec/attach.ts';
import { printContainerLog } from './logs/consume.ts';

const isRunningAndReady = ({ status }: Json): boolean => status?.phase === 'Running' && isReady({ status });

/** Waits until the predicate `holds` is true for the Pod, and returns the Pod. */
function* waitForPod(call: KubectlCall, { metadata }: KubeObject, holds: (pod: Json) => boolean): Program<KubeObject> {
  const { name, namespace = '' } = metadata;
  const timeout = call.flags.duration('pod-running-timeout');
  let seen: KubeObject | undefined;
  const onPodUpdate = (pod: Json | undefined): boolean => {
    if (!pod) throw notFound({ group: '', resource: 'pods' }, '');
    seen = pod;
    return holds(pod);
  };
  const mapping = call.factory.mapper().forArgument('pods');
  const isDone = yield* watchNamed(
    call,
    { mapping, namespace, name },
    onPodUpdate,
    timeout > 0 ? call.environment.now() + timeout : undefined,
  );
  if (!isDone || !seen) throw new CommandError('timed out waiting for the condition');

  return seen;
}

function* showOutput(call: KubectlCall, created: KubeObject): Program<void> {
  const pod = yield* waitForPod(call, created, (each) => isPodTerminal(each) || isRunningAndReady(each));
  const attachment = resolveAttachTarget(call, pod, '');
  const log = { pod, container: attachment.container.spec.name };
  printContainerLog(call, log, {});
  if (isPodTerminal(pod)) return;
  try {
    yield* attachTo(call, attachment);
  } catch (error) {
    // A short-lived command may exit before the attach succeeds.
    if (!(error instanceof CommandError || error instanceof ApiError)) throw error;
    call.printError(
      `warning: couldn't attach to pod/${pod.metadata.name}, falling back to streaming logs: ${error.message}`,
    );
    printContainerLog(call, log, {});
  }
}

/** The container's exit status, if the restart policy lets the Pod terminate with it; otherwise 0. */
function* exitStatus(call: KubectlCall, created: KubeObject): Program<number> {
  const policy = created.spec.restartPolicy;
  if (call.flags.bool('leave-stdin-open') || policy === 'Always') return 0;

  const pod = yield* waitForPod(call, created, (each) =>
    policy === 'Never' ? isPodTerminal(each) : each.status?.phase === 'Succeeded',
  );
  if (pod.status.phase === 'Succeeded') return 0;

  const subject = `pod ${pod.metadata.namespace}/${pod.metadata.name}`;
  const ended = pod.status.containerStatuses?.[0]?.state?.terminated;
  if (!ended?.exitCode) throw new CommandError(`${subject} failed with unknown exit code`);

  throw exitError(ended.exitCode, `${subject} terminated (${ended.reason ?? ''})\n${ended.message ?? ''}`);
}

/** For --rm: deletes the created objects, whether or not the command succeeded. */
function deleteCreatedObjects(call: KubectlCall, objects: readonly KubeObject[]): void {
  for (const { apiVersion, kind, metadata } of objects) {
    const path = buildResourcePath(call.factory.mapper().forKind(apiVersion, kind), metadata.namespace, metadata.name);
    try {
      call.factory.request('DELETE', path, {
        body: { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' },
      });
    } catch (error) {
      if (isNotFound(error)) continue;
      throw error;
    }
    if (!call.flags.bool('quiet'))
      call.print(`${kind.toLowerCase()} ${goQuote(metadata.name)} deleted from ${metadata.namespace} namespace`);
  }
}

/** The first element of `created` must be the Pod. */
export function* runAttached(call: KubectlCall, created: readonly KubeObject[]): Program<number> {
  const [pod] = created as [KubeObject];
  try {
    yield* showOutput(call, pod);
    return yield* exitStatus(call, pod);
  } finally {
    if (call.flags.bool('rm')) deleteCreatedObjects(call, created);
  }
}
