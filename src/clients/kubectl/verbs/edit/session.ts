// The edit loop: opens the editor, tries to save the result, and reopens invalid input until it succeeds or the user
// gives up.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { errorMessage, toError } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { EditorResult } from '#lib/sim/index.ts';
import { CommandError, exitError, type KubectlCall, type Program } from '../../call.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { fieldValidation } from '../write.ts';
import {
  type EditFailureReason,
  type EditFormat,
  type editHeaders,
  normalizeEditedText,
  parseEditedObjects,
  serializeForEditing,
  stripCommentLines,
  withHeader,
} from './buffer.ts';

/** Saves the edited version of an info's object. Throws an ApiError if the server rejects it. */
type SaveEditedObject = (info: ResourceInfo, edited: Json) => void;

export interface EditSession {
  infos: readonly ResourceInfo[];
  /** The objects shown in the editor, in the same order as `infos`. */
  objects: readonly Json[];
  format: EditFormat;
  save: SaveEditedObject;
  /**
   * The edit mode. `live`: existing objects; `new`: objects yet to be created, which may be renamed; `applied`: the
   * last applied configuration.
   */
  of: keyof typeof editHeaders;
}

const nameOf = ({ mapping, name }: ResourceInfo): string => `${formatGroupResource(mapping)} ${goQuote(name)}`;

function* openEditor(call: KubectlCall, text: string, format: EditFormat): Program<EditorResult> {
  const { env, windows } = call.environment;
  const command = env.KUBE_EDITOR || env.EDITOR || (windows ? 'notepad' : 'vi');
  const result = (yield {
    for: 'editor',
    prefix: 'kubectl-edit-',
    extension: `.${format}`,
    text,
    command,
  }) as EditorResult;
  if (result.error !== undefined)
    throw new CommandError(result.error || `there was a problem with the editor ${goQuote(command)}`);
  return result;
}

/** Reports where the edited file was kept so that the user can reuse it, and returns the error. */
function keepCopy(call: KubectlCall, path: string, error: Error): Error {
  call.printError(`A copy of your changes has been stored to ${goQuote(path)}`);
  return error;
}

/** The failures of one save attempt. */
interface Failures {
  /** Validation failures, shown when the editor reopens. */
  reasons: EditFailureReason[];
  isMissing: boolean;
  isRefused: boolean;
}

/** Prints and records the error for one object. */
function recordFailure(call: KubectlCall, info: ResourceInfo, error: ApiError, failures: Failures): void {
  if (error.reason === 'Invalid') {
    call.printError(`error: ${nameOf(info)} is invalid`);
    failures.reasons.push({
      head: `${nameOf(info)} was not valid`,
      details: (error.status.details?.causes ?? []).map((cause) => `${cause.field}: ${cause.message}`),
    });
  } else if (error.reason === 'NotFound') {
    call.printError(`error: ${nameOf(info)} could not be found on the server`);
    failures.isMissing = true;
  } else {
    call.printError(`error: ${nameOf(info)} could not be patched: ${error.message}`);
    failures.isRefused = true;
  }
}

function invalidFile(call: KubectlCall, infos: readonly ResourceInfo[], error: Error): EditFailureReason {
  const [first] = infos as [ResourceInfo];
  call.printError(`error: ${nameOf(first)} is invalid`);
  return {
    head: `${nameOf(first)} was not valid`,
    details: [`<nil>: Invalid value: "The edited file failed validation": ${error.message}`],
  };
}

const sameObject = ({ object }: ResourceInfo, edited: Json): boolean =>
  edited.apiVersion === object.apiVersion &&
  edited.kind === object.kind &&
  (edited.metadata?.name ?? '') === (object.metadata?.name ?? '');

/**
 * Matches an edited object to its original by UID, since objects may be removed from a list. Falls back to its
 * position.
 */
function originalOf(infos: readonly ResourceInfo[], edited: Json, index: number): ResourceInfo {
  return (
    infos.find(({ object }) => object.metadata?.uid !== undefined && object.metadata.uid === edited.metadata?.uid) ??
    (infos[Math.min(index, infos.length - 1)] as ResourceInfo)
  );
}

