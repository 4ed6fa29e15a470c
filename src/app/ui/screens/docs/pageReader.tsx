// An open documentation page, with a selected example and the matches of the search.
import { type ReactNode, useLayoutEffect, useMemo, useState } from 'react';
import {
  bestMatchingLines,
  codeBlockLines,
  type FoundPage,
  type PagePart,
  splitPageParts,
} from '#practice/labs/index.ts';
import type { DocsPassage } from '#practice/labs/pages/passages.ts';
import type { App, KeptPage } from '../../context.ts';
import { type Action, closeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { ScrollView, useScroll } from '../../frame/scrollView.tsx';
import { Lines } from '../../frame/text.tsx';
import { renderCodeLines } from '../../text/code.ts';
import { listFurtherLinks, listShownSections, renderSources } from '../../text/docsPage.ts';
import { renderDiffLine } from '../../text/drillCommands.ts';
import { languageOfFence } from '../../text/highlight.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { docsLinkLines } from '../../text/task.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { formatPageTitle } from '../../text/titles.ts';
import { fitToWidth, stripStyles, truncateToWidth } from '../../text/width.ts';
import { DocsFrame, measureDocs } from './frame.tsx';
import { areSectionsClosed, type DocsOverlay } from './overlay.ts';

/** A fenced code block and its line range. */
interface CodeExample {
  part: PagePart;
  first: number;
  last: number;
}

/** The number of lines shown above a line that was jumped to. */
const contextLines = 3;

/** Returns the indexes of the lines of a passage that have its term, or else that of its heading. */
function findPassageLines(
  lines: readonly string[],
  headings: readonly number[],
  index: number,
  { term }: DocsPassage,
): number[] {
  const first = headings[index] ?? 0;
  const own = [...lines.keys()].slice(first, headings[index + 1]);
  const matches = own.filter((y) => term !== undefined && lines[y]?.includes(term));
  return matches.length > 0 ? matches : [first];
}

function renderPage({ page, words, passage }: FoundPage, isClosed: boolean, style: TextStyle) {
  const { width } = style;
  const theme = { ...style.theme, hasBoldNames: true };
  const lines: string[] = [...renderMarkdown(`# ${formatPageTitle(style.translations, page)}`, width, theme), ''];
  const examples: CodeExample[] = [];
  const sections = listShownSections(page, isClosed, style.translations);
  const headings = [0];
  const addPart = (part: PagePart): void => {
    const first = lines.length;
    if (part.fence === undefined && part.text.startsWith('## ')) headings.push(first);
    if (part.fence === undefined) lines.push(...renderMarkdown(part.text, width, theme));
    else if (part.fence === 'diff')
      lines.push(...codeBlockLines(part).map((line) => truncateToWidth(renderDiffLine(line, theme), width)));
    else lines.push(...renderCodeLines(codeBlockLines(part), width, theme, languageOfFence(part.fence)));
    if (/^(yaml|bash)/.test(part.fence ?? '')) examples.push({ part, first, last: lines.length - 1 });
    lines.push('');
  };

  for (const section of sections) {
    for (const part of splitPageParts(section)) addPart(part);
    if (section.sources.length > 0) lines.push(...renderSources(section, style), '');
  }
  lines.push(...docsLinkLines(listFurtherLinks(page, sections), style).slice(1));

  if (passage) {
    const index = sections.findIndex(({ id }) => id === passage.section.id);
    const matches = findPassageLines(lines.map(stripStyles), headings, index, passage);
    return { lines, examples, matches, heading: headings[index] };
  }

  // A page that is found by its title opens at its start.
  const others = words.filter((word) => !page.title.toLowerCase().includes(word.toLowerCase()));
  return { lines, examples, matches: bestMatchingLines(lines.map(stripStyles), others.length > 0 ? words : []) };
}

/** The page is rendered once for each width, and not for each keystroke in the terminal. */
function keepPage(app: App, found: FoundPage, first: number, example: number): KeptPage {
  let rendered: ({ width: number } & ReturnType<typeof renderPage>) | undefined;
  const render = (width: number) => {
    if (rendered?.width !== width)
      rendered = { width, ...renderPage(found, areSectionsClosed(app), app.textStyle(width)) };
    return rendered;
  };
  return { first, lines: (width) => render(width).lines, findExample: (width) => render(width).examples[example] };
}

/** Renders a page, and returns it with the line at which it opens: just above its first match, or the heading of its passage if that match is then in view. */
function usePage(docs: DocsOverlay, found: FoundPage) {
  const app = useApp();
  const { width, height } = measureDocs(app, docs);
  const isClosed = areSectionsClosed(app);
  const page = useMemo(() => renderPage(found, isClosed, app.textStyle(width)), [app, found, isClosed, width]);
  const {
    matches: [match = 0],
    heading = -height,
  } = page;
  const start = match - heading < height - contextLines ? heading : match - contextLines;
  return { ...page, width, height, start: Math.max(0, start) };
}

/** The page that is selected in the list. */
export function PagePreview({ docs, found }: { docs: DocsOverlay; found: FoundPage }) {
  const { lines, start, height } = usePage(docs, found);
  return <Lines lines={lines.slice(start)} height={height} />;
}

const nextMatchAction = (run: () => void): Action => ({
  name: 'pages.nextMatch',
  key: 'next',
  keys: ['ctrl-n'],
  keyLabel: '^N',
  priority: 5,
  run,
});

interface PageReaderProps {
  docs: DocsOverlay;
  found: FoundPage;
  list: ReactNode;
  /** They follow the page's own. */
  actions: Action[];
}

export function PageReader({ docs, found, list, actions }: PageReaderProps) {
  const app = useApp();
  const { theme } = app;
  useLayoutEffect(() => docs.recordPage(found.page), [docs, found.page]);
  const { lines, examples, matches, start, width, height } = usePage(docs, found);
  const scroll = useScroll(lines.length, height, start);
  const [matchIndex, setMatchIndex] = useState(0);
  const [exampleIndex, setExampleIndex] = useState(0);
  const end = scroll.first + scroll.height;
  const visible = examples.filter(({ first, last }) => last >= scroll.first && first < end);
  const example = visible.find((one) => one === examples[exampleIndex]) ?? visible[0];

  const selectExample = (step: 1 | -1): void => {
    const below = examples.findIndex(({ first }) => first >= scroll.first);
    const index = example ? examples.indexOf(example) + step : step === 1 ? below : below - 1;
    const next = examples.at(index % examples.length);
    if (!next) return;
    setExampleIndex(examples.indexOf(next));
    if (next.first < scroll.first || next.last >= end) scroll.scrollTo(next.first - contextLines);
  };
  const showNextMatch = (): void => {
    const next = (matchIndex + 1) % matches.length;
    setMatchIndex(next);
    scroll.scrollTo((matches[next] ?? 0) - contextLines);
  };
  const shown = keepPage(app, found, scroll.first, example ? examples.indexOf(example) : -1);
  const keep = closeAction(() => docs.keepPage(shown), 'pages.keep');
  const applyAction = ({ part }: CodeExample): Action => ({
    name: `pages.${docs.findExampleUse(part)}`,
    isMain: true,
    keys: ['enter'],
    priority: 9,
    run: () => docs.applyExample(found.page, part, shown),
  });
  const own: Action[] = [
    ...(example ? [applyAction(example)] : []),
    ...(docs.work ? [keep] : []),
    { name: 'pages.nextExample', keys: ['tab'], priority: example && 7, run: () => selectExample(1) },
    { name: 'pages.previousExample', keys: ['shift-tab'], isShortcut: true, run: () => selectExample(-1) },
    ...(matches.length > 1 ? [nextMatchAction(showNextMatch)] : []),
  ];
  const marked = lines.map((line, y) => {
    const row = example && y >= example.first && y <= example.last ? theme.accent('┃') + line.slice(1) : line;
    return y === matches[matchIndex] ? theme.chosen(fitToWidth(row, width)) : row;
  });
  const position = { n: matchIndex + 1, count: matches.length };
  const note = matches.length > 0 ? app.translate('docs.match', position) : scroll.position;
  const page = <ScrollView lines={marked} scroll={scroll} />;
  return <DocsFrame docs={docs} note={note} list={list} page={page} actions={[...own, ...actions]} />;
}
