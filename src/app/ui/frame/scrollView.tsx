// Text that scrolls with the keys and the mouse wheel, and the scrolling rules that it shares with lists.
import { useState } from 'react';
import { useApp, useKeys } from './hooks.ts';
import { Region } from './layout.tsx';
import { wheelLines } from './regions.ts';
import { Lines } from './text.tsx';

/** Returns the first visible row for a viewport of this height, centering the selected row where possible. */
export const firstVisibleRow = (length: number, height: number, chosen: number): number =>
  Math.max(0, Math.min(length - height, chosen - Math.floor(height / 2)));

/** Returns the rows that a key moves by, or undefined if it is not a navigation key. */
export function scrollStepOf(name: string, height: number): number | undefined {
  const page = Math.max(1, height - 1);
  return new Map(Object.entries({ up: -1, down: 1, pageup: -page, pagedown: page, home: -1e6, end: 1e6 })).get(name);
}

interface ScrollState {
  /** The first visible line. */
  first: number;
  height: number;
  /** The visible line range, for the header. Empty if everything fits. */
  position: string;
  scrollTo(line: number): void;
}

/** Keeps the scroll position of `length` lines in `height` rows. It returns to `initial` when that changes. */
export function useScroll(length: number, height: number, initial = 0): ScrollState {
  const app = useApp();
  const [position, setPosition] = useState({ initial, line: initial });
  const clamp = (line: number): number => Math.max(0, Math.min(length - height, line));
  const first = clamp(position.initial === initial ? position.line : initial);
  const range =
    length > height ? app.translate('app.lines', { first: first + 1, last: first + height, count: length }) : '';
  return { first, height, position: range, scrollTo: (line) => setPosition({ initial, line: clamp(line) }) };
}

export function ScrollView({ lines, scroll }: { lines: readonly string[]; scroll: ScrollState }) {
  const { first, height, scrollTo } = scroll;
  useKeys(({ name, text }) => {
    const step = scrollStepOf(name === 'text' && text === ' ' ? 'pagedown' : name, height);
    if (step !== undefined) scrollTo(first + step);
    return step !== undefined;
  });
  return (
    <Region onWheel={(step) => scrollTo(first + wheelLines * step)}>
      <Lines lines={lines.slice(first)} height={height} />
    </Region>
  );
}
