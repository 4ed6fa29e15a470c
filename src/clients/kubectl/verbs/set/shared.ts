// Helpers shared by the `kubectl set` subcommands: find the objects, modify a copy of each, then send the patch or
// print the copy.

import { createTwoWayMergePatch } from '#kubernetes/apimachinery/strategicDiff.ts';
import { ensurePodSpec, podSpecPath } from '#kubernetes/apis/podSpecs.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { errorMessage } from '#lib/errors.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { escapeRegExp } from '#lib/strings.ts';
import { CommandError, type KubectlCall, type Program } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { getDryRunStrategy, type ResourcePrinter } from '../../printers/index.ts';
import { buildResources, fileOptionsOf, localResourceErrorMessage, type ResourceInfo } from '../../resources/index.ts';
import { typedInfo, typedPrinter } from '../../typedObjects.ts';
import { recordChangeCause } from '../changeCause.ts';
import { patchInfo } from '../write.ts';

export const localWithServerDryRunError = (): CommandError =>
  new CommandError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
export const allWithSelectorError = (): CommandError =>
  new CommandError('cannot set --all and --selector at the same time');
export const noResourcesError = (): CommandError =>
  new CommandError('one or more resources must be specified as <resource> <name> or <resource>/<name>');

export const isLocal = ({ flags }: Pick<KubectlCall, 'flags'>): boolean => flags.bool('local');

/**
 * Finds the target objects, converted to kubectl's typed form. With --local, resource arguments are an error if
 * `refuseNames` is set and are ignored otherwise.
 */
export function* findObjects(call: KubectlCall, args: readonly string[], refuseNames = true): Program<ResourceInfo[]> {
  const { flags } = call;
  const common = { files: fileOptionsOf(call), continueOnError: true, flatten: true };
  if (isLocal(call) && refuseNames && args.length > 0) throw new CommandError(localResourceErrorMessage);
  const selector = flags.has('selector') ? flags.string('selector') : '';
  const result = isLocal(call)
    ? yield* buildResources(call, { ...common, local: true })
    : yield* buildResources(call, {
        ...common,
        args,
        labelSelector: selector,
        allowEmptySelector: flags.bool('all'),
        latest: true,
      });
  return result.infos().map((info) => typedInfo(info, clientReleaseOf(call.environment)));
}

/**
 * The object's name in error messages. As upstream, with --local the name of a kind in a named API group ends with a
 * newline.
 */
function nameOf(call: KubectlCall, { mapping, name }: ResourceInfo): string {
  if (!isLocal(call)) return `${mapping.resource}/${name}`;
  const kind = mapping.kind.toLowerCase();
  return mapping.group ? `${kind}.${mapping.group}/${name}\n` : `${kind}/${name}`;
}

/** Calls `change` with the object's Pod spec. */
export function changePodSpec(info: ResourceInfo, draft: Json, change: (spec: Json) => void): void {
  const path = podSpecPath(formatGroupResource(info.mapping));
  if (!path)
    throw new CommandError(
      `the object is not a pod or does not have a pod template: *${info.mapping.version}.${info.mapping.kind}`,
    );
  change(ensurePodSpec(draft, path));
}

export interface SetOperation {
  /** The operation name to print, such as `image updated`. */
  done: string;
  /** The prefix of the error message when the server rejects the patch. */
  failure: string;
  /** Modifies the draft. If it throws, this object is skipped. */
  change(draft: Json, info: ResourceInfo): void;
  /** Send the patch even if it is empty. */
  sendsNothing?: boolean;
  /** Called after the patch succeeds and before the result is printed. */
  afterPatch?(): void;
}

interface CalculatedPatch {
  info: ResourceInfo;
  draft: Json;
  patch: Json;
}

export function calculatePatch(info: ResourceInfo, change: SetOperation['change']): CalculatedPatch {
  const draft = deepCopy(info.object);
  change(draft, info);
  return {
    info,
    draft,
    patch: createTwoWayMergePatch(info.object, draft, patchLookupForKind(info.object.apiVersion, info.object.kind)),
  };
}

/** Computes all patches before sending the first one. `errors` holds the errors collected so far. */
export function applySetOperation(
  call: KubectlCall,
  infos: readonly ResourceInfo[],
  operation: SetOperation,
  errors: Error[] = [],
): number {
  const steps = infos.map((info) => {
    try {
      return calculatePatch(info, (draft, of) => {
        operation.change(draft, of);
        recordChangeCause(call, draft);
      });
    } catch (error) {
      return new CommandError(`error: ${nameOf(call, info)} ${errorMessage(error)}\n`);
    }
  });
  const printer = typedPrinter(call, operation.done);
  for (const step of steps) {
    if (step instanceof Error) errors.push(step);
    else if (operation.sendsNothing || Object.keys(step.patch).length > 0)
      sendPatch(call, step, operation, printer, errors);
  }
  if (errors.length > 0) throw new AggregateError(errors);
  return 0;
}

function sendPatch(
  call: KubectlCall,
  { info, draft, patch }: CalculatedPatch,
  { failure, afterPatch }: SetOperation,
  printer: ResourcePrinter,
  errors: Error[],
): void {
  if (isLocal(call) || getDryRunStrategy(call) === 'client') {
    printer.print(draft, call.environment.stdout);
    return;
  }
  let patched: Json;
  try {
    patched = patchInfo(call, info, 'strategic', patch);
  } catch (error) {
    errors.push(new CommandError(`${failure}${errorMessage(error)}`));
    return;
  }
  afterPatch?.();
  printer.print(patched, call.environment.stdout);
}

/** The containers whose names match `pattern`, where `*` is a wildcard. Init containers come last. */
export function selectedContainers(spec: Json, pattern: string): Json[] {
  const source = pattern.split('*').map(escapeRegExp).join('.*');
  const matches = new RegExp(`^${source}$`);
  return [...(spec.containers ?? []), ...(spec.initContainers ?? [])].filter(({ name }) => matches.test(name));
}
