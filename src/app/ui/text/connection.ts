// Draws the user's last request: its hops on their hosts, and the one at which it ends.

import type { Hop, RequestTrace } from '#practice/live/trace/index.ts';
import { printable } from '#practice/session/index.ts';
import { renderMark } from './glyphs.ts';
import { hangIndent, type TextStyle, wrapText } from './textStyle.ts';
import { fitToWidth, truncateToWidth, widthOf } from './width.ts';

interface DrawnHop {
  host: string | undefined;
  kind: string;
  title: string;
  text: string;
  mark: string;
  /** Whether the request has come to the hop, and whether it has left it. */
  isReached: boolean;
  isPassed: boolean;
}

function describeHops(hops: readonly Hop[], { translations, theme }: TextStyle): DrawnHop[] {
  const failed = hops.findIndex(({ failure }) => failure);
  const end = failed < 0 ? hops.length - 1 : failed;
  const titleOf = ({ kind, name = '' }: NonNullable<Hop['cause']>): string =>
    printable(translations.format(`live.hops.${kind}`, { name }).trim());
  return hops.map(({ kind, name, host, event, params, cause }, i) => {
    const text = printable(translations.format(`live.events.${i > end ? 'unreached' : event}`, params));
    const markOf = (): 'link' | 'failed' | 'current' | 'passed' => {
      if (i > end) return 'link';
      if (i === failed) return 'failed';
      return i === 0 ? 'current' : 'passed';
    };
    return {
      host,
      isReached: i <= end,
      isPassed: i < end,
      kind: titleOf({ kind, name: '' }),
      title: titleOf({ kind, name }),
      text: cause ? `${titleOf(cause)}: ${text}` : text,
      mark: renderMark(markOf(), theme),
    };
  });
}

const renderTitle = ({ isReached }: DrawnHop, title: string, { theme }: TextStyle): string =>
  (isReached ? theme.strong : theme.quiet)(title);

const renderLink = ({ isPassed }: DrawnHop, width: number, { theme }: TextStyle): string =>
  isPassed ? theme.accent('━'.repeat(width)) : theme.quiet('─ '.repeat(width).slice(0, width));

