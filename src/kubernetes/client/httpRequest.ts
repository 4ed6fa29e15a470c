// Converts the headers and the body of an HTTP request from a simulated client, such as curl, for the API server.
import { tryOr } from '#lib/errors.ts';
import { parseJson } from '#lib/go/int64.ts';
import type { WebRequest } from '#lib/wire/index.ts';
import type { ApiRequest, RequestHeaders } from './index.ts';

/** Parses the request headers other than the credentials. */
export function parseRequestHeaders(given: WebRequest['headers']): RequestHeaders {
  const header = (name: string): string =>
    Object.entries(given).find(([each]) => each.toLowerCase() === name)?.[1] ?? '';
  const as = /as=(\w+)/.exec(header('accept'))?.[1] ?? '';
  const accept =
    (
      {
        Table: 'table',
        PartialObjectMetadata: 'partial',
        PartialObjectMetadataList: 'partial',
        APIGroupDiscoveryList: 'aggregated',
      } as const
    )[as] ?? 'json';
  const contentType = header('content-type').split(';')[0] as NonNullable<RequestHeaders['contentType']>;
  const user = header('impersonate-user');
  return {
    accept,
    ...(contentType.startsWith('application/') ? { contentType } : {}),
    ...(header('user-agent') ? { userAgent: header('user-agent') } : {}),
    ...(user ? { impersonate: { user, groups: header('impersonate-group').split(',').filter(Boolean) } } : {}),
  };
}

/** Invalid JSON is passed through as a string, for the API server to reject. */
export function parseRequestBody(text: string): ApiRequest['body'] {
  return tryOr(() => parseJson(text), text);
}
