// Parses and validates the options of list and watch requests (metav1.ListOptions).

import { goQuote } from '#lib/go/goFormat.ts';
import { type FieldError, forbiddenField, invalidValue, notSupported } from '../apimachinery/fieldErrors.ts';
import { type ApiError, badRequest, createApiError, genericServerError, invalid } from '../apimachinery/status.ts';
import { getQueryParam, type ResourceContext } from './context.ts';
import { parseBooleanParam, parseIntegerParam } from './queryValues.ts';

export interface ParsedListOptions {
  isWatch: boolean;
  limit: number;
  continue: string;
  resourceVersion: string;
  match: string;
  sendInitialEvents: boolean | undefined;
  allowWatchBookmarks: boolean;
  timeoutSeconds: number | undefined;
}

const optionsKind = { group: 'meta.k8s.io', resource: 'ListOptions' };
const notOlderThan = 'NotOlderThan';
const matchForbidden = (reason: string): FieldError => forbiddenField('resourceVersionMatch', reason);

function watchErrors({ match, sendInitialEvents, continue: token }: ParsedListOptions): FieldError[] {
  const errors: FieldError[] = [];
  if (sendInitialEvents !== undefined && match !== notOlderThan)
    errors.push(matchForbidden(`sendInitialEvents requires setting resourceVersionMatch to ${notOlderThan}`));
  if (!match) return errors;
  if (sendInitialEvents === undefined)
    errors.push(matchForbidden('resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided'));
  if (match !== notOlderThan) errors.push(notSupported('resourceVersionMatch', match, [notOlderThan]));
  if (token) errors.push(matchForbidden('resourceVersionMatch is forbidden when continue is provided'));
  return errors;
}

function listErrors({ match, sendInitialEvents, continue: token, resourceVersion }: ParsedListOptions): FieldError[] {
  const errors: FieldError[] = [];
  if (match) {
    if (!resourceVersion)
      errors.push(matchForbidden('resourceVersionMatch is forbidden unless resourceVersion is provided'));
    if (token) errors.push(matchForbidden('resourceVersionMatch is forbidden when continue is provided'));
    if (match !== 'Exact' && match !== notOlderThan)
      errors.push(notSupported('resourceVersionMatch', match, ['Exact', notOlderThan, '']));
    if (match === 'Exact' && resourceVersion === '0')
      errors.push(matchForbidden('resourceVersionMatch "exact" is forbidden for resourceVersion "0"'));
  }
  if (sendInitialEvents !== undefined)
    errors.push(forbiddenField('sendInitialEvents', 'sendInitialEvents is forbidden for list'));
  return errors;
}

/** Parses the request's list options. Throws an ApiError for invalid values or combinations. */
export function parseListOptions(context: ResourceContext): ParsedListOptions {
  const options: ParsedListOptions = {
    isWatch: context.info.verb === 'watch',
    limit: parseIntegerParam(context, 'limit') ?? 0,
    continue: getQueryParam(context, 'continue') ?? '',
    resourceVersion: getQueryParam(context, 'resourceVersion') ?? '',
    match: getQueryParam(context, 'resourceVersionMatch') ?? '',
    sendInitialEvents: parseBooleanParam(context, 'sendInitialEvents'),
    allowWatchBookmarks: parseBooleanParam(context, 'allowWatchBookmarks') ?? false,
    timeoutSeconds: parseIntegerParam(context, 'timeoutSeconds'),
  };
  const errors = options.isWatch ? watchErrors(options) : listErrors(options);
  if (errors.length > 0) throw invalid(optionsKind, '', errors);
  return options;
}

/** Returns an error if the resourceVersion is not a number. */
function versionError(text: string): FieldError | undefined {
  return /^\d+$/.test(text)
    ? undefined
    : invalidValue('resourceVersion', text, `strconv.ParseUint: parsing ${goQuote(text)}: invalid syntax`);
}

/** Parses a resourceVersion, returning 0 if it is empty. The error for an invalid value depends on the verb. */
export function parseResourceVersion(context: ResourceContext, text: string, verb: 'get' | 'list' | 'watch'): number {
  const wrong = text ? versionError(text) : undefined;
  if (!wrong) return Number(text || 0);
  const errorMessage = `resourceVersion: Invalid value: ${JSON.stringify(text)}: ${wrong.detail}`;
  if (verb === 'list') throw badRequest(`invalid resource version: ${errorMessage}`);
  if (verb === 'watch')
    throw invalid({ group: context.resource.group, resource: context.resource.resource }, context.info.name ?? '', [
      wrong,
    ]);
  throw genericServerError(errorMessage);
}

/** The error for a requested revision that is newer than the current one. */
export const tooLargeRevisionError = (requested: number, current: number): ApiError =>
  createApiError(504, 'Timeout', `Timeout: Too large resource version: ${requested}, current: ${current}`, {
    causes: [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }],
    retryAfterSeconds: 1,
  });
