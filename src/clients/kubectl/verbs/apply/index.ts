// kubectl apply: makes the cluster match the files, either with patches based on the last applied configuration or with
// server-side apply.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { toError } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { type Json, withoutNulls } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../../call.ts';
import { addSource, aggregateErrors, withMessage } from '../../errors.ts';
import { getDryRunStrategy, objectPrinter, operationPrinter, sortedKeys } from '../../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo, requireFiles } from '../../resources/index.ts';
import { withChangeCause } from '../changeCause.ts';
import { checkCascadeFlag } from '../delete/index.ts';
import { lastAppliedAnnotation, withConfiguration } from '../lastApplied.ts';
import { createInfo, fieldValidation, pathOfInfo } from '../write.ts';
import { ApplySet } from './applySet.ts';
import { describeInfo, patchToMatch } from './patcher.ts';
import { prunableMappings, prune } from './prune.ts';
import { applyServerSide } from './serverSide.ts';

/** --applyset is alpha, so it is an unknown flag unless KUBECTL_APPLYSET=true. */
function applySetOf(call: KubectlCall): ApplySet | undefined {
  const { flags, environment } = call;
  if (!flags.changed('applyset')) return undefined;
  if (environment.env.KUBECTL_APPLYSET !== 'true')
    throw new CommandError("unknown flag: --applyset\nSee 'kubectl apply --help' for usage.");
  return flags.string('applyset') === '' ? undefined : new ApplySet(call, flags.string('applyset'));
}

/** Validates the flags and returns the ApplySet, if any. */
function validateFlags(call: KubectlCall): ApplySet | undefined {
  const { flags, args } = call;
  if (args.length > 0) throw usageError(call, `Unexpected args: [${args.join(' ')}]`);

  fieldValidation(flags.string('validate'));
  const serverSide = flags.bool('server-side');
  const dryRun = getDryRunStrategy(call);
  if (flags.bool('force-conflicts') && !serverSide)
    throw new CommandError('--force-conflicts only works with --server-side');
  if (dryRun === 'client' && serverSide)
    throw new CommandError("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)");
  if (flags.bool('force') && serverSide) throw new CommandError('--force cannot be used with --server-side');
  if (dryRun === 'server' && flags.bool('force'))
    throw new CommandError('--dry-run=server cannot be used with --force');

  checkCascadeFlag(call);
  requireFiles(fileOptionsOf(call));

  const applySet = applySetOf(call);
  if (flags.bool('all') && flags.string('selector'))
    throw new CommandError('cannot set --all and --selector at the same time');
  if (applySet && !flags.bool('prune')) throw new CommandError('--applyset requires --prune');

  applySet?.validate();
  if (flags.bool('prune')) checkPrune(call, applySet !== undefined);
  if (flags.string('subresource') !== '' && !serverSide)
    throw new CommandError('--subresource can only be specified for --server-side');

  return applySet;
}

function checkPrune(call: KubectlCall, isSet: boolean): void {
  const { flags } = call;
  prunableMappings(call);
  if (flags.bool('force')) throw new CommandError('--force cannot be used with --prune');
  if (isSet) {
    for (const other of ['all', 'selector', 'prune-allowlist'])
      if (flags.changed(other)) throw new CommandError(`--${other} is incompatible with --applyset`);
    return;
  }
  if (!flags.bool('all') && flags.string('selector') === '') {
    throw new CommandError(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    );
  }
  if (flags.bool('server-side'))
    throw new CommandError("--prune is in alpha and doesn't currently work on objects created by server-side apply");
}

/** Returns the live object, or undefined if it does not exist. */
function fetchLiveObject(call: KubectlCall, info: ResourceInfo): Json | undefined {
  const retrievalError = (error: Error): Error =>
    withMessage(
      error,
      `error when retrieving current configuration of:\n${describeInfo(info)}\nfrom server for: ${goQuote(info.source)}: ${error.message}`,
    );
  if (!info.name) throw retrievalError(new CommandError('resource name may not be empty'));
  const { code, body } = call.factory.response('GET', pathOfInfo(info));
  if (code === 404) return undefined;
  if (code >= 400) throw retrievalError(new ApiError(body));
  return body;
}