/** Three rows: the hops, the line, and what happened at the last one. */
function renderShort(hops: readonly DrawnHop[], style: TextStyle): string[] {
  const measure = (titles: readonly string[]): number => titles.reduce((sum, title) => sum + widthOf(title) + 2, -2);
  const named = hops.map(({ title }) => title);
  const titles = measure(named) <= style.width ? named : hops.map(({ kind }) => kind);
  const spare = Math.min(6, Math.floor((style.width - measure(titles)) / Math.max(1, hops.length - 1)));
  const widths = titles.map((title) => Math.max(4, widthOf(title) + 2 + spare));
  const index = hops.findLastIndex(({ isReached }) => isReached);
  const last = hops[index];
  const text = titles === named ? (last?.text ?? '') : `${last?.title}: ${last?.text}`;
  const column = widths.slice(0, index).reduce((sum, width) => sum + width, 0);
  const draw = (cell: (hop: DrawnHop, width: number, i: number) => string): string =>
    hops.map((hop, i) => cell(hop, widths[i] ?? 0, i)).join('');
  return [
    draw(
      (hop, width, i) =>
        renderTitle(hop, fitToWidth(titles[i] ?? '', width - 1), style) + (i < hops.length - 1 ? ' ' : ''),
    ),
    draw((hop, width, i) => (i < hops.length - 1 ? `${hop.mark} ${renderLink(hop, width - 3, style)} ` : hop.mark)),
    ' '.repeat(Math.max(0, Math.min(column, style.width - widthOf(text)))) + text,
  ].map((line) => truncateToWidth(line.replace(/ +(\x1b\[\d+m)*$/, '$1'), style.width));
}

/** Returns the narrowest column in which the text takes `rows` rows without breaking a word. */
function measureColumn({ title, text }: DrawnHop, rows: number): number {
  let width = Math.max(widthOf(title), ...text.split(' ').map(widthOf));
  while (wrapText(text, width).length > rows) width++;
  return width + 2;
}

/** Puts the hops of each host into a box. `rows` is the height of their text. The result may be too wide. */
function renderBoxes(hops: readonly DrawnHop[], rows: number, style: TextStyle): string[] {
  const { theme } = style;
  const lines: string[] = Array(rows + 4).fill('');
  const append = (top: string, side: string, link: string, bottom: string, cells: readonly string[] = []): void => {
    for (const [y, text] of [
      top,
      cells[0] ?? side,
      link,
      ...Array.from({ length: rows }, (_, i) => cells[i + 1] ?? side),
      bottom,
    ].entries())
      lines[y] += text;
  };
  const edge = (text: string): string => theme.quiet(text);
  const side = `${edge('│')} `;
  const openBox = (previous: DrawnHop | undefined): void =>
    append(edge('╭'), side, previous ? `${renderLink(previous, 1, style)} ` : side, edge('╰─'));
  const closeBox = (hop: DrawnHop, next: DrawnHop | undefined): void => {
    const link = renderLink(hop, 1, style);
    append(`${edge('╮')} `, side, next ? link + (next.host ? link : ' ') : side, `${edge('╯')} `);
  };
  const appendHop = (hop: DrawnHop, next: DrawnHop | undefined, opens: boolean, closes: boolean): void => {
    const label = opens ? ` ${hop.host} ` : '';
    const width = Math.max(measureColumn(hop, rows), widthOf(label)) - Number(closes);
    const border = (length: number): string => (hop.host ? edge('─'.repeat(length)) : ' '.repeat(length));
    const [title = '', ...texts] = [hop.title, ...wrapText(hop.text, measureColumn(hop, rows) - 2)].map((text) =>
      fitToWidth(text, width),
    );
    const gap = next && !closes && (next.host === hop.host || !next.host) ? ' ' : '';
    const link = next ? renderLink(hop, width - 2 - gap.length, style) + gap : ' '.repeat(width - 2);
    append(
      theme.strong(label) + border(width + Number(opens) - widthOf(label)),
      ' '.repeat(width),
      `${hop.mark} ${link}`,
      border(width),
      [renderTitle(hop, title, style), ...(hop.isReached ? texts : texts.map(edge))],
    );
  };

  for (const [i, hop] of hops.entries()) {
    const previous = hops[i - 1];
    const next = hops[i + 1];
    const opens = Boolean(hop.host) && previous?.host !== hop.host;
    const closes = Boolean(hop.host) && next?.host !== hop.host;
    if (opens) openBox(previous);
    appendHop(hop, next, opens, closes);
    if (closes) closeBox(hop, next);
  }
  return lines.map((line) => line.trimEnd());
}

/** Returns the most detailed form that fits, or else the short one. */
export function renderConnection({ hops }: RequestTrace, maxRows: number, style: TextStyle): string[] {
  const drawn = describeHops(hops, style);
  for (let rows = 2; rows <= Math.min(4, maxRows - 4); rows++) {
    const lines = renderBoxes(drawn, rows, style);
    if (lines.every((line) => widthOf(line) <= style.width)) return lines;
  }
  return renderShort(drawn, style);
}

/** The picture, and below it every hop with its whole text. */
export function renderConnectionPage(request: RequestTrace, style: TextStyle, pictureRows = 8): string[] {
  const hops = describeHops(request.hops, style);
  const columns = [hops.map(({ title }) => title), hops.map(({ host }) => host ?? '')];
  const [titleWidth = 0, hostWidth = 0] = columns.map((texts) => Math.min(28, Math.max(...texts.map(widthOf))));
  const rows = hops.flatMap((hop) => {
    const start = `${hop.mark} ${renderTitle(hop, fitToWidth(hop.title, titleWidth), style)}  ${fitToWidth(hop.host ?? '', hostWidth)}  `;
    return hangIndent(start, wrapText(hop.text, style.width - widthOf(start)));
  });
  return [...renderConnection(request, pictureRows, style), '', ...rows];
}
