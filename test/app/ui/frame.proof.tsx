// Tests the compositor (build/frame.ts), which the app and its tests use, against Ink's own.
import { createRequire } from 'node:module';
import type { Terminal as Emulator } from '@xterm/headless';
import * as fc from 'fast-check';
import { Box, type BoxProps, type DOMElement, Text, type TextProps, Transform } from 'ink';
import { render } from 'ink-testing-library';
import { createElement, createRef, type ReactElement } from 'react';
import { expect, it } from 'vitest';
import { stripStyles } from '#app/ui/text/width.ts';
import { Frame } from '../../../build/frame.ts';
import PatchedOutput from '../../../node_modules/ink/build/output.js';
import renderNodeToOutput from '../../../node_modules/ink/build/render-node-to-output.js';
import patchedSanitize from '../../../node_modules/ink/build/sanitize-ansi.js';

// `require` bypasses the patches.
const require = createRequire(import.meta.url);
const InkOutput: typeof PatchedOutput = require('../../../node_modules/ink/build/output.js').default;
const Terminal: typeof Emulator = require('@xterm/headless').Terminal;

const columns = 40;
const rows = 14;
/** Ink drops all of a text that starts above the frame, so the window starts further down. */
const offsetY = 60;

/** Lays out the tree once, and returns what each compositor draws for it. */
function drawWithBoth(tree: ReactElement): { ours: string; inks: string } {
  const ref = createRef<DOMElement>();
  const { unmount } = render(
    <Box ref={ref} width={columns} height={rows} alignItems="flex-start">
      {tree}
    </Box>,
  );
  const [ours = '', inks = ''] = [PatchedOutput, InkOutput].map((Output) => {
    const output = new Output({ width: columns, height: offsetY + rows });
    if (ref.current) renderNodeToOutput(ref.current, output, { offsetY, skipStaticElements: true });
    return output.get().output.split('\n').slice(offsetY).join('\n');
  });
  unmount();
  return { ours, inks };
}

const terminal = new Terminal({ cols: 10 * columns, rows, allowProposedApi: true });

/** Returns the window as a terminal shows it, with the style of each cell. The escape sequences themselves may differ. */
async function readCells(frame: string): Promise<string[]> {
  await new Promise<void>((resolve) =>
    terminal.write(`\x1b[0m\x1b[H\x1b[2J${frame.replaceAll('\n', '\r\n')}`, resolve),
  );
  return Array.from({ length: rows }, (_, y) =>
    Array.from({ length: columns }, (_, x) => {
      const cell = terminal.buffer.active.getLine(y)?.getCell(x);
      if (!cell || cell.isAttributeDefault()) return cell?.getChars() || ' ';
      return `<${cell.getChars()} ${[cell.getFgColor(), cell.getBgColor(), cell.isBold(), cell.isInverse(), cell.isUnderline()]}>`;
    }).join(''),
  );
}

const visibleText = (frame: string): string[] =>
  stripStyles(frame)
    .trimEnd()
    .split('\n')
    .map((row) => row.trimEnd());

it('is the compositor of the tests', () => {
  expect(PatchedOutput).toBe(Frame);
  expect(InkOutput).not.toBe(Frame);
});

it.each<[string, ReactElement, string[]]>([
  [
    'a border',
    <Box key="" borderStyle="single" width={12}>
      <Text>hello</Text>
    </Box>,
    ['┌──────────┐', '│hello     │', '└──────────┘'],
  ],
  [
    'wide characters with padding',
    <Box key="" borderStyle="round" width={10} paddingX={1}>
      <Text>한국어 é世界</Text>
    </Box>,
    ['╭────────╮', '│ 한국어 │', '│  é世界 │', '╰────────╯'],
  ],
  [
    'truncated wide characters',
    <Box key="" borderStyle="single" width={8}>
      <Text wrap="truncate">한국어입니다</Text>
    </Box>,
    ['┌──────┐', '│한국… │', '└──────┘'],
  ],
  [
    'an overlay',
    <Box key="">
      <Text>{'\x1b[31munderneath\x1b[39m'}</Text>
      <Box position="absolute" marginLeft={3}>
        <Text>TOP</Text>
      </Box>
    </Box>,
    ['undTOPeath'],
  ],
  [
    'clipped content',
    <Box key="" overflow="hidden" width={3} height={1}>
      <Box flexShrink={0} width={6} marginLeft={-1} marginTop={-1}>
        <Text>{'first\nsecond\nthird'}</Text>
      </Box>
    </Box>,
    ['eco'],
  ],
])('draws %s as Ink does', async (_, tree, expected) => {
  const { ours, inks } = drawWithBoth(tree);
  expect(visibleText(ours)).toEqual(expected);
  expect(await readCells(ours)).toEqual(await readCells(inks));
});

it('draws the visible part of a text that starts outside the frame', () => {
  const frame = new Frame({ width: 4, height: 1 });
  frame.write(-1, -1, 'first\nsecond\nthird', { transformers: [] });
  expect(frame.get().output).toBe('econ');
});

