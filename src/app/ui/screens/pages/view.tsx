// Renders the documentation: search results or a page. The header keeps showing the clock of the underlying task.
import type { App } from '../../context.ts';
import { Panel } from '../../frame/panel.tsx';
import { Rows } from '../../frame/rows.tsx';
import { fitToWidth } from '../../text/width.ts';
import { maxPageWidth, wheelLines } from '../pager/view.tsx';
import type { DocsPageReader } from './pageReader.ts';
import type { DocsState } from './state.ts';

const clockOf = ({ work }: DocsState, { theme }: App): string => work?.assignment.clock?.(theme) ?? '';

export function DocsView({ app, docs }: { app: App; docs: DocsState }) {
  return docs.reading ? (
    <PageView app={app} docs={docs} reading={docs.reading} />
  ) : (
    <SearchView app={app} docs={docs} />
  );
}

function SearchView({ app, docs }: { app: App; docs: DocsState }) {
  const prompt = 'Search: ';
  const { query, list } = docs;
  const noMatchLines = list.current ? [] : ['', `No page matches "${query.trim()}".`];
  return (
    <Panel
      app={app}
      title="Documentation"
      note={clockOf(docs, app)}
      head={[`${prompt}${query}`, ...noMatchLines]}
      list={list}
      cursor={{ x: 1 + prompt.length + query.length, y: 1 }}
    />
  );
}

function PageView({ app, docs, reading }: { app: App; docs: DocsState; reading: DocsPageReader }) {
  const { size } = app;
  const height = size.rows - 2;
  const lines = reading
    .visible(Math.min(maxPageWidth, size.columns - 2), height)
    .map((line) => fitToWidth(` ${line}`, size.columns));
  app.pointer.onWheel({ y: 1, height }, (step) => reading.scroll(wheelLines * step));
  const note = [reading.position, clockOf(docs, app)].filter(Boolean).join('  ');
  return (
    <Rows
      height={size.rows}
      rows={[
        app.header('Documentation', note),
        ...lines,
        ...Array<string>(Math.max(0, height - lines.length)).fill(''),
        app.footer(),
      ]}
    />
  );
}
