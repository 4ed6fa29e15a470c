// kubectl exec and attach.
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { findOrDefaultContainer, podRunningTimeout, requireContainer } from '../../pods.ts';
import { fileOptionsOf } from '../../resources/index.ts';
import { attachTo, resolveAttachTarget } from './attach.ts';
import { assertPodNotCompleted, findAttachablePod, findSingleResource } from './find.ts';
import { negotiateTty, runRemote } from './remote.ts';

interface ExecArguments {
  /** '' if the target comes from a file. */
  resource: string;
  command: readonly string[];
}

/** Parses the target and the command after `--`. Earlier releases ignore other arguments before `--`. */
function readArguments(call: KubectlCall): ExecArguments {
  const { args, argsLenAtDash: dash, flags } = call;
  const hasFiles = flags.list('filename').length > 0;
  const resource = dash === 0 ? '' : (args[0] ?? '');
  const { execRejectsExtraArguments } = clientReleaseOf(call.environment).features;
  const separated = dash >= 0 && !(execRejectsExtraArguments && dash > 1);
  if (!separated && (args.length > 1 || (args.length > 0 && hasFiles)))
    throw usageError(call, 'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead');

  const command = separated ? args.slice(dash) : [];
  if (!resource && !hasFiles) throw new CommandError('pod, type/name or --filename must be specified');
  if (command.length === 0) throw new CommandError('you must specify at least one command for the container');

  return { resource, command };
}

export const exec: KubectlVerb = {
  command: 'exec',
  *run(call): Program<number> {
    const { flags } = call;
    podRunningTimeout(call);

    const { resource, command } = readArguments(call);
    const info = yield* findSingleResource(
      call,
      { files: fileOptionsOf(call), args: resource ? [resource] : [] },
      'cannot exec into multiple objects at a time',
    );
    const pod = yield* findAttachablePod(call, info);
    assertPodNotCompleted(pod, 'exec into a container in');

    const name = flags.string('container');
    const container = name ? requireContainer(pod, name) : findOrDefaultContainer(call, pod, '', flags.bool('quiet'));
    return yield* runRemote(call, {
      pod,
      container: container.spec.name,
      command,
      stdin: flags.bool('stdin'),
      tty: negotiateTty(call),
    });
  },
};

export const attach: KubectlVerb = {
  command: 'attach',
  *run(call): Program<number> {
    const { args, flags } = call;
    if (args.length === 0) throw new CommandError('at least 1 argument is required for attach');
    if (args.length > 2)
      throw new CommandError(
        `expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(' ')}]`,
      );
    podRunningTimeout(call);
    const pod = yield* findAttachablePod(
      call,
      yield* findSingleResource(call, { args }, 'cannot attach to multiple objects at a time'),
    );
    assertPodNotCompleted(pod, 'attach a container in');
    return yield* attachTo(call, resolveAttachTarget(call, pod, flags.string('container')));
  },
};
