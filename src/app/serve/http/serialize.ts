// Serializes API objects to JSON for HTTP responses. Stored objects are immutable and read by many clients, so each is
// serialized once, as is a list while its items stay the same.
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { isObjectList } from '#kubernetes/apimachinery/object.ts';
import { toWireFormat } from '#kubernetes/apis/fieldOrder.ts';
import { stringifyJson } from '#lib/go/int64.ts';
import type { Json } from '#lib/json.ts';

/** The fastest of gzip's nine compression levels. */
const fastest = 1;

/** Serializes to one line and escapes HTML characters, as Go does. */
const compact = (value: Json): string =>
  stringifyJson(value).replace(
    /[<>&\u2028\u2029]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

type SerializationCache = WeakMap<object, Buffer>;
const wholes = new WeakMap<object, SerializedBody>();
const items: SerializationCache = new WeakMap();
const metadatas = new WeakMap<object, string>();

function serializeCached(known: SerializationCache, object: Json, write: () => string): Buffer {
  if (object === null || typeof object !== 'object' || !Object.isFrozen(object)) return Buffer.from(write());
  return known.getOrInsertComputed(object, () => Buffer.from(write()));
}

/** A serialized body, plus its gzip form once a client has requested it. */
export interface SerializedBody {
  bytes: Buffer;
  zipped?: Buffer;
  /** The ETag. */
  tag?: string;
}

interface SerializedList extends SerializedBody {
  /** The serialized list without its items. */
  frame: string;
  items: readonly object[];
}

/** The number of recent lists to cache, newest first. Short lists are cheap to serialize and are not cached. */
const maxCachedLists = 4;
const minCachedListBytes = 256 * 1024;
let lists: SerializedList[] = [];

const isSame = (a: readonly object[], b: readonly object[]): boolean =>
  a.length === b.length && a.every((item, i) => item === b[i]);

const comma = Buffer.from(',');
const noItems = '"items":[]';

function serializeList({ items: objects, ...list }: Json): SerializedBody {
  const frame = compact(toWireFormat({ ...list, items: [] }));
  const known = lists.find((each) => each.frame === frame && isSame(each.items, objects));
  if (known) return known;

  const place = frame.indexOf(noItems) + noItems.length - 1;
  const parts: Buffer[] = [Buffer.from(frame.slice(0, place))];
  for (const object of objects as Json[]) {
    if (parts.length > 1) parts.push(comma);
    // Serialize the item inside a one-item list, because the list's kind determines how items are written.
    parts.push(serializeCached(items, object, () => compact(toWireFormat({ ...list, items: [object] }).items[0])));
  }

  parts.push(Buffer.from(`${frame.slice(place)}\n`));
  const made = { frame, items: objects, bytes: Buffer.concat(parts) };
  if (made.bytes.length > minCachedListBytes) lists = [made, ...lists].slice(0, maxCachedLists);
  return made;
}

/** Table cells change over time, but the row metadata, which is most of a Table, does not and is cached. */
function serializeRow({ cells, object }: Json): string {
  if (object?.kind !== 'PartialObjectMetadata' || !object.metadata || !Object.isFrozen(object.metadata))
    return `{"cells":${compact(cells)},"object":${compact(toWireFormat(object))}}`;
  const { metadata } = object;
  const text = metadatas.getOrInsertComputed(metadata, () => compact(toWireFormat(object)));
  return `{"cells":${compact(cells)},"object":${text}}`;
}

function serializeTable({ rows, ...table }: Json): SerializedBody {
  return {
    bytes: Buffer.from(`${compact(toWireFormat(table)).slice(0, -1)},"rows":[${rows.map(serializeRow).join(',')}]}\n`),
  };
}

function serializeObject(body: Json): SerializedBody {
  const isKept = body !== null && typeof body === 'object' && Object.isFrozen(body);
  const known = isKept ? wholes.get(body) : undefined;
  if (known) return known;
  const made = { bytes: Buffer.from(`${compact(toWireFormat(body))}\n`) };
  if (isKept) wholes.set(body, made);
  return made;
}

/** Serializes an object on one line, ending with a newline. */
export function serializeApiObject(body: Json): SerializedBody {
  if (isObjectList(body)) return serializeList(body);
  return body?.kind === 'Table' && Array.isArray(body.rows) ? serializeTable(body) : serializeObject(body);
}

/** Computes the ETag as the API server does: a hash of the response body. */
export function computeETag(written: SerializedBody): string {
  written.tag ??= `"${createHash('sha512').update(written.bytes).digest('hex').toUpperCase()}"`;
  return written.tag;
}

export function gzipSerializedBody(written: SerializedBody): Buffer {
  written.zipped ??= gzipSync(written.bytes, { level: fastest });
  return written.zipped;
}
