// kubectl logs: prints container logs.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isNotFound } from '#kubernetes/apimachinery/status.ts';
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../../call.ts';
import { comparePodsForLogging, isPod, podRunningTimeout, waitForPodsOf } from '../../pods.ts';
import { buildResources, type ResourceInfo } from '../../resources/index.ts';
import { followContainerLogs, printContainerLog } from './consume.ts';
import { buildLogQuery, validateLogOptions } from './options.ts';
import { type ContainerLogStream, type LogContainerSelection, selectLogStreams } from './streams.ts';

const usage =
  "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command";

function checkArguments(call: KubectlCall): void {
  const { args, flags } = call;
  const selector = flags.string('selector');
  if (args.length > 2 || (args.length === 0 && !selector)) throw usageError(call, usage);
  if (args.length === 1 && selector) throw usageError(call, 'only a selector (-l) or a POD name is allowed');
}

/** Returns the named object, or the list of Pods that match the selector. */
function* findObject(call: KubectlCall): Program<ResourceInfo> {
  const { args, flags } = call;
  const selector = flags.string('selector');
  const named = args[0] ? { resourceNames: { resource: 'pods', names: args.slice(0, 1) } } : {};
  const result = yield* buildResources(call, {
    ...(selector ? { args: ['pods'] } : named),
    labelSelector: selector,
    singleResourceType: true,
  });
  try {
    return result.infos()[0] as ResourceInfo;
  } catch (error) {
    if (!isNotFound(error)) throw error;
    throw new CommandError(
      `error from server (NotFound): ${errorMessage(error)} in namespace ${goQuote(call.factory.namespace().namespace)}`,
    );
  }
}

/** Returns the Pods whose logs to print. There are several only with a selector or --all-pods. */
function* findPods(call: KubectlCall, info: ResourceInfo): Program<KubeObject[]> {
  if (info.object.items) return info.object.items;
  if (isPod(info)) return [info.object];
  const pods = yield* waitForPodsOf(
    call,
    info,
    comparePodsForLogging,
    call.flags.duration('pod-running-timeout'),
    'cannot get the logs from',
  );
  const [first] = pods as [KubeObject, ...KubeObject[]];
  if (call.flags.bool('all-pods')) return pods;
  if (pods.length > 1) call.printError(`Found ${pods.length} pods, using pod/${first.metadata.name}`);
  return [first];
}

function* run(call: KubectlCall): Program<number> {
  checkArguments(call);
  const { flags, args } = call;
  podRunningTimeout(call);

  const query = buildLogQuery(call);
  const info = yield* findObject(call);
  if (info.object.items?.length === 0)
    call.printError(`No resources found in ${call.factory.namespace().namespace} namespace.`);

  const container = args[1] ?? flags.string('container');
  validateLogOptions(call, container);

  const selection: LogContainerSelection = {
    container,
    all: flags.bool('all-containers'),
    quiet: flags.bool('all-pods'),
  };
  const streams: ContainerLogStream[] = (yield* findPods(call, info)).flatMap((pod) =>
    selectLogStreams(call, pod, selection),
  );
  const limit = flags.int('max-log-requests');
  if (!flags.bool('follow')) {
    for (const stream of streams) printContainerLog(call, stream, query);
    return 0;
  }

  if (streams.length > 1 && streams.length > limit) {
    throw new CommandError(
      `you are attempting to follow ${streams.length} log streams, but maximum allowed concurrency is ${limit}, use --max-log-requests to increase the limit`,
    );
  }

  yield* followContainerLogs(call, streams, query, flags.duration('pod-running-timeout'));
  return 0;
}

export const logs: KubectlVerb = { command: 'logs', run };
