// What a user can read on a screen of the app at 80x24.

export interface FooterKey {
  key: string;
  label: string;
}

export interface HomeRow {
  kind: string;
  title: string;
  /** The minutes, or the state. */
  right: string;
  isSelected: boolean;
}

export interface SeenScreen {
  text: string;
  /** `section` is another tab than Home, `task` has a terminal, and `result` follows a lab or a test. */
  kind: 'home' | 'section' | 'report' | 'examList' | 'task' | 'result' | 'question' | 'other';
  /** Such as LAB or EXAM. In a section, it is the title of the first panel. */
  label: string;
  title: string;
  /** The highlighted key, which is also the first of `keys`. */
  main: FooterKey | undefined;
  keys: FooterKey[];
  /** Replaces the keys. */
  message: string;
  rows: HomeRow[];
  isSolved: boolean;
  ticks: number;
}

/** Lists and headers cut a title at different widths. */
const shortenTitle = (title: string): string => title.replace('…', '').slice(0, 36).trim();

const keyPattern = /^(Enter|Esc|Tab|Space|F\d+|\^G .|\^[A-Z]|[←↑↓→]+|[^\sA-Z]) +(\S.*)$/;

function readFooter(line: string): Pick<SeenScreen, 'main' | 'keys' | 'message'> {
  const text = line.replace(/ *\^G Menu$/, '');
  const items = text.trim().split(/ {3,}/);
  const keys = items.flatMap((item) => {
    const [, key, label] = keyPattern.exec(item) ?? [];
    return key && label ? { key, label } : [];
  });
  return { keys, main: /^ {2}\S/.test(text) ? keys[0] : undefined, message: keys.length > 0 ? '' : text.trim() };
}

function readDayList(lines: readonly string[]): HomeRow[] {
  const start = lines.findIndex((line) => /^ (Today|Tomorrow) ─/.test(line));
  const end = lines.findIndex((line, i) => i > start && /^ \S.* ─/.test(line));
  return lines.slice(start + 1, end < 0 ? -1 : end).flatMap((line) => {
    const [, kind, rest] = /^ .{2,4}?(Lab|Test|Retest|Exam|Drills|Tutorial|Docs) {2,}(.*)$/.exec(line) ?? [];
    const [title = '', ...others] = rest?.split(/ {2,}/) ?? [];
    return kind ? { kind, title: shortenTitle(title), right: others.at(-1) ?? '', isSelected: line.includes('▌') } : [];
  });
}

function classify(lines: readonly string[], label: string, hasMain: boolean): SeenScreen['kind'] {
  const has = (pattern: RegExp): boolean => lines.some((line) => pattern.test(line));
  if (hasMain && !lines.at(-1)?.endsWith('^G Menu')) return 'question';
  if (lines[0]?.includes('1 Home')) return has(/^ (Today|Tomorrow) ─/) ? 'home' : 'section';
  if (has(/^─+ .*─$/) || has(/candidate@/)) return has(/^ Next ─/) ? 'result' : 'task';
  if (label === 'EXAM' && has(/^ Tasks ─/)) return has(/Points +Time$/) ? 'report' : 'examList';
  return ['LAB', 'TEST'].includes(label) && has(/^ Next ─/) ? 'result' : 'other';
}

export function readScreen(text: string): SeenScreen {
  const lines = text.split('\n');
  const [header = ''] = lines;
  const [name = '', title = ''] = header.trim().split(/ {2,}/);
  const footer = readFooter(lines.at(-1) ?? '');
  const kind = classify(lines, name, footer.main !== undefined);

  return {
    ...{ text, kind, ...footer },
    label: kind === 'section' ? (/^ (\S+).* ─/m.exec(text)?.[1] ?? '') : name,
    title: shortenTitle(title),
    rows: kind === 'home' ? readDayList(lines) : [],
    isSolved: kind === 'result' ? /\bSolved in /.test(text) : /✓ \d+:\d\d/.test(header),
    // A panel can hide items, but not their bar in the header.
    ticks: Math.max(lines.filter((line) => /^ ✓ \d+\. /.test(line)).length, header.match(/━╸/g)?.length ?? 0),
  };
}

export const isToDo = ({ right }: HomeRow): boolean => /^\d+ min$/.test(right);

export const findSelectedRow = ({ rows }: SeenScreen): HomeRow | undefined => rows.find(({ isSelected }) => isSelected);