// Ink keeps the character and shifts the rest of the row.
it('replaces the uncovered half of a wide character with a space', () => {
  const frame = new Frame({ width: 8, height: 1 });
  frame.write(0, 0, '한국어입', { transformers: [] });
  frame.write(1, 0, 'ab', { transformers: [] });
  expect(frame.get().output).toBe(' ab 어입');
});

function arbitraryText(words: readonly string[]): fc.Arbitrary<ReactElement> {
  const style = fc.constantFrom(
    '%',
    '%',
    '\x1b[1m%\x1b[22m',
    '\x1b[31m%\x1b[39m',
    '\x1b[7m\x1b[44m%\x1b[0m',
    '\x1b[32m%',
  );
  // The app styles each line by itself, so its compositor does not continue a style on the next line.
  const word = fc
    .tuple(style, fc.constantFrom(...words))
    .map(([template, text]) => (text === '\n' ? '\x1b[39m\n' : template.replace('%', text)));
  const wrap = fc.constantFrom<NonNullable<TextProps['wrap']>>('wrap', 'truncate', 'truncate-start', 'truncate-middle');
  const text = fc.array(word, { maxLength: 5 }).map((parts) => parts.join(''));
  const underline = (line: string, index: number): string => (index % 2 ? line : `\x1b[4m${line}\x1b[24m`);
  return fc.tuple(text, wrap, fc.nat(5)).map(([children, mode, kind]) => {
    // A full reset would also end the transformer's style, unless Ink happens to clip it.
    if (kind > 0 || children.includes('\x1b[0m')) return createElement(Text, { wrap: mode }, children);
    return createElement(Transform, { transform: underline }, children);
  });
}

function arbitraryTree(
  text: fc.Arbitrary<ReactElement>,
  props: fc.Arbitrary<BoxProps>,
  depth: number,
): fc.Arbitrary<ReactElement> {
  const child = depth === 0 ? text : fc.oneof(text, arbitraryTree(text, props, depth - 1));
  return fc
    .tuple(props, fc.array(child, { minLength: 1, maxLength: 3 }))
    .map(([box, children]) => createElement(Box, box, ...children));
}

const flowProps = {
  flexDirection: fc.constantFrom('row', 'column', 'row-reverse', 'column-reverse'),
  borderStyle: fc.constantFrom('single', 'double'),
  paddingLeft: fc.nat(2),
  paddingTop: fc.nat(1),
  alignItems: fc.constantFrom('flex-start', 'flex-end'),
};

const overlapProps = {
  ...flowProps,
  width: fc.integer({ min: 6, max: 30 }),
  height: fc.integer({ min: 4, max: 8 }),
  marginLeft: fc.integer({ min: -3, max: 4 }),
  marginTop: fc.integer({ min: -1, max: 2 }),
  position: fc.constant('absolute'),
  overflow: fc.constant('hidden'),
  backgroundColor: fc.constant('blue'),
  justifyContent: fc.constantFrom('center', 'space-between'),
};

/** Wide characters are in boxes that do not shrink or overlap, because Ink misplaces them where they are cut. */
it.each([
  [
    'overlapping and clipped boxes',
    arbitraryTree(
      arbitraryText(['pod', ' ', 'kube-apiserver is ready', 'é─✓', '\n']),
      fc.record(overlapProps, { requiredKeys: [] }).map((props) => ({ ...props, flexShrink: 0 })),
      2,
    ),
  ],
  [
    'wide characters',
    arbitraryTree(
      arbitraryText(['a', ' ', '한', '界', '\n']),
      fc
        .record(flowProps, { requiredKeys: [] })
        .map((props) => ({ ...props, flexShrink: 0, alignSelf: 'flex-start' as const })),
      1,
    ),
  ],
])('draws random trees with %s as Ink does', { tags: ['nightly'] }, async (_, trees) => {
  const property = fc.property(trees, async (tree) => {
    const { ours, inks } = drawWithBoth(tree);
    expect(await readCells(ours)).toEqual(await readCells(inks));
  });
  await fc.assert(property, { seed: 1, numRuns: 60, endOnFailure: true });
});

it.each([
  ['\x1b[1;38:5:2m한글\x1b[0m\nb', '\x1b[1;38:5:2m한글\x1b[0m\nb'],
  ['q\x1b]0;SET\x07', 'q\\x1b]0;SET\\x07'],
  ['\x1b[1ma\x1b[2Jb', '\x1b[1ma\\x1b[2Jb'],
  ['\x1b[>4;2m\x9b2J\r\b\x0e\u202e', '\\x1b[>4;2m\\x9b2J\\x0d\\x08\\x0e\\u202e'],
])('Ink keeps only the styles of %j, and shows the other control characters', (text, shown) => {
  expect(patchedSanitize(text)).toBe(shown);
});
