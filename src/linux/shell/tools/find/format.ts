// Formats the output of find's -printf and -ls.
import { expandEscapes } from '../../escapes.ts';
import { padToFieldWidth } from '../../numberFormat.ts';
import { dateText } from '../dates.ts';
import { formatFileMode, formatLsTime } from '../ls.ts';
import { type FindEntry, fileTypeLetter } from './predicates.ts';

const directoryOf = (shown: string): string =>
  shown.includes('/') ? shown.slice(0, shown.lastIndexOf('/')) || '/' : '.';
const idOf = (name: string): string => (name === 'root' ? '0' : /^\d+$/.test(name) ? name : '1000');

const fields: Readonly<Record<string, (entry: FindEntry) => string>> = {
  p: ({ shown }) => shown,
  f: ({ name }) => name,
  h: ({ shown }) => directoryOf(shown),
  P: ({ shown, root }) => shown.slice(root.length).replace(/^\//, ''),
  H: ({ root }) => root,
  d: ({ depth }) => String(depth),
  s: ({ info }) => String(info.link?.length ?? info.size),
  k: ({ info }) => String(Math.ceil(info.size / 4096) * 4),
  b: ({ info }) => String(Math.ceil(info.size / 4096) * 8),
  m: ({ info }) => (info.mode & 0o7777).toString(8),
  M: ({ info }) => formatFileMode(info),
  u: ({ info }) => info.owner,
  g: ({ info }) => info.group,
  U: ({ info }) => idOf(info.owner),
  G: ({ info }) => idOf(info.group),
  n: ({ info }) => (info.directory ? '2' : '1'),
  l: ({ info }) => info.link ?? '',
  y: fileTypeLetter,
  t: ({ info }) => dateText('%a %b %e %H:%M:%S.%N0 %Y', info.at),
};
for (const letter of ['a', 'c']) Object.assign(fields, { [letter]: fields.t });

/** `%TY`, `%T@`, `%T+` */
function timeField(letter: string, { info }: FindEntry): string {
  if (letter === '@') return `${Math.floor(info.at / 1000)}.${dateText('%N', info.at)}0`;
  if (letter === '+') return dateText('%F+%T.%N0', info.at);
  return dateText(`%${letter}`, info.at).replace(
    /^(\d\d(?::\d\d:\d\d)?)$/,
    letter === 'S' || letter === 'T' ? `$1.${dateText('%N', info.at)}0` : '$1',
  );
}

export function formatFindPrintf(format: string, entry: FindEntry): string {
  return expandEscapes(format, /^0?[0-7]{1,3}/).text.replace(
    /%([-#0 +]*)(\d*)(?:([TAC])(.)|(.))/g,
    (whole, flags: string, width: string, time: string | undefined, of: string, letter: string) => {
      if (letter === '%') return '%';
      const text = time === undefined ? fields[letter]?.(entry) : timeField(of, entry);
      return text === undefined ? whole : padToFieldWidth(text, { flags, width: Number(width) });
    },
  );
}

/** Formats an entry like `ls -dils`. */
export function formatFindLs(entry: FindEntry, now: number): string {
  const { info, shown } = entry;
  const inode = String(
    131_072 + [...entry.path].reduce((sum, char) => (sum * 31 + char.charCodeAt(0)) % 900_000, 7),
  ).padStart(9);
  const cells = [
    inode,
    (fields.k?.(entry) ?? '').padStart(6),
    formatFileMode(info),
    (info.directory ? '2' : '1').padStart(3),
    info.owner.padEnd(8),
    info.group.padEnd(8),
    String(info.size).padStart(8),
  ];
  return `${cells.join(' ')} ${formatLsTime(info.at, now)} ${shown}${info.link === undefined ? '' : ` -> ${info.link}`}\n`;
}
