// The pager: shows a page of text over the current screen.
import { useState } from 'react';
import type { PagerPage, TerminalSize } from '../../context.ts';
import { type Action, backAction, letterOf } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { ScrollView, useScroll } from '../../frame/scrollView.tsx';
import { SearchField, useSearch } from '../../frame/search.tsx';
import { stripStyles } from '../../text/width.ts';

/** Longer lines are hard to read. */
const pageWidth = ({ columns }: TerminalSize): number => Math.min(100, columns - 2);

function listActions(own: readonly Action[], onClose: () => void): Action[] {
  const back = backAction(onClose, 'back', ['enter']);
  // A page's own actions take precedence, for example F6 in a lab.
  const keys = back.keys?.filter((key) => !own.some((action) => action.keys?.includes(key))) ?? [];
  return [
    ...(own.some((action) => letterOf(action) === letterOf(back)) ? [] : [{ ...back, keys, keyLabel: 'Esc' }]),
    { name: 'scroll', keyLabel: '↑↓', priority: 1 },
    ...own,
  ];
}

export function Pager({ page, onClose }: { page: PagerPage; onClose(): void }) {
  const { size, theme } = useApp();
  const width = page.isWide ? size.columns - 2 : pageWidth(size);
  const lines = page.lines(width);
  const search = useSearch();
  const [matchIndex, setMatchIndex] = useState(0);
  const query = search.query.toLowerCase();
  const matches = lines.flatMap((line, y) => (query && stripStyles(line).toLowerCase().includes(query) ? y : []));
  const match = matches[matchIndex % matches.length];
  const hasField = search.isTyping || query !== '';
  const scroll = useScroll(lines.length, bodyHeight(size) - Number(hasField), match ?? page.findAnchor?.(width));
  const own = page.actions?.() ?? [];
  const nextMatch: Action = {
    name: 'pages.nextMatch',
    key: 'next',
    priority: 8,
    run: () => setMatchIndex(matchIndex + 1),
  };
  const actions = search.withActions(listActions(matches.length > 1 ? [...own, nextMatch] : own, onClose));
  return (
    <Screen
      title={page.title}
      note={scroll.position || page.note}
      actions={actions}
      width={size.columns - 1}
      acceptsText={search.isTyping}
    >
      {hasField && <SearchField search={search} />}
      <ScrollView lines={lines.map((line, y) => (y === match ? theme.chosen(line) : line))} scroll={scroll} />
    </Screen>
  );
}
