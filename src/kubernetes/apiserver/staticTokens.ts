// Static token authentication (--token-auth-file). Each line is `token,user,uid`, optionally followed by a quoted list
// of groups.
import type { AuthenticatedUser } from './users.ts';

/** Splits a CSV line into fields. Quoted fields may contain commas. */
const parseCsvLine = (line: string): string[] =>
  [...line.matchAll(/(?:^|,)\s*(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(
    ([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain.trim(),
  );

/** Returns the token's user, or undefined if the file does not list the token. */
export function authenticateStaticToken(token: string, file: string | undefined): AuthenticatedUser | undefined {
  for (const line of (file ?? '').split('\n')) {
    const [known, name, uid = '', groups = ''] = parseCsvLine(line);
    if (known === token && name)
      return { name, uid, groups: [...groups.split(',').filter(Boolean), 'system:authenticated'] };
  }
  return undefined;
}
