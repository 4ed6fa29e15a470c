// Helpers shared by the `kubectl rollout` subcommands: finding the objects and looking up the rollout implementation
// for their kind.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { podSpecPath } from '#kubernetes/apis/podSpecs.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { type RolloutHandler, rolloutOf } from '#kubernetes/apis/rollouts.ts';
import { collectError, withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type Program } from '../../call.ts';
import { formatGroupKind } from '../../discovery/mapping.ts';
import { buildResourcePath, type RestMapping } from '../../factory.ts';
import {
  buildResources,
  fileOptionsOf,
  hasFiles,
  type ResourceInfo,
  type ResourceResult,
} from '../../resources/index.ts';
import { patchInfo, pathOfInfo } from '../write.ts';

export function requireResource(call: KubectlCall): void {
  if (call.args.length === 0 && !hasFiles(fileOptionsOf(call)))
    throw new CommandError('required resource not specified');
}

export function requireRevision(call: KubectlCall): number {
  const revision = call.flags.int('revision');
  if (revision < 0) throw new CommandError(`revision must be a positive integer: ${revision}`);
  return revision;
}

export function* findRolloutTargets(call: KubectlCall): Program<ResourceResult> {
  return yield* buildResources(call, {
    files: fileOptionsOf(call),
    args: call.args,
    labelSelector: call.flags.string('selector'),
    allowEmptySelector: true,
    continueOnError: true,
    latest: true,
    flatten: true,
  });
}

export const printNoResourcesFound = (call: KubectlCall): void =>
  call.printError(`No resources found in ${call.factory.namespace().namespace} namespace.`);

export const rolloutFor = (mapping: RestMapping): RolloutHandler | undefined => rolloutOf(formatGroupResource(mapping));

/**
 * Like `rolloutFor`, but throws if the kind is unsupported. As upstream, kinds with a Pod spec get a different error
 * from all others. `what` names the missing feature and `gerund` the attempted operation.
 */
export function requireRollout(mapping: RestMapping, action: string, gerund: string): RolloutHandler {
  const found = rolloutFor(mapping);
  if (found) return found;
  const kind = goQuote(formatGroupKind(mapping));
  if (podSpecPath(formatGroupResource(mapping)))
    throw new CommandError(`no ${action} has been implemented for ${kind}`);
  throw new CommandError(
    `error ${gerund} for ${kind}, no visitor method exists for {${mapping.group} ${mapping.kind}}`,
  );
}

/** A reader that lists objects with the user's credentials. */
export const readerOf = (call: KubectlCall) => ({
  list(
    resource: string,
    { namespace, labelSelector }: { namespace?: string | undefined; labelSelector?: string },
  ): KubeObject[] {
    const mapping = call.factory.mapper().forArgument(resource);
    return call.factory.request('GET', buildResourcePath(mapping, namespace), {
      query: labelSelector ? { labelSelector } : {},
    }).items;
  },
});

/** The patch for one object, or the reason it cannot be changed. */
export type RolloutChange = { patch: Json } | { refusal: string };

/** Shared by pause, resume and restart: patches each object independently and reports all errors at the end. */
export function* patchEachTarget(
  call: KubectlCall,
  change: (info: ResourceInfo) => RolloutChange,
  print: (object: Json) => void,
): Program<number> {
  requireResource(call);
  const { infos, error: missing } = (yield* findRolloutTargets(call)).gather();
  const errors = missing ? [missing] : [];
  if (infos.length === 0 && errors.length === 0) {
    printNoResourcesFound(call);
    return 0;
  }
  for (const info of infos) {
    collectError(errors, () => {
      const outcome = change(info);
      if ('refusal' in outcome)
        throw new CommandError(`error: ${formatGroupResource(info.mapping)} ${goQuote(info.name)} ${outcome.refusal}`);
      print(
        withErrorPrefix('failed to patch: ', () => patchInfo(call, info, 'strategic', outcome.patch), CommandError),
      );
    });
  }
  if (errors.length > 0) throw new AggregateError(errors);
  return 0;
}

/** Fetches the current version of the object from the API server. */
export const fetchLatest = (call: KubectlCall, info: ResourceInfo): KubeObject =>
  call.factory.request('GET', pathOfInfo(info));
