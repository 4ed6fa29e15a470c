// Parses file modes as chmod does: 644, u+x, go=.

const letters: Readonly<Record<string, number>> = { r: 4, w: 2, x: 1 };
const shifts: Readonly<Record<string, number>> = { u: 6, g: 3, o: 0 };

/** Applies one symbolic clause to a mode. The umask `mask` applies only if the clause names none of u, g, o and a. */
function applyClause(before: number, clause: RegExpExecArray, directory: boolean, mask: number): number {
  const [, users = '', actions = ''] = clause;
  const isUnqualified = users === '';
  const classes = isUnqualified || users.includes('a') ? 'ugo' : users;
  let mode = before;
  for (const [, sign, permissions = ''] of actions.matchAll(/([-+=])([rwxXst]*|[ugo])/g)) {
    const copied = shifts[permissions];
    const bits =
      copied === undefined
        ? [...permissions].reduce(
            (all, right) => all | (letters[right] ?? (right === 'X' && (directory || (before & 0o111) !== 0) ? 1 : 0)),
            0,
          )
        : (mode >> copied) & 7;
    for (const one of classes) {
      const shift = shifts[one] as number;
      const given = (isUnqualified ? bits & ~((mask >> shift) & 7) : bits) << shift;
      if (sign === '=') mode = (mode & ~(7 << shift)) | given;
      else mode = sign === '+' ? mode | given : mode & ~given;
    }
    const special =
      (permissions.includes('t') ? 0o1000 : 0) |
      (permissions.includes('s') ? (classes.includes('u') ? 0o4000 : 0) | (classes.includes('g') ? 0o2000 : 0) : 0);
    mode = sign === '-' ? mode & ~special : mode | special;
  }
  return mode;
}

/** Returns the mode that results from applying `text` to `before`, or undefined if `text` is invalid. */
export function parseFileMode(text: string, before: number, directory: boolean, mask = 0o022): number | undefined {
  if (/^[0-7]{1,4}$/.test(text)) return Number.parseInt(text, 8);
  let mode = before;
  for (const clause of text.split(',')) {
    const found = /^([ugoa]*)((?:[-+=](?:[rwxXst]*|[ugo]))+)$/.exec(clause);
    if (!found) return undefined;
    mode = applyClause(mode, found, directory, mask);
  }
  return mode;
}
