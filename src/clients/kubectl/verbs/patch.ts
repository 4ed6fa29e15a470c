// kubectl patch: updates fields of an object.

import { mergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import { applyJsonPatch } from '#kubernetes/apimachinery/jsonPatch.ts';
import { badRequest } from '#kubernetes/apimachinery/status.ts';
import { strategicMergePatch } from '#kubernetes/apimachinery/strategicMerge.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import type { PatchType } from '#kubernetes/client/patchTypes.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { checkJson } from '#lib/go/goJson.ts';
import { parseJson } from '#lib/go/int64.ts';
import { deepCopy, deepEqual, type Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../call.ts';
import { getDryRunStrategy, operationPrinter } from '../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo } from '../resources/index.ts';
import { readYamlText } from '../textFiles.ts';
import { changeCausePatch } from './changeCause.ts';
import { patchInfo } from './write.ts';

const types = ['json', 'merge', 'strategic'];

/** A parsed patch, or its JSON syntax error. */
type ParsedPatch = { patch: Json } | { error: string };

function readPatch(environment: KubectlCall['environment'], path: string): string {
  return withErrorPrefix('unable to read patch file: ', () => readYamlText(environment, path), CommandError);
}

function validateFlags(call: KubectlCall): void {
  const { args, flags } = call;
  const patch = flags.string('patch');
  const file = flags.string('patch-file');
  if (patch && file) throw new CommandError('cannot specify --patch and --patch-file together');
  if (!patch && !file)
    throw new CommandError('must specify --patch or --patch-file containing the contents of the patch');
  if (flags.bool('local') && args.length > 0) throw new CommandError('cannot specify --local and server resources');
  if (flags.bool('local') && getDryRunStrategy(call) === 'server')
    throw new CommandError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
}

function patchOf({ flags, environment }: KubectlCall): ParsedPatch {
  const file = flags.string('patch-file');
  const text = file ? readPatch(environment, file) : flags.string('patch');
  // Like yaml.ToJSON, does not parse text that starts with `{` as YAML. A syntax error is reported when the patch is
  // applied.
  const checked = text.trimStart().startsWith('{') ? checkJson(text) : undefined;
  if (checked && 'error' in checked) return checked;
  return withErrorPrefix(
    `unable to parse ${goQuote(flags.string('patch'))}: `,
    () => ({ patch: checked ? parseJson(text.replace(/\p{Surrogate}/gu, '\ufffd')) : parseYaml(text) }),
    CommandError,
  );
}

function typeOf(call: KubectlCall): PatchType {
  const typed = call.flags.string('type');
  const type = typed.toLowerCase() || 'strategic';
  if (!types.includes(type))
    throw new CommandError(`--type must be one of [${types.join(' ')}], not ${goQuote(typed)}`);
  return type as PatchType;
}

const clientSideErrors: Readonly<Record<string, string>> = {
  strategic: 'invalid JSON document',
  merge: 'Invalid JSON Patch',
};

/** Returns the patch, or throws the error that the client or server reports for invalid JSON. */
function requireValidPatch(given: ParsedPatch, type: PatchType, isLocal: boolean): Json {
  // An empty file is a no-op patch.
  if ('patch' in given) return given.patch ?? (type === 'json' ? [] : {});
  if (isLocal) throw new CommandError(clientSideErrors[type] ?? given.error);
  throw badRequest(type === 'strategic' ? given.error : `error decoding patch: ${given.error}`);
}

/** Applies the patch locally, for --local and --dry-run=client. */
function applyLocally(object: Json, type: PatchType, patch: Json): Json {
  if (type === 'json') return applyJsonPatch(deepCopy(object), patch);
  if (type === 'merge') return mergePatch(deepCopy(object), patch);
  const schema = patchLookupForKind(object.apiVersion, object.kind);
  if (!schema)
    throw new CommandError(
      `cannot apply strategic merge patch to unregistered type ${object.apiVersion}/${object.kind}, try using --type merge`,
    );
  return strategicMergePatch(deepCopy(object), patch, schema);
}

function patchOne(call: KubectlCall, info: ResourceInfo, type: PatchType, given: ParsedPatch): void {
  const { flags } = call;
  const subresource = flags.string('subresource');
  const isLocal = flags.bool('local') || getDryRunStrategy(call) === 'client';
  const patch = requireValidPatch(given, type, isLocal);
  const before = info.object;
  const options = subresource ? { subresource } : {};
  const warnings = call.factory.warningCount();
  let patched: Json;
  try {
    patched = isLocal ? applyLocally(before, type, patch) : patchInfo(call, info, type, patch, options);
  } finally {
    // The server drops an unknown field with a warning. A JSON patch that has changed something cannot be repeated.
    const isIgnored = call.factory.warningCount() > warnings && (type !== 'json' || deepEqual(before, patched));
    call.environment.notePatch?.({
      type: type === 'json' || type === 'merge' ? type : 'strategic',
      patch,
      target: before,
      isIgnored,
    });
  }

  const cause = isLocal ? undefined : changeCausePatch(call);
  const after = cause ? patchInfo(call, info, 'merge', cause, options) : patched;

  // An object read from a file never equals the server's response, so it counts as changed. No dry-run suffix is
  // printed.
  operationPrinter(call, deepEqual(before, patched) ? 'patched (no change)' : 'patched', { dryRun: 'none' }).print(
    after,
    call.environment.stdout,
  );
}

export const patch: KubectlVerb = {
  command: 'patch',
  asksFirst: 'namespace',
  *run(call): Program<number> {
    const { flags } = call;
    validateFlags(call);

    const type = typeOf(call);
    const change = patchOf(call);
    operationPrinter(call, 'patched');

    const local = flags.bool('local');
    const subresource = flags.string('subresource');
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      args: call.args,
      continueOnError: true,
      flatten: true,
      local,
      ...(subresource ? { subresource } : {}),
    });
    let count = 0;
    yield* result.visit((info) => {
      patchOne(call, info, type, change);
      count++;
    });

    if (count === 0) throw new CommandError('no objects passed to patch');
    return 0;
  },
};