function checkNamespace(info: ResourceInfo, edited: Json): void {
  const given = edited.metadata?.namespace;
  if (!given || !info.namespace || given === info.namespace) return;
  throw new CommandError(
    `the namespace from the provided object ${goQuote(given)} does not match the namespace ${goQuote(info.namespace)}. You must pass '--namespace=${given}' to perform this operation.`,
  );
}

/** Tries to save every object. A failure to create a new object is not retried. */
function saveAll(call: KubectlCall, { infos, save, of }: EditSession, edited: readonly Json[]): Failures {
  const failures: Failures = { reasons: [], isMissing: false, isRefused: false };
  const pairs = edited.map((object, i) => ({ info: originalOf(infos, object, i), object }));
  for (const { info, object } of pairs) checkNamespace(info, object);
  for (const { info, object } of pairs) {
    if (of !== 'new' && !sameObject(info, object))
      throw new CommandError('At least one of apiVersion, kind and name was changed');
    try {
      save(info, object);
    } catch (error) {
      if (!(error instanceof ApiError) || of === 'new') throw error;
      recordFailure(call, info, error, failures);
    }
  }
  return failures;
}

/** If an object was rejected or no longer exists, prints where the edited file is and exits with 1. */
function exitOnFatalFailure(call: KubectlCall, { isRefused, isMissing }: Failures, path: string): void {
  if (isRefused) call.printError(`You can run \`kubectl replace -f ${path}\` to try this update again.`);
  else if (isMissing) call.printError(`The edits you made on deleted resources have been saved to ${goQuote(path)}`);
  if (isRefused || isMissing) throw exitError(1);
}

/** Returns the failure reason if the edited file contains an unknown kind; otherwise undefined. */
function unknownKind({ factory }: KubectlCall, objects: readonly Json[]): EditFailureReason | undefined {
  try {
    for (const { apiVersion, kind } of objects) factory.mapper().forKind(apiVersion, kind);
    return undefined;
  } catch (error) {
    return {
      head: `The edited file had a syntax error: unable to recognize "edited-file": ${errorMessage(error)}`,
      details: [],
    };
  }
}

/** Edits the objects in a single editor buffer. */
export function* runEditSession(call: KubectlCall, session: EditSession): Program<number> {
  const { format, infos, of } = session;
  let content = serializeForEditing(session.objects, format);
  const original = normalizeEditedText(content);
  let reasons: EditFailureReason[] = [];
  let isRetry = false;
  while (true) {
    const displayed = withHeader(content, format, of, reasons);
    const isForWindows = !isRetry && of !== 'new' && call.flags.bool('windows-line-endings');
    const { text: saved, path } = yield* openEditor(
      call,
      isForWindows ? displayed.replaceAll('\n', '\r\n') : displayed,
      format,
    );
    const text = saved.replaceAll('\r\n', '\n');
    const edited = stripCommentLines(text);
    if (isRetry && normalizeEditedText(text) === normalizeEditedText(content))
      throw keepCopy(call, path, new CommandError('Edit cancelled, no valid changes were saved.'));
    // With validation enabled, an empty file fails validation before it is recognized as empty.
    if (edited.trim() === '' && fieldValidation(call.flags.string('validate')) === 'Ignore') {
      call.printError('Edit cancelled, saved file was empty.');
      return 0;
    }
    isRetry = true;
    content = edited;
    let parsed: Json[];
    try {
      parsed = parseEditedObjects(text);
    } catch (error) {
      reasons = [invalidFile(call, infos, toError(error))];
      continue;
    }
    // Reverting an invalid edit also counts as no change.
    if (normalizeEditedText(text) === original) {
      call.printError('Edit cancelled, no changes made.');
      return 0;
    }
    const unknown = unknownKind(call, parsed);
    if (unknown) {
      reasons = [unknown];
      continue;
    }
    let failures: Failures;
    try {
      failures = saveAll(call, session, parsed);
    } catch (error) {
      throw keepCopy(call, path, toError(error));
    }
    exitOnFatalFailure(call, failures, path);
    reasons = failures.reasons;
    if (reasons.length === 0) return 0;
  }
}
