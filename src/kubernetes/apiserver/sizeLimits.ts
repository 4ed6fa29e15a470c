// Size limits for request bodies and stored objects.
import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import { type ApiError, createApiError, genericServerError } from '../apimachinery/status.ts';
import type { ApiRequest } from '../client/index.ts';

/** The API server's MaxRequestBodyBytes. */
export const maxRequestBodyBytes = 3 * 1024 * 1024;
/** etcd's --max-request-bytes, followed by the maximum gRPC message size that the API server's etcd client sends. */
const maxEtcdRequestBytes = 1.5 * 1024 * 1024;
const maxGrpcMessageBytes = 2 * 1024 * 1024;

export const requestTooLarge = (): ApiError =>
  createApiError(413, 'RequestEntityTooLarge', `Request entity too large: limit is ${maxRequestBodyBytes}`);

/** The most bytes that JSON needs for a UTF-16 code unit (`\u0000`) and for a number. */
const maxBytesPerCodeUnit = 6;
const maxNumberBytes = 25;

/** Successive versions of an object share most of their frozen parts. */
const frozenSizeBounds = new WeakMap<object, number>();
/** Smaller values are measured faster than they are cached. */
const minCachedBound = 1_000;

/** Returns an upper bound for the size of the value's JSON encoding, including a separator. */
function boundJsonSize(value: Json): number {
  if (typeof value === 'number') return maxNumberBytes + 1;
  if (value === null || typeof value !== 'object') return String(value).length * maxBytesPerCodeUnit + 3;

  const known = frozenSizeBounds.get(value);
  if (known !== undefined) return known;

  let size = 3;
  if (Array.isArray(value)) for (const item of value) size += boundJsonSize(item);
  else for (const key in value) size += boundJsonSize(key) + boundJsonSize(value[key]);
  if (size > minCachedBound && Object.isFrozen(value)) frozenSizeBounds.set(value, size);
  return size;
}

const exceedsJsonSize = (value: Json, limit: number): boolean => Buffer.byteLength(JSON.stringify(value) ?? '') > limit;

/** Requests from control plane components are not checked, because they are never this large. */
export function checkRequestSize({ body, credential, path }: ApiRequest): void {
  if (body === undefined || credential.kind === 'component') return;
  // The body of these requests stands for a stream, which has no size limit.
  if (/\/pods\/[^/]+\/(exec|attach|portforward)$/.test(path)) return;
  if (exceedsJsonSize(body, maxRequestBodyBytes)) throw requestTooLarge();
}

/** Estimates the value's size in protobuf, the storage format of built-in kinds, which omits field names. */
function estimateProtobufSize(value: Json): number {
  if (typeof value === 'string') return Buffer.byteLength(value) + 4;
  if (value === null || typeof value !== 'object') return 3;
  const isMap = !Array.isArray(value) && Object.values(value).every((each) => typeof each === 'string');
  return Object.entries(value).reduce(
    (sum, [name, each]) => sum + estimateProtobufSize(each) + (isMap ? Buffer.byteLength(name) + 4 : 0),
    4,
  );
}

/**
 * Returns the object to store, dropping managedFields if it is too large with them. Throws etcd's error if it is still
 * too large.
 */
export function fitToEtcdLimit(object: KubeObject, isCustom: boolean): KubeObject {
  if (boundJsonSize(object) <= maxEtcdRequestBytes || !exceedsJsonSize(object, maxEtcdRequestBytes)) return object;
  const sizeOf = (value: Json): number =>
    isCustom ? Buffer.byteLength(JSON.stringify(value)) : estimateProtobufSize(value);
  if (sizeOf(object) <= maxEtcdRequestBytes) return object;

  const { managedFields: _, ...metadata } = object.metadata;
  const bare = { ...object, metadata };
  const size = sizeOf(bare);
  if (size > maxGrpcMessageBytes)
    throw genericServerError(
      `rpc error: code = ResourceExhausted desc = trying to send message larger than max (${size} vs. ${maxGrpcMessageBytes})`,
    );

  if (size > maxEtcdRequestBytes) throw genericServerError('etcdserver: request is too large');
  return bare;
}
