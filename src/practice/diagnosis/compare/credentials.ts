// Treats the credentials of a kubeconfig's user as one value, because a certificate is of no use without its key.
import { isObject } from '#lib/json.ts';
import type { Difference, FieldChange, LinesChange } from './difference.ts';
import { valueAt } from './values.ts';

const encodedKeys = ['client-certificate-data', 'client-key-data', 'token'];

export const isCredentialLine = (line: string): boolean => encodedKeys.some((key) => line.trim().startsWith(`${key}:`));

/** Whether this difference is the whole `user` of an entry in `users`. */
export const isCredentials = (difference: Difference): boolean =>
  difference.type === 'field' && difference.host !== undefined && /^users,\d+,user$/.test(difference.path.join());

/** Only a command can make such an edit, because nobody types a key or a token. */
export const needsEncodedCredentials = (edit: Difference): boolean =>
  edit.type === 'field' && isCredentials(edit) && encodedKeys.some((key) => valueAt(edit.reference, [key]));

/** Replaces the changes in a user that has, or gets, encoded credentials with one change of that whole user. */
export function joinCredentials(
  kubeconfig: object,
  changes: readonly (FieldChange | LinesChange)[],
): (FieldChange | LinesChange)[] {
  const userOf = ({ path }: FieldChange | LinesChange): string | undefined =>
    /^users,\d+,user(?=,)/.exec(path.join())?.[0];
  const encoded = new Set(changes.filter(({ path }) => encodedKeys.includes(String(path[3]))).map(userOf));
  encoded.delete(undefined);
  const joined = [...encoded].map((user): FieldChange => {
    const parts = changes.filter((change) => userOf(change) === user);
    const path = parts[0]?.path.slice(0, 3) ?? [];
    const mine = valueAt(kubeconfig, path);
    const entries = Object.entries({
      ...(isObject(mine) && mine),
      ...Object.fromEntries(parts.map((part) => [part.path[3], part.reference])),
    });
    return {
      type: 'field',
      path,
      mine,
      reference: Object.fromEntries(entries.filter(([, each]) => each !== undefined)),
    };
  });
  return [...joined, ...changes.filter((change) => !encoded.has(userOf(change)))];
}
