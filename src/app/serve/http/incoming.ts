// Extracts the parts of an API request from an HTTP request: method, path, query and impersonation.
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { badRequest } from '#kubernetes/apimachinery/status.ts';
import type { ApiRequest, RequestHeaders } from '#kubernetes/client/index.ts';
import { tryOr } from '#lib/errors.ts';

export interface HttpRequestTarget {
  /** The path, decoded and then re-encoded by segment, so that `%2F` separates segments like a slash. */
  path: string;
  query: Record<string, string[]>;
}

/** Returns undefined for a request target that Go's net/url would reject. */
export function parseRequestTarget(url: string): HttpRequestTarget | undefined {
  const absolute = /^[a-z][a-z0-9+.-]*:\/\/[^/?#]*/i.exec(url)?.[0] ?? '';
  const rest = url.slice(absolute.length) || '/';
  if (!rest.startsWith('/') && !rest.startsWith('?')) return undefined;

  const end = rest.indexOf('?');
  const text = end < 0 ? rest : rest.slice(0, end);
  const query: Record<string, string[]> = Object.create(null);
  for (const [key, value] of new URLSearchParams(end < 0 ? '' : rest.slice(end + 1))) {
    query[key] ??= [];
    query[key].push(value);
  }

  return tryOr(
    () => ({ path: decodeURIComponent(text).split('/').map(encodeURIComponent).join('/') || '/', query }),
    undefined,
  );
}

const methods: Readonly<Record<string, ApiRequest['method']>> = {
  GET: 'GET',
  HEAD: 'GET',
  POST: 'POST',
  PUT: 'PUT',
  PATCH: 'PATCH',
  DELETE: 'DELETE',
};

/** Returns undefined for methods that no resource supports. */
export const methodOf = (request: IncomingMessage): ApiRequest['method'] | undefined => methods[request.method ?? ''];

const splitHeaderValues = (value: string | string[] | undefined): string[] =>
  value === undefined ? [] : [value].flat().flatMap((each) => each.split(', '));

/** Parses the Impersonate-User, Impersonate-Group, Impersonate-Uid and Impersonate-Extra-KEY headers. */
export function parseImpersonationHeaders(
  headers: IncomingHttpHeaders,
  rawHeaders: readonly string[],
): RequestHeaders['impersonate'] {
  const user = headers['impersonate-user'];
  const groups: string[] = [];
  const extra: Record<string, string[]> = {};
  for (let i = 0; i < rawHeaders.length; i += 2) {
    const name = (rawHeaders[i] as string).toLowerCase();
    const value = rawHeaders[i + 1] as string;
    if (name === 'impersonate-group') groups.push(value);
    if (!name.startsWith('impersonate-extra-')) continue;
    const encodedKey = name.slice('impersonate-extra-'.length);
    const key = tryOr(() => decodeURIComponent(encodedKey), encodedKey);
    extra[key] = [...(extra[key] ?? []), value];
  }
  const [uid] = splitHeaderValues(headers['impersonate-uid']);
  if (!user) {
    if (groups.length > 0 || uid || Object.keys(extra).length > 0)
      throw badRequest(
        `requested [${groups.map((name) => `{Group  ${name}}`).join(' ')}] without impersonating a user`,
      );
    return undefined;
  }
  return { user: String(user), groups, ...(uid ? { uid } : {}), ...(Object.keys(extra).length > 0 ? { extra } : {}) };
}
