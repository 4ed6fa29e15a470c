// The documentation: a list of pages that is searched as the user types, or one page.
import { useMemo, useState } from 'react';
import type { Translations } from '#practice/i18n/index.ts';
import { type DocsPage, firstSentence, type FoundPage, pageGroups } from '#practice/session/index.ts';
import { type Action, closeAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { List, type ListRow, selectAction } from '../../frame/list.tsx';
import { SearchField } from '../../frame/searchField.tsx';
import { Excerpt, Line } from '../../frame/text.tsx';
import { wrapText } from '../../text/textStyle.ts';
import { fitToWidth, widthOf } from '../../text/width.ts';
import { DocsFrame, measureDocs } from './frame.tsx';
import type { DocsOverlay } from './overlay.ts';
import { PageReader } from './pageReader.tsx';
import { formatPageTitle, translateContent } from '../../text/titles.ts';

const describePage = (translations: Translations, { page, line }: FoundPage): string =>
  line ?? translateContent(translations, `content.pageSummaries.${page.id}`, firstSentence(page));

/** One row per page: its title, followed by the matching line or the first sentence. */
function useSearchRows(query: string, related: readonly DocsPage[]): ListRow<FoundPage>[] {
  const app = useApp();
  const { translations } = app.deps;
  const { pages } = app.session;
  return useMemo(() => {
    const titleOf = (page: DocsPage): string => formatPageTitle(translations, page);
    const toRow = (item: FoundPage) => ({ cells: [titleOf(item.page), describePage(translations, item)], item });
    const found = pages.search(query);
    // The search knows only the English text.
    const matchesTranslation = (page: DocsPage): boolean =>
      titleOf(page) !== page.title && titleOf(page).includes(query.trim()) && !found.some((one) => one.page === page);
    const byTitle = pages.all().flatMap((page) => (matchesTranslation(page) ? [{ page, words: [] }] : []));
    const rows = [...found, ...byTitle].map(toRow);
    if (query.trim() !== '') return rows;
    const toSection = (key: string, own: readonly ListRow<FoundPage>[]) =>
      own.length === 0 ? [] : [{ cells: [translations.format(`docs.groups.${key}`)] }, ...own];
    const rowsOf = (group: string) => rows.filter(({ item }) => item.page.group === group);
    const relatedRows = related.map((page) => toRow({ page, words: [] }));
    return [
      ...toSection('task', relatedRows),
      ...Object.keys(pageGroups).flatMap((key) => toSection(key, rowsOf(key))),
    ];
  }, [pages, query, related, translations]);
}

/** A narrower list has only the titles. */
const minSummaryWidth = 60;

/** Shortens the summaries to the columns that the titles leave. */
function fitRows(rows: readonly ListRow<FoundPage>[], width: number): ListRow<FoundPage>[] {
  const room = width - 4 - Math.max(...rows.map(({ cells: [title = ''], item }) => (item ? widthOf(title) : 0)));
  return rows.map((row) => ({ ...row, cells: row.cells.map((cell, x) => (x > 0 ? fitToWidth(cell, room) : cell)) }));
}

/** The app gives it a new key when the task changes, which clears the search. */
export function Docs({ docs }: { docs: DocsOverlay }) {
  const app = useApp();
  const [query, setQuery] = useState('');
  const [related] = useState(docs.related);
  const rows = useSearchRows(query, related);
  const [chosen, setChosen] = useState<FoundPage>();
  const { reading } = docs;
  const read = (found: FoundPage | undefined): void => {
    docs.reading = found;
  };
  const search = (text: string): void => {
    setQuery(text);
    setChosen(undefined);
    read(undefined);
  };
  useKeys(({ name, text }) => {
    if (name === 'text' && reading && text !== ' ') search(text);
  });
  const typing = { name: 'pages.search', keyLabel: '', priority: 4 };
  const close = { ...closeAction(docs.close), key: 'docs', keys: ['escape', 'ctrl-c'] } as const;
  const { width, height } = measureDocs(app, docs);
  if (reading) {
    const run = (): void => read(undefined);
    const showList: Action = { name: 'pages.all', key: 'showAll', keys: ['left', 'backspace'], priority: 6, run };
    const actions = [
      showList,
      { name: 'scroll', keyLabel: 'PgDn', priority: 8 },
      ...(docs.work ? [{ ...close, keys: ['ctrl-c'] }] : [close]),
      typing,
    ];
    return <PageReader key={reading.page.id} docs={docs} found={reading} actions={actions} />;
  }
  const hasSummaries = width >= minSummaryWidth;
  const selected = chosen ?? rows.find(({ item }) => item)?.item;
  const open = enterAction(() => read(selected), 'pages.open');
  const clear: Action = { name: 'pages.all', key: 'showAll', keys: ['ctrl-u'], priority: 5, run: () => search('') };
  const actions: Action[] = [...(selected ? [open, selectAction] : []), typing, ...(query ? [clear] : []), close];
  return (
    <DocsFrame docs={docs} actions={actions}>
      <SearchField prompt={app.translate('docs.search')} query={query} onChange={search} />
      {!selected && <Line marginTop={1}>{app.translate('docs.noMatch', { query: query.trim() })}</Line>}
      <List
        columns={hasSummaries ? ['fill', 'left'] : ['fill']}
        rows={fitRows(rows, width)}
        selected={selected}
        onSelect={setChosen}
      />
      {selected && height > 12 && (
        <Excerpt lines={wrapText(describePage(app.deps.translations, selected), width)} height={3} />
      )}
    </DocsFrame>
  );
}
