// Attaches to a container and streams its output from now until it exits.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { ExecResponse } from '#kubernetes/client/index.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { CommandError, type KubectlCall, type Program } from '../../call.ts';
import { findOrDefaultContainer, type PodContainerRef } from '../../pods.ts';
import { followContainerLogs } from '../logs/consume.ts';
import { negotiateTty, type RemoteSessionInput, runRemoteSession, toStreamError } from './remote.ts';

/** How long to wait for the container to start, in milliseconds. */
const startTimeoutMs = 60_000;

export interface AttachTarget {
  pod: KubeObject;
  container: PodContainerRef;
}

export function resolveAttachTarget(call: KubectlCall, pod: KubeObject, name: string): AttachTarget {
  return withErrorPrefix(
    'cannot attach to the container: ',
    () => ({ pod, container: findOrDefaultContainer(call, pod, name, call.flags.bool('quiet')) }),
    CommandError,
  );
}

const notice = [
  'All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.',
  "If you don't see a command prompt, try pressing enter.",
].join('\n');

interface AttachResponse extends ExecResponse {
  /** The process does not read stdin, so the client follows the container's log instead. */
  follow?: true;
}

function send(
  call: KubectlCall,
  { pod, container }: AttachTarget,
  tty: boolean,
  input: RemoteSessionInput,
): AttachResponse {
  const { name, namespace } = pod.metadata;
  const query = {
    container: container.spec.name,
    ...(readsInput(call, container) ? { stdin: 'true' } : {}),
    stdout: 'true',
    ...(tty ? { tty: 'true' } : { stderr: 'true' }),
  };
  try {
    return call.factory.request('POST', `/api/v1/namespaces/${namespace}/pods/${name}/attach`, { query, body: input });
  } catch (error) {
    throw toStreamError(error);
  }
}

const readsInput = ({ flags }: KubectlCall, { spec }: PodContainerRef): boolean =>
  flags.bool('stdin') && spec.stdin === true;

/**
 * Forwards input to the container's process, or follows its log if it reads no input. `fromStart` shows the log from
 * the beginning.
 */
export function* attachTo(call: KubectlCall, attachment: AttachTarget, fromStart = false): Program<number> {
  const { pod, container } = attachment;
  const { spec } = container;
  const quiet = call.flags.bool('quiet');
  let tty = false;
  if (call.flags.bool('tty') && !spec.tty) {
    if (!quiet) call.printError(`error: Unable to use a TTY - container ${spec.name} did not allocate one`);
  } else tty = negotiateTty(call);

  if (!quiet) call.printError(notice);
  const first = send(call, attachment, tty, {});
  if (first.follow)
    yield* followContainerLogs(
      call,
      [{ pod, container: spec.name }],
      { attached: 'true', ...(fromStart ? {} : { tailLines: '0' }) },
      startTimeoutMs,
    );
  else yield* runRemoteSession(call, first, (input) => send(call, attachment, tty, input));

  const hint = tty && !quiet ? reattachHint(attachment) : undefined;
  if (hint) call.print(hint);
  return 0;
}

/** Returns the hint on how to reattach, if that is possible. */
function reattachHint({ pod, container }: AttachTarget): string | undefined {
  const command = `'kubectl attach ${pod.metadata.name} -c ${container.spec.name} -i -t'`;
  if (container.list === 'ephemeralContainers')
    return `Session ended, the ephemeral container will not be restarted but may be reattached using ${command} if it is still running`;
  return pod.spec.restartPolicy === 'Always'
    ? `Session ended, resume using ${command} command when the pod is running`
    : undefined;
}
