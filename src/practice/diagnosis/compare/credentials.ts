// Treats the credentials of a kubeconfig's user as one value, because a certificate is of no use without its key.
import { isObject } from '#lib/json.ts';
import type { Difference, FieldChange, FieldDifference, LinesChange } from './difference.ts';
import { parseObjectId } from './objects.ts';
import { listScalars, subtract, valueAt } from './values.ts';

const encodedKeys = ['client-certificate-data', 'client-key-data', 'token'];

export const isCredentialLine = (line: string): boolean => encodedKeys.some((key) => line.trim().startsWith(`${key}:`));

/** Whether this difference is the whole `user` of an entry in `users`. */
export const isCredentials = (difference: Difference): boolean =>
  difference.type === 'field' && difference.host !== undefined && /^users,\d+,user$/.test(difference.path.join());

/** About one line of base64. */
const maxTypedLength = 80;

/** The comparison decodes the data of a Secret, but an editor shows it encoded. */
export const isSecretData = (edit: Difference): boolean =>
  edit.type === 'field' && parseObjectId(edit.subject).kind === 'Secret' && edit.path[0] === 'data';

function isEncoded(edit: FieldDifference, value: string): boolean {
  if (isSecretData(edit)) return Buffer.from(value).toString('base64').length > maxTypedLength;
  return value.length > maxTypedLength && /^[A-Za-z\d+/]+=*$/.test(value);
}

/** Only a command can make such an edit, because nobody types a certificate, a key or a token. */
export function needsEncodedValue(edit: Difference): boolean {
  if (edit.type !== 'field' || edit.reference === undefined) return false;
  if (isCredentials(edit) && encodedKeys.some((key) => valueAt(edit.reference, [key]))) return true;
  return subtract(listScalars(edit.reference), listScalars(edit.mine)).some((value) => isEncoded(edit, value));
}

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
