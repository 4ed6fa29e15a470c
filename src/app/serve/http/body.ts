// Reads a request body up to the server's size limit and decodes it from JSON, YAML or protobuf.
import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { gunzipSync } from 'node:zlib';
import { badRequest, createApiError } from '#kubernetes/apimachinery/status.ts';
import { unrecognizedBodyError } from '#kubernetes/apiserver/bodyKind.ts';
import { maxRequestBodyBytes, requestTooLarge } from '#kubernetes/apiserver/sizeLimits.ts';
import type { RequestHeaders } from '#kubernetes/client/index.ts';
import { errorCode, errorMessage, withErrorPrefix } from '#lib/errors.ts';
import { checkJson } from '#lib/go/goJson.ts';
import { parseJson } from '#lib/go/int64.ts';
import type { Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { decodeProtobuf } from '../protobuf/decode.ts';

/** Throws RequestEntityTooLarge as soon as the body exceeds the limit. */
export async function readBody(request: IncomingMessage): Promise<Buffer> {
  if (Number(request.headers['content-length'] ?? 0) > maxRequestBodyBytes) throw requestTooLarge();
  const parts: Buffer[] = [];
  let size = 0;
  // Keep the connection open on an early exit, so that the client still receives the size error.
  const chunks: AsyncIterable<Buffer> = request.iterator({ destroyOnReturn: false });
  for await (const part of chunks) {
    size += part.length;
    if (size > maxRequestBodyBytes) throw requestTooLarge();
    parts.push(part);
  }
  const bytes = Buffer.concat(parts);
  return request.headers['content-encoding'] === 'gzip' ? gunzipBody(bytes) : bytes;
}

function gunzipBody(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: maxRequestBodyBytes });
  } catch (error) {
    throw errorCode(error) === 'ERR_BUFFER_TOO_LARGE'
      ? requestTooLarge()
      : badRequest(`the request body is not valid gzip data: ${errorMessage(error)}`);
  }
}

export interface DecodedRequestBody {
  value: Json;
  contentType?: NonNullable<RequestHeaders['contentType']>;
  /** Strict decoding errors in the raw text, such as `duplicate field "spec.replicas"`. */
  strict: readonly string[];
}

const patchTypes: readonly string[] = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  'application/apply-patch+yaml',
];

const unknownFormat = (accepted: readonly string[]) =>
  createApiError(
    415,
    'UnsupportedMediaType',
    `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`,
  );

/** Go converts YAML to JSON first, without knowing the kind. */
function readYaml(text: string): DecodedRequestBody {
  return withErrorPrefix('error converting YAML to JSON: ', () => ({ value: parseYaml(text), strict: [] }));
}

function readJson(text: string): DecodedRequestBody {
  const checked = checkJson(text);
  if ('error' in checked) throw new Error(checked.error);
  return { value: parseJson(text), strict: checked.duplicates };
}

function readObject(bytes: Buffer): DecodedRequestBody {
  return withErrorPrefix("couldn't get version/kind; json parse error: ", () => readJson(bytes.toString('utf8')));
}

const readers: Readonly<Record<string, (bytes: Buffer) => DecodedRequestBody>> = {
  'application/json': readObject,
  'application/yaml': (bytes) => readYaml(bytes.toString('utf8')),
  'application/vnd.kubernetes.protobuf': (bytes) => ({ value: decodeProtobuf(bytes), strict: [] }),
};

/** `kind` is the kind that the path expects, used in error messages about a body that has none. */
export function decodeBody(method: string, header: string, bytes: Buffer, kind: string): DecodedRequestBody {
  const type = header.replace(/;.*/s, '').trim().toLowerCase();
  if (method === 'PATCH') return decodePatch(type, bytes, kind);
  if (bytes.length === 0 && (method === 'DELETE' || kind === '')) return { value: undefined, strict: [] };
  const reader = readers[type || 'application/json'];
  if (!reader) throw unknownFormat(Object.keys(readers));
  try {
    return reader(bytes);
  } catch (error) {
    throw unrecognizedBodyError(kind || 'DeleteOptions', errorMessage(error), bytes);
  }
}

function decodePatch(type: string, bytes: Buffer, kind: string): DecodedRequestBody {
  // Custom resources have a separate handler, whose error lists the accepted media types.
  if (!patchTypes.includes(type))
    throw kind === ''
      ? unknownFormat(patchTypes.filter((known) => !known.includes('strategic')))
      : createApiError(415, 'UnsupportedMediaType', '415: Unsupported Media Type', {});
  const contentType = type as DecodedRequestBody['contentType'] & string;
  const text = bytes.toString('utf8');
  if (!isUtf8(bytes)) throw badRequest('error decoding patch: invalid UTF-8');
  try {
    return { ...(type.endsWith('yaml') ? readYaml(text) : readJson(text)), contentType };
  } catch (error) {
    const message = errorMessage(error);
    if (type.endsWith('yaml'))
      throw badRequest(`error decoding YAML: ${message.replace('error converting YAML to JSON: ', '')}`);
    throw badRequest(type.includes('strategic') ? message : `error decoding patch: ${message}`);
  }
}
