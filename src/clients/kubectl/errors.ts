// kubectl's error types and the formatting of all its error messages. Mirrors cmdutil.CheckErr.

import { ApiError, type ApiStatus } from '#kubernetes/apimachinery/status.ts';
import { isExpectedError, joinErrorMessages, toError } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';

/**
 * An error raised by the command itself. Printed as `error: <message>`, or unchanged if `verbatim` is set. The exit
 * status is `code`, or 1 by default.
 */
export class CommandError extends Error {
  constructor(
    message: string,
    readonly options: { code?: number; verbatim?: boolean } = {},
  ) {
    super(message);
    this.name = 'CommandError';
  }
}

/** The arguments do not name a built-in kubectl command. */
export class UnknownCommand extends CommandError {}

/** Creates a usage error that points to the command's help (cmdutil.UsageErrorf). */
export const usageError = (call: { command: string }, message: string): CommandError =>
  new CommandError(`${message}\nSee 'kubectl ${call.command} -h' for help and examples`);

/** Creates an error that exits with the given status and prints only `message`, if there is one. */
export const exitError = (code: number, message = ''): CommandError =>
  new CommandError(message, { code, verbatim: true });

/** A fatal error that kubectl reports through klog (klog.Exitf). */
export class FatalLog extends Error {
  constructor(
    readonly where: string,
    message: string,
  ) {
    super(message);
  }
}

/** The kubeconfig cannot be used (clientcmd's errConfigurationInvalid). */
export class ConfigurationError extends Error {
  constructor(readonly problems: readonly string[]) {
    super(problems.join(', '));
  }
}

/** A resource that no API group serves (meta.NoResourceMatchError). */
export class NoResourceMatch extends Error {
  constructor(readonly resource: { group?: string; version?: string; resource: string }) {
    super(`no matches for ${resource.group ?? ''}/${resource.version ?? ''}, Resource=${resource.resource}`);
  }
}

/** A kind that no API group serves (meta.NoKindMatchError). */
export class NoKindMatch extends Error {}

/**
 * Combines errors into one, or returns undefined if there are none. Several errors become an AggregateError, which is
 * printed one error per line.
 */
export const aggregateErrors = (errors: readonly Error[]): Error | undefined =>
  errors.length > 1 ? new AggregateError(errors) : errors[0];

/** Flattens nested AggregateErrors, preserving their order. */
export const flattenErrors = (error: Error): Error[] =>
  error instanceof AggregateError ? (error.errors as Error[]).flatMap(flattenErrors) : [error];

function formatAggregate(error: AggregateError): string {
  const texts = [...new Set(flattenErrors(error).map(rawErrorMessageOf))];
  return joinErrorMessages(texts);
}

/** Removes the ignored errors from an error or aggregate. Returns undefined if none remain (utilerrors.FilterOut). */
export function withoutErrors(error: Error | undefined, isIgnored: (error: Error) => boolean): Error | undefined {
  if (!(error instanceof AggregateError)) return error && isIgnored(error) ? undefined : error;
  const remaining = (error.errors as Error[])
    .map((each) => withoutErrors(each, isIgnored))
    .filter((each) => each !== undefined);
  return remaining.length > 0 ? new AggregateError(remaining) : undefined;
}

/** Returns the bare message of an error. The messages of an aggregate are listed in brackets. */
export const rawErrorMessageOf = (error: Error): string =>
  error instanceof AggregateError ? formatAggregate(error) : error.message;

/**
 * Prefixes the message with its source, as in `error when creating "web.yaml": ...`. An ApiError remains an ApiError
 * (cmdutil.AddSourceToErr).
 */
export function addSource(verb: string, source: string, error: unknown): Error {
  if (!source || !(error instanceof Error)) return toError(error);
  return withMessage(error, `error when ${verb} ${goQuote(source)}: ${error.message}`);
}

/** Returns an error with a different message, preserving the Status of an ApiError. */
export function withMessage(error: Error, message: string): Error {
  if (error instanceof ApiError) return new ApiError({ ...error.status, message });
  return new CommandError(message);
}

