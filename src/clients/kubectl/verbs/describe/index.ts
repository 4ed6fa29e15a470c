// kubectl describe: prints human-readable details of resources.

import { isNotFound } from '#kubernetes/apimachinery/status.ts';
import type { DescribeContext, Describer } from '#kubernetes/apis/describe/contract.ts';
import { describeObject } from '#kubernetes/apis/describe/object.ts';
import { describerFor } from '#kubernetes/apis/describers.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { errorMessage, toError } from '#lib/errors.ts';
import type { KubectlCall, KubectlVerb, Program } from '../../call.ts';
import { buildResourcePath, type RestMapping } from '../../discovery/mapping.ts';
import { clientReleaseOf } from '../../environment.ts';
import { CommandError } from '../../errors.ts';
import {
  buildResources,
  fileOptionsOf,
  hasFiles,
  type ResourceBuilderOptions,
  type ResourceInfo,
} from '../../resources/index.ts';

const noType =
  'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.\n';

function optionsOf({ args, flags }: KubectlCall): ResourceBuilderOptions {
  return {
    args,
    files: fileOptionsOf({ flags }),
    labelSelector: flags.string('selector'),
    allNamespaces: flags.bool('all-namespaces'),
    chunkSize: flags.int('chunk-size'),
    allowEmptySelector: true,
    continueOnError: true,
    flatten: true,
  };
}

/**
 * Refetches the object, so that the description reflects the server's state in the API version that the describer
 * expects.
 */
function describe(call: KubectlCall, { mapping, namespace, name }: ResourceInfo, context: DescribeContext): string {
  const describer: Describer = describerFor(formatGroupResource(mapping));
  const read: RestMapping = describer.version ? { ...mapping, version: describer.version } : mapping;
  const object = call.factory.request('GET', buildResourcePath(read, namespace, name));
  return describeObject(describer, object, context);
}

/** Treats the name as a prefix and describes all matching objects, each followed by an empty line. */
function* describeMatching(call: KubectlCall, context: DescribeContext, original: Error): Program<void> {
  const [type = '', prefix = ''] = call.args;
  const options: ResourceBuilderOptions = {
    args: [type],
    chunkSize: call.flags.int('chunk-size'),
    allowEmptySelector: true,
    singleResourceType: true,
    flatten: true,
  };
  const result = yield* buildResources(call, options);
  const matching = result.infos().filter(({ name }) => name.startsWith(prefix));
  if (matching.length === 0) throw original;
  for (const info of matching) call.environment.stdout(`${describe(call, info, context)}\n`);
}

function describeAll(call: KubectlCall, infos: readonly ResourceInfo[], context: DescribeContext): Error[] {
  const failures = new Map<string, Error>();
  let before = '';
  for (const info of infos) {
    try {
      if (!info.name) throw new CommandError('resource name may not be empty');
      call.environment.stdout(before + describe(call, info, context));
      before = '\n\n';
    } catch (error) {
      const message = errorMessage(error);
      failures.getOrInsertComputed(message, () => toError(error));
    }
  }
  return [...failures.values()];
}

function* run(call: KubectlCall): Program<number> {
  const { args, flags } = call;
  if (args.length === 0 && !hasFiles(fileOptionsOf(call))) throw new CommandError(noType);

  const result = yield* buildResources(call, optionsOf(call));
  const { infos, error: failed } = result.gather();
  const showEvents = flags.changed('show-events') || (!failed && infos.length <= 1) ? flags.bool('show-events') : false;
  const context: DescribeContext = {
    reader: call.factory.client(),
    now: call.environment.now(),
    showEvents,
    release: clientReleaseOf(call.environment),
    zone: call.environment.zone,
  };
  if (failed && isNotFound(failed) && args.length === 2) {
    yield* describeMatching(call, context, failed);
    return 0;
  }

  const failures = [...(failed ? [failed] : []), ...describeAll(call, infos, context)];
  if (infos.length === 0 && failures.length === 0) {
    call.printError(
      flags.bool('all-namespaces')
        ? 'No resources found'
        : `No resources found in ${call.factory.namespace().namespace} namespace.`,
    );
  }

  if (failures.length > 0) throw new AggregateError(failures);
  return 0;
}

export const describeVerb: KubectlVerb = { command: 'describe', asksFirst: 'namespace', run };