interface ApplyResult {
  object: Json;
  operation: string;
}

function* applyOne(call: KubectlCall, given: ResourceInfo): Program<ApplyResult> {
  const info = { ...given, object: withChangeCause(call, given.object) };
  const { metadata } = info.object;
  if (!info.name && metadata?.generateName)
    throw new CommandError(`from ${metadata.generateName}: cannot use generate name with apply`);
  if (call.flags.bool('server-side')) return { object: applyServerSide(call, info), operation: 'serverside-applied' };

  const current = fetchLiveObject(call, info);
  if (!current) return { object: create(call, info), operation: 'created' };

  if (current.metadata.annotations?.[lastAppliedAnnotation] === undefined && getDryRunStrategy(call) !== 'client') {
    call.printError(
      `Warning: resource ${info.mapping.resource}/${info.name} is missing the ${lastAppliedAnnotation} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
    );
  }

  const { object, unchanged } = yield* patchToMatch(call, info, current);
  if (!unchanged && object.metadata.deletionTimestamp)
    call.printError(`Warning: Detected changes to resource ${info.name} which is currently being deleted.`);
  return { object, operation: unchanged ? 'unchanged' : 'configured' };
}

function create(call: KubectlCall, info: ResourceInfo): Json {
  // A null deletes a field, which is meaningless in a new object.
  const body = withoutNulls(withConfiguration(info.object));
  if (getDryRunStrategy(call) === 'client') return body;
  try {
    return createInfo(call, info, body);
  } catch (error) {
    throw addSource('creating', info.source, error);
  }
}

/** -o json and similar formats print everything at the end, as one object or a List. */
function printAll(call: KubectlCall, objects: readonly Json[]): void {
  const list = { kind: 'List', apiVersion: 'v1', metadata: {}, items: objects.map(sortedKeys) };
  objectPrinter(call, '', { keepOrder: objects.length > 1 }).print(
    objects.length > 1 ? list : objects[0],
    call.environment.stdout,
  );
}

export const apply: KubectlVerb = {
  command: 'apply',
  asksFirst: 'server',
  *run(call): Program<number> {
    const applySet = validateFlags(call);
    const { flags } = call;
    const output = flags.string('output');
    const atEnd = output !== '' && output !== 'name';
    operationPrinter(call, 'created');

    // All files are read before anything is applied, so a kind defined in one file is not yet available to the others.
    const found = yield* buildResources(call, {
      files: fileOptionsOf(call),
      labelSelector: flags.string('selector'),
      continueOnError: true,
      flatten: true,
    });
    const { infos, error } = found.gather();
    const errors: Error[] = error ? [error] : [];
    if (infos.length === 0 && !error) throw new CommandError('no objects passed to apply');

    const given = applySet ? infos.map((info) => ({ ...info, object: applySet.labelled(info.object) })) : infos;
    applySet?.begin(infos);

    const objects: Json[] = [];
    for (const info of given) {
      try {
        const { object, operation } = yield* applyOne(call, info);
        objects.push(object);
        if (!atEnd) operationPrinter(call, operation).print(object, call.environment.stdout);
      } catch (failure) {
        errors.push(toError(failure));
      }
    }

    const failed = aggregateErrors(errors);
    if (failed) throw failed;

    if (atEnd) printAll(call, objects);
    const uids = new Set(objects.map((object) => object.metadata.uid));
    if (applySet) applySet.prune(uids);
    else if (flags.bool('prune')) prune(call, { uids, namespaces: visitedNamespaces(call, infos) });
    return 0;
  },
};

/** The namespaces of the applied objects, plus --namespace if it was given. */
function visitedNamespaces(call: KubectlCall, infos: readonly ResourceInfo[]): Set<string> {
  const { namespace, explicit } = call.factory.namespace();
  return new Set([
    ...(explicit ? [namespace] : []),
    ...infos.flatMap((info) => (info.namespace ? [info.namespace] : [])),
  ]);
}