/** The server could not be reached (upstream: a url.Error). */
export class Unreachable extends CommandError {
  /** The failed request in Go's format: `Get "https://172.30.1.2:6443/api?timeout=32s"`. */
  request = '';
  /** How many milliseconds an attempt to connect takes, if it does not fail at once. */
  dialTime = 0;

  /** `why` describes the connection failure. It defaults to a refused connection. */
  constructor(host: string, reason?: string) {
    super(
      reason === undefined
        ? `The connection to the server ${host} was refused - did you specify the right host or port?`
        : `Unable to connect to the server: ${reason}`,
      { verbatim: true },
    );
    this.reason = reason ?? `dial tcp ${host.replace('localhost', '127.0.0.1')}: connect: connection refused`;
  }

  private readonly reason: string;

  /** The full Go error string, for use after a command-specific prefix. */
  get sentence(): string {
    return `${this.request}: ${this.reason}`;
  }
}

/** Prefixes the message of a connection or API error. Other errors are returned unchanged. */
export function prefixRequestError(words: string, error: unknown): unknown {
  if (error instanceof Unreachable) return new CommandError(`${words}${error.sentence}`);
  return error instanceof ApiError ? new CommandError(`${words}${error.message}`) : error;
}

/** Formats an error as it appears in a list of errors (cmdutil's messageForError). */
function standardMessage(error: Error): string | undefined {
  if (error instanceof ApiError) {
    if (error.reason === 'Unauthorized') return `error: You must be logged in to the server (${error.message})`;
    return error.reason
      ? `Error from server (${error.reason}): ${error.message}`
      : `Error from server: ${error.message}`;
  }
  return error instanceof CommandError && error.options.verbatim ? error.message : undefined;
}

const standardErrorMessageOf = (error: Error): string => standardMessage(error) ?? rawErrorMessageOf(error);

function multiline(prefix: string, messages: readonly string[]): string {
  if (messages.length === 1) return `${prefix}${messages[0]}\n`;
  return `${prefix}\n${messages.map((message) => `* ${message}\n`).join('')}`;
}

function formatInvalidError(status: ApiStatus): string {
  const details = status.details;
  if (!details) return `The request is invalid${status.message ? `: ${status.message}` : ''}`;
  const causes = [...new Set((details.causes ?? []).map((cause) => `${cause.field ?? ''}: ${cause.message ?? ''}`))];
  let subject = 'The request is invalid';
  if (details.kind || details.name) subject = `The ${details.kind ?? ''} ${goQuote(details.name ?? '')} is invalid`;
  else if (status.message && causes.length === 0) subject += `: ${status.message}`;
  return causes.length > 0 ? multiline(`${subject}: `, causes) : subject;
}

function formatNoResourceMatch({ group, version, resource }: NoResourceMatch['resource']): string {
  const where = [group && `group ${goQuote(group)}`, version && `version ${goQuote(version)}`]
    .filter(Boolean)
    .join(' and ');
  return `the server doesn't have a resource type ${goQuote(resource)}${where ? ` in ${where}` : ''}`;
}

/** Returns the output and exit status for a thrown error. Programming errors such as TypeError are rethrown. */
export function explainFailure(thrown: unknown): { text: string; code: number } {
  if (!isExpectedError(thrown)) throw thrown;
  const error = thrown instanceof AggregateError && thrown.errors.length === 1 ? (thrown.errors[0] as Error) : thrown;
  const code = error instanceof CommandError ? (error.options.code ?? 1) : 1;
  const text = formatFailure(error);
  return { text: text === '' || text.endsWith('\n') ? text : `${text}\n`, code };
}

function formatFailure(error: Error): string {
  if (error instanceof ApiError && error.reason === 'Invalid') return formatInvalidError(error.status);
  if (error instanceof ConfigurationError) return multiline('Error in configuration: ', error.problems);
  if (error instanceof NoResourceMatch) return formatNoResourceMatch(error.resource);
  if (error instanceof AggregateError)
    return (error.errors as Error[]).map((each) => `${standardErrorMessageOf(each)}\n`).join('');
  const standard = standardMessage(error);
  if (standard !== undefined) return standard;
  return error.message.startsWith('error: ') ? error.message : `error: ${error.message}`;
}
