// Renders the screens of a terminal emulator as an SVG that is animated with CSS.
import type { IBufferCell, Terminal } from '@xterm/headless';

export interface SvgFrame {
  /** One result of `renderSvgLine` per row. */
  lines: readonly string[];
  seconds: number;
}

/** The 16 terminal colors, chosen to be readable on the picture's background. */
const palette = [
  '#5c6370',
  '#e06c75',
  '#98c379',
  '#e5c07b',
  '#61afef',
  '#c678dd',
  '#56b6c2',
  '#d7dae0',
  '#7f848e',
  '#ff7b86',
  '#b5e890',
  '#ffd68a',
  '#82c4ff',
  '#dc8ef3',
  '#6fd3e0',
  '#ffffff',
];
const defaultForeground = '#d7dae0';
const defaultBackground = '#1e2127';
/** Size of a character cell. */
const width = 8.4;
const height = 18;

interface CellStyle {
  color: string;
  background: string;
  more: string;
}

function cellStyleOf(cell: IBufferCell): CellStyle {
  const colorOf = (isDefault: boolean, isRgb: boolean, color: number, usual: string): string =>
    isDefault ? usual : isRgb ? `#${color.toString(16).padStart(6, '0')}` : (palette[color] ?? usual);
  const front = colorOf(cell.isFgDefault(), cell.isFgRGB(), cell.getFgColor(), defaultForeground);
  const back = colorOf(cell.isBgDefault(), cell.isBgRGB(), cell.getBgColor(), defaultBackground);
  const more = `${cell.isBold() ? ' font-weight="bold"' : ''}${cell.isDim() ? ' opacity=".65"' : ''}`;
  return cell.isInverse() ? { color: back, background: front, more } : { color: front, background: back, more };
}

const escapeXml = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** Stands for the second column of a wide character, so that the length of a text is its width. */
const secondHalf = '\0';

/** Renders a line as SVG, in runs of the same style. */
export function renderSvgLine({ buffer, cols: columns }: Terminal, y: number): string {
  const line = buffer.active.getLine(buffer.active.baseY + y);
  const pieces: (CellStyle & { x: number; text: string })[] = [];
  for (let x = 0; x < columns; x++) {
    const cell = line?.getCell(x) as IBufferCell;
    const look = cellStyleOf(cell);
    const last = pieces.at(-1);
    const letter = cell.getWidth() === 0 ? secondHalf : cell.getChars() || ' ';
    if (last && last.color === look.color && last.background === look.background && last.more === look.more)
      last.text += letter;
    else pieces.push({ ...look, x, text: letter });
  }
  return pieces
    .flatMap(({ x, text, color, background, more }) => {
      const top = (y + 1) * height;
      const across = (from: number, length: number, as: string): string =>
        `x="${((x + from + 2) * width).toFixed(1)}" ${as}="${(length * width).toFixed(1)}"`;
      const under =
        background === defaultBackground
          ? []
          : [`<rect ${across(0, text.length, 'width')} y="${top}" height="${height}" fill="${background}"/>`];
      // Position each phrase at its column, because fonts vary and SVG collapses spaces.
      const words = [...text.matchAll(/\S+(?: \S+)*/g)];
      return [
        ...under,
        ...words.map(
          ({ 0: word, index }) =>
            `<text ${across(index, word.length, 'textLength')} y="${top + 13}" fill="${color}"${more}>${escapeXml(word.replaceAll(secondHalf, ''))}</text>`,
        ),
      ];
    })
    .join('');
}

const fonts = 'ui-monospace, SFMono-Regular, Menlo, Consolas, &quot;DejaVu Sans Mono&quot;, monospace';

/** Renders each line once for as many frames as it stays the same. `end` is the first frame without it. */
function groupLines(frames: readonly SvgFrame[]): { start: number; end: number; lines: string[] }[] {
  const groups = new Map<string, { start: number; end: number; lines: string[] }>();
  frames.forEach(({ lines }, start) => {
    lines.forEach((line, y) => {
      if (line === '' || frames[start - 1]?.lines[y] === line) return;
      let end = start + 1;
      while (frames[end]?.lines[y] === line) end++;
      const group = groups.get(`${start}-${end}`) ?? { start, end, lines: [] };
      group.lines.push(line);
      groups.set(`${start}-${end}`, group);
    });
  });
  return [...groups.values()];
}

/**
 * The SVG includes a background so that it is readable on both light and dark pages. Without animation, it shows the
 * last frame.
 */
export function renderAnimatedSvg(frames: readonly SvgFrame[], columns: number, rows: number): string {
  const right = Math.ceil((columns + 4) * width);
  const bottom = (rows + 2) * height;
  const timeOf = (index: number): number => frames.slice(0, index).reduce((sum, { seconds }) => sum + seconds, 0);
  const total = timeOf(frames.length);
  const percent = (index: number): string => `${((100 * timeOf(index)) / total).toFixed(2)}%`;
  const groups = groupLines(frames);
  const keyframes = groups.map(({ start, end }, index) => {
    const steps = [start > 0 ? '0%{opacity:0}' : '', `${percent(start)}{opacity:1}`, `${percent(end)},100%{opacity:0}`];
    return `@keyframes k${index}{${steps.join('')}}`;
  });
  const elements = groups.map(
    ({ end, lines }, index) =>
      `<g style="animation-name:k${index}"${end < frames.length ? ' opacity="0"' : ''}>${lines.join('')}</g>`,
  );
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${right} ${bottom}" font-family="${fonts}" font-size="14">
<style>
g{animation-duration:${total.toFixed(2)}s;animation-timing-function:step-end;animation-iteration-count:infinite}
@media (prefers-reduced-motion:reduce){g{animation:none!important}}
${keyframes.join('\n')}
</style>
<rect x=".5" y=".5" width="${right - 1}" height="${bottom - 1}" rx="10" fill="${defaultBackground}" stroke="#7f848e"/>
${elements.join('\n')}
</svg>
`;
}
