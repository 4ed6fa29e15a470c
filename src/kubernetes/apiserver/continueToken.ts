// Continue tokens for paginated lists. A token holds the list's revision and the key to resume at (upstream:
// storage.EncodeContinue).
import { type Decoded, decode, integer, string, struct, UnmarshalError } from '#lib/go/unmarshal.ts';
import { type ApiError, badRequest, expired } from '../apimachinery/status.ts';

export interface ContinueToken {
  /** The first key of the next page, relative to the list's key prefix. */
  start: string;
  /** -1 means the latest revision, which may be inconsistent with earlier pages. */
  revision: number;
}

const version = 'meta.k8s.io/v1';

export const encodeContinue = ({ start, revision }: ContinueToken): string =>
  Buffer.from(JSON.stringify({ v: version, rv: revision, start })).toString('base64url');

const invalidTokenError = (reason: string): ApiError =>
  badRequest(`invalid continue token: continue key is not valid${reason}`);

const tokenShape = struct('storage.continueToken', { v: string, rv: integer('int64'), start: string });

function parse(text: string): Decoded<typeof tokenShape> {
  const wrong = /[^A-Za-z0-9_-]/.exec(text);
  if (wrong) throw invalidTokenError(`: illegal base64 data at input byte ${wrong.index}`);
  if (text.length % 4 === 1) throw invalidTokenError(`: illegal base64 data at input byte ${text.length - 1}`);
  const json = Buffer.from(text, 'base64url').toString();
  try {
    return decode(JSON.parse(json), tokenShape, { errorPrefix: ': ', allowsUnknownFields: true });
  } catch (error) {
    if (error instanceof UnmarshalError) throw invalidTokenError(error.message);
    const first = json.trim()[0];
    throw invalidTokenError(
      first
        ? `: invalid character ${first < ' ' || first > '~' ? JSON.stringify(first).replaceAll('"', "'") : `'${first}'`} looking for beginning of value`
        : ': unexpected end of JSON input',
    );
  }
}

/** Throws BadRequest for an invalid token. */
export function decodeContinue(text: string): ContinueToken {
  const { v, rv, start } = parse(text);
  if (v !== version) throw invalidTokenError(': server does not recognize this encoded version');
  if (!rv) throw invalidTokenError(`: incorrect encoded start resourceVersion (version ${version})`);
  if (!start) throw invalidTokenError(`: encoded start key empty (version ${version})`);
  if (start.split('/').some((part) => part === '..' || part === '.')) throw invalidTokenError(`: ${start}`);
  return { start, revision: rv };
}

const tooOld =
  'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter';

/**
 * The error for a list whose revision is no longer available. It includes a token that continues the list at the latest
 * revision.
 */
export function expiredContinueError(token: ContinueToken): ApiError {
  const error = expired(
    `${tooOld}, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.`,
  );
  Object.assign(error.status, { metadata: { continue: encodeContinue({ ...token, revision: -1 }) } });
  return error;
}
