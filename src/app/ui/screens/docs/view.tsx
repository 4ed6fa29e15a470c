// The documentation: the list of pages with its search, and one page.
import { useMemo, useState } from 'react';
import { type DocsPage, type FoundPage, pageGroups } from '#practice/labs/index.ts';
import type { App } from '../../context.ts';
import { type Action, closeAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys } from '../../frame/hooks.ts';
import { startsWord } from '../../frame/input.ts';
import { List, type ListRow, selectAction } from '../../frame/list.tsx';
import { SearchField, useSearch } from '../../frame/search.tsx';
import { Line } from '../../frame/text.tsx';
import { formatPageTitle } from '../../text/titles.ts';
import { DocsFrame, measureDocs } from './frame.tsx';
import { areSectionsClosed, type DocsOverlay, listTutorialPages } from './overlay.ts';
import { PagePreview, PageReader } from './pageReader.tsx';

/** The tutorials are found by their topic or their title. Their text would compete with the reference pages. */
function findTutorialPages(app: App, query: string): DocsPage[] {
  const text = query.trim().toLowerCase();
  const skills = app.session.findTopic(query)?.skills.map(({ id }) => id) ?? [];
  const byTitle = listTutorialPages(app).filter(({ id, title }) => id === text || title.toLowerCase().includes(text));
  return [...new Set([...listTutorialPages(app, skills), ...byTitle])];
}

/** Without a query, the task's pages come first, and the others are grouped. */
function useSearchRows(query: string, related: readonly DocsPage[]): ListRow<FoundPage>[] {
  const app = useApp();
  const { translations } = app.deps;
  const { pages } = app.session;
  const isClosed = areSectionsClosed(app);
  return useMemo(() => {
    const titleOf = (page: DocsPage): string => formatPageTitle(translations, page);
    const toRow = (item: FoundPage) => ({ cells: [titleOf(item.page)], item });
    const found = pages.search(query, isClosed);

    // The search knows only the English text.
    const matchesTranslation = (page: DocsPage): boolean =>
      titleOf(page) !== page.title && titleOf(page).includes(query.trim()) && !found.some((one) => one.page === page);
    const byTitle = pages.all().flatMap((page) => (matchesTranslation(page) ? [{ page, words: [] }] : []));
    const rows = [...found, ...byTitle, ...findTutorialPages(app, query).map((page) => ({ page, words: [] }))].map(
      toRow,
    );
    if (query.trim() !== '') return rows;

    const toSection = (key: string, own: readonly ListRow<FoundPage>[]) =>
      own.length === 0 ? [] : [{ cells: [translations.format(`docs.groups.${key}`)] }, ...own];
    const rowsOf = (group: string) => rows.filter(({ item }) => item.page.group === group);
    const relatedRows = related.map((page) => toRow({ page, words: [] }));
    return [
      ...toSection('task', relatedRows),
      ...[...Object.keys(pageGroups), 'tutorials'].flatMap((key) => toSection(key, rowsOf(key))),
    ];
  }, [app, pages, query, isClosed, related, translations]);
}

/** The app gives it a new key when the task changes, which clears the search. */
export function Docs({ docs }: { docs: DocsOverlay }) {
  const app = useApp();
  const [related] = useState(docs.related);
  const [chosen, setChosen] = useState<FoundPage>();
  const read = (found: FoundPage | undefined): void => {
    docs.reading = found;
  };
  const search = useSearch(
    () => setChosen(undefined),
    () => read(selected),
  );
  useKeys((key) => {
    const startsSearch = !search.isTyping && startsWord(key);
    if (startsSearch) search.setQuery(key.text);
    return startsSearch;
  });

  const rows = useSearchRows(search.query, related);
  const isBlank = docs.isInTest && !chosen && search.query.trim() === '';
  const selected: FoundPage | undefined = isBlank ? undefined : (chosen ?? rows.find(({ item }) => item)?.item);
  const reading = search.isTyping ? undefined : docs.reading;
  const list = (
    <>
      <SearchField search={search} />
      <Line>{selected || isBlank ? '' : app.translate('docs.noMatch', { query: search.query.trim() })}</Line>
      <List columns={['fill']} rows={rows} selected={selected} onSelect={setChosen} isFocused={!reading} />
    </>
  );
  const close = { ...closeAction(docs.close), key: 'docs', keyLabel: 'Esc', keys: ['escape', 'ctrl-c'] } as const;
  if (reading) {
    const actions: Action[] = [
      { name: 'scroll', keyLabel: '↑↓', priority: 8 },
      ...search.withActions([]).filter(({ key }) => key === 'search'),
      { name: 'pages.all', keys: ['left', 'backspace'], priority: 6, run: () => read(undefined) },
      docs.work ? { ...close, keys: ['ctrl-c'], priority: undefined } : close,
    ];
    return <PageReader key={reading.page.id} docs={docs} list={list} actions={actions} found={reading} />;
  }

  const open = { ...enterAction(() => read(selected), 'pages.open'), keys: ['enter', 'right'] };
  const hasPreview = selected && measureDocs(app, docs).listWidth > 0;
  return (
    <DocsFrame
      docs={docs}
      list={list}
      page={hasPreview ? <PagePreview docs={docs} found={selected} /> : undefined}
      actions={search.withActions([...(selected && !search.isTyping ? [open] : []), selectAction, close])}
      acceptsText={search.isTyping}
    />
  );
}
