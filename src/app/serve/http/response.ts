// Writes an API response over HTTP, with its encoding, warnings and status.
import { randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { ApiError, type ApiStatus, internalError } from '#kubernetes/apimachinery/status.ts';
import { toWireFormat } from '#kubernetes/apis/fieldOrder.ts';
import type { ApiResponse } from '#kubernetes/client/index.ts';
import { errorMessage } from '#lib/errors.ts';
import { toJson } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { encodeOpenapi } from '../openapi/encode.ts';
import type { HttpResponseFormat } from './negotiate.ts';
import { computeETag, gzipSerializedBody, type SerializedBody, serializeApiObject } from './serialize.ts';

/** Responses up to this many bytes are not compressed. */
const gzipThresholdBytes = 128 * 1024;

export const defaultResponseFormat: HttpResponseFormat = {
  encoding: 'json',
  accept: 'json',
  contentType: 'application/json',
  pretty: false,
};

/**
 * Serializes API objects on one line unless `pretty` is set. Other bodies, such as server information, are always
 * indented. Only the one-line form ends with a newline.
 */
export function serializeJsonBody(body: Json, pretty: boolean): SerializedBody {
  const isOwn = body?.kind === undefined && body?.openapi === undefined && body?.swagger === undefined;
  return pretty || isOwn ? { bytes: Buffer.from(toJson(toWireFormat(body), false, '  ')) } : serializeApiObject(body);
}

function serializeBody(body: Json, form: HttpResponseFormat): SerializedBody {
  if (typeof body === 'string') return { bytes: Buffer.from(body) };
  if (form.encoding === 'gnostic') return { bytes: encodeOpenapi(body) };
  return form.encoding === 'yaml' ? { bytes: Buffer.from(toYaml(body)) } : serializeJsonBody(body, form.pretty);
}

/** Errors are always sent as Status objects in JSON or YAML, whatever format was requested. */
function errorFormatOf({ encoding, pretty }: HttpResponseFormat): HttpResponseFormat {
  const own = encoding === 'yaml' ? 'yaml' : 'json';
  return { encoding: own, accept: 'json', contentType: `application/${own}`, pretty };
}

/** Formats a Warning header with RFC 7234's warn-text: quoted and on one line. */
const warningHeader = (text: string): string => `299 - "${text.replace(/[\r\n]+/g, ' ').replace(/[\\"]/g, '\\$&')}"`;

/** Header values are bytes, so text outside Latin-1 is sent as its UTF-8 bytes. */
const headerSafe = (text: string): string => Buffer.from(text, 'utf8').toString('latin1');

export function setCommonHeaders(response: ServerResponse, warnings: readonly string[]): void {
  response.setHeader('Audit-Id', randomUUID());
  response.setHeader('Cache-Control', 'no-cache, private');
  if (warnings.length > 0)
    response.setHeader(
      'Warning',
      warnings.map((text) => headerSafe(warningHeader(text))),
    );
}

/**
 * Holds back the last byte until the rest has drained. A client with the full response may send its next request at
 * once, and Node.js stops reading a request that arrives before it has seen the drain.
 */
function endWith(response: ServerResponse, bytes: Buffer): void {
  const last = bytes.length - 1;
  if (last > 0 && !response.write(bytes.subarray(0, last)))
    response.once('drain', () => response.end(bytes.subarray(last)));
  else response.end(bytes.subarray(Math.max(last, 0)));
}

export interface HttpResponseContext {
  response: ServerResponse;
  form: HttpResponseFormat;
  isHead: boolean;
  acceptsGzip: boolean;
  /** The If-None-Match header. Set only for documents that clients cache. */
  known?: string;
}

/** A path without any handler gets the plain-text 404 of Go's HTTP server. */
const withPlainNotFound = (body: Json): Json =>
  body?.kind === 'Status' && body.code === 404 && body.details === undefined ? '404 page not found\n' : body;

export function writeApiResponse(
  { response, form, isHead, acceptsGzip, known }: HttpResponseContext,
  { code, warnings, ...apiResponse }: ApiResponse,
): void {
  if (response.headersSent || response.destroyed) return;
  const body = withPlainNotFound(apiResponse.body);
  const wanted = code >= 400 ? errorFormatOf(form) : form;
  const written = serializeBody(body, wanted);
  let { bytes } = written;
  setCommonHeaders(response, warnings);
  response.setHeader('Content-Type', typeof body === 'string' ? 'text/plain; charset=utf-8' : wanted.contentType);
  if (typeof body === 'string') response.setHeader('X-Content-Type-Options', 'nosniff');
  if (known !== undefined && code === 200) {
    response.setHeader('ETag', computeETag(written));
    response.setHeader('Vary', 'Accept');
    if (known.split(',').some((tag) => tag.trim().replace(/^W\//, '') === computeETag(written))) {
      response.writeHead(304);
      response.end();
      return;
    }
  }

  const retry = (body as Partial<ApiStatus>)?.details?.retryAfterSeconds;
  if (code >= 400 && retry) response.setHeader('Retry-After', String(retry));
  if (acceptsGzip && bytes.length > gzipThresholdBytes) {
    bytes = gzipSerializedBody(written);
    response.setHeader('Content-Encoding', 'gzip');
    response.appendHeader('Vary', 'Accept-Encoding');
  }

  response.setHeader('Content-Length', bytes.length);
  response.writeHead(code);
  if (isHead) response.end();
  else endWith(response, bytes);
}

/** Converts any error to a response: an ApiError keeps its Status, and others become internal errors. */
export function toErrorResponse(error: unknown): ApiResponse {
  const { status } = error instanceof ApiError ? error : internalError(errorMessage(error));
  return { code: status.code, body: status, warnings: [] };
}
