// --raw: sends one request to the given path, with a file as its body, and prints the server's response unchanged.

import { badRequest } from '#kubernetes/apimachinery/status.ts';
import { toWireFormat } from '#kubernetes/apis/fieldOrder.ts';
import type { WatchCursor } from '#kubernetes/client/index.ts';
import { readWatchChunk, watchDeadline } from '#kubernetes/client/watchStream.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { checkJson } from '#lib/go/goJson.ts';
import { parseJson } from '#lib/go/int64.ts';
import { toCompactJson, toJson } from '#lib/go/json.ts';
import { parseGoBoolean } from '#lib/go/strconv.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type Program, readInput } from '../call.ts';
import { streamDeadline } from '../requestTimeout.ts';

type Method = 'GET' | 'POST' | 'PUT' | 'DELETE';

/** Rejects the same paths as Go's url.ParseRequestURI. */
export function checkRawPath(raw: string): void {
  if (!raw.startsWith('/') && !/^[a-z][a-z0-9+.-]*:/i.test(raw))
    throw new CommandError(`--raw must be a valid URL path: parse ${goQuote(raw)}: invalid URI for request`);
}

/** Validates the file flags that are used with --raw. */
export function checkRawFile(flags: KubectlCall['flags'], isFileNeeded: boolean): void {
  const files = flags.list('filename');
  if (files.length > 1 || (isFileNeeded && files.length === 0))
    throw new CommandError('--raw can only use a single local file or stdin');
  if (/^https?:\/\//.test(files[0] ?? '')) throw new CommandError('--raw cannot read from a url');
  if (flags.bool('recursive')) throw new CommandError('--raw and --recursive are mutually exclusive');
}

function pathAndQuery(raw: string): { path: string; query: Record<string, string[]> } {
  const url = new URL(raw, 'https://server');
  const query: Record<string, string[]> = {};
  for (const [key, value] of url.searchParams) query[key] = [...(query[key] ?? []), value];
  return { path: decodeURI(url.pathname), query };
}

/**
 * Formats a response as the server does: objects on one newline-terminated line unless `?pretty` is set, OpenAPI
 * documents compact, and other responses without a kind indented.
 */
function formatResponse(body: Json, isPretty: boolean): string {
  if (body?.swagger !== undefined || body?.openapi !== undefined) return toCompactJson(body, false);
  if (body?.kind === undefined) return JSON.stringify(body, null, 2);
  return isPretty ? toJson(toWireFormat(body), false, '  ') : `${toCompactJson(toWireFormat(body), false)}\n`;
}

const shownBytes = 30;

/** Returns the kind served at a path; undefined if it is not a resource path. */
function kindAt({ factory }: KubectlCall, path: string): string | undefined {
  const [, group = '', version, resource] =
    /^\/api(?:s\/([^/]+))?\/([^/]+)(?:\/namespaces\/[^/]+(?=\/))?\/([^/]+)/.exec(path) ?? [];
  return factory
    .mapper()
    .all()
    .find((each) => each.group === group && each.version === version && each.resource === resource)?.kind;
}

/** The server's error for a body that is not JSON. kubectl sends no content type, so the server expects JSON. */
function invalidBodyError(text: string, kind: string | undefined): Error {
  const bytes = Buffer.from(text);
  const displayed = `${bytes.subarray(0, shownBytes).toString('hex')}${bytes.length > shownBytes ? ' ...' : ''}`;
  const checked = checkJson(text);
  const message = kind === undefined ? '' : `the object provided is unrecognized (must be of type ${kind}): `;
  return badRequest(
    `${message}couldn't get version/kind; json parse error: ${'error' in checked ? checked.error : ''} (${displayed || '<empty>'})`,
  );
}

function bodyOf(call: KubectlCall, path: string, text: string): Json {
  try {
    return parseJson(text);
  } catch {
    throw invalidBodyError(text, kindAt(call, path));
  }
}

/** Sends the request and prints the response. */
export function* sendRaw(call: KubectlCall, method: Method, raw: string, file?: string): Program<number> {
  const { environment, factory } = call;
  const text = file === undefined ? '' : file === '-' ? yield* readInput() : environment.files.readFile(file);
  const { path, query } = pathAndQuery(raw);
  const { body, watch } = factory.accepted(method, path, {
    query,
    ...(text === '' ? {} : { body: bodyOf(call, path, text) }),
  });
  if (watch) return yield* follow(call, watch);
  environment.stdout(
    typeof body === 'string' ? body : formatResponse(body, parseGoBoolean(query.pretty?.[0] ?? '') ?? false),
  );
  return 0;
}

/** Prints watch events as they arrive, until the watch ends. */
function* follow(call: KubectlCall, watch: WatchCursor): Program<number> {
  const { environment, factory } = call;
  const ends = [streamDeadline(call), watchDeadline(watch, environment.now())].filter((end) => end !== undefined);
  const until = ends.length > 0 ? { until: Math.min(...ends) } : {};
  for (let at: WatchCursor | undefined = watch; at;) {
    const { text, rest } = readWatchChunk(factory.transport(), at);
    environment.stdout(text);
    at = until.until !== undefined && environment.now() >= until.until ? undefined : rest;
    if (at) yield { for: 'change', ...until };
  }
  return 0;
}
