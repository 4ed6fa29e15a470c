// The list of drills: groups that open to show their drills, and a search.
import { useState } from 'react';
import { type DrillSummary, searchDrills } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { useApp, useKeys, useUpcoming } from '../../frame/hooks.ts';
import { Region } from '../../frame/layout.tsx';
import { List, selectAction } from '../../frame/list.tsx';
import { Panel, panelWidth } from '../../frame/screen.tsx';
import { Line, Lines, Rule } from '../../frame/text.tsx';
import { renderMarkdown } from '../../text/markdown.ts';
import { widthOf } from '../../text/width.ts';
import { wrapSpans } from '../../text/wrap.ts';
import { startDrills } from '../drill/start.ts';
import { drillStyleOf } from '../drill/style.ts';
import { listRows } from './rows.ts';

/** The number of lines that describe the selected row. */
const previewHeight = 3;

interface DrillsProps {
  offers: readonly DrillSummary[];
  lastRound: string | undefined;
}

function renderPreview(app: App, offers: readonly DrillSummary[], selected: string | undefined, query: string) {
  const width = panelWidth(app.size.columns) - 2;
  const drill = offers.find(({ id }) => id === selected);
  if (drill) return renderMarkdown(drill.goal, width, app.theme);
  const titles = offers.filter(({ group }) => group === selected).map(({ title }) => title);
  const text =
    titles.length > 0 && selected !== 'lookup'
      ? titles.join(', ')
      : app.translate(`drills.${selected ?? 'noMatch'}`, { query });
  return wrapSpans([{ text }], width);
}

function summarize(app: App, offers: readonly DrillSummary[], query: string): string {
  const total = offers.length;
  if (query !== '') return app.translate('drills.matches', { count: searchDrills(offers, query).length, total });
  const done = offers.filter((offer) => offer.done > 0).length;
  return app.translate('drills.summary', { total, done, due: offers.filter(({ isDue }) => isDue).length });
}

function Drills({ offers, lastRound }: DrillsProps) {
  const app = useApp();
  const width = panelWidth(app.size.columns);
  const groupOf = (name = ''): string => offers.find(({ id }) => id === name)?.group ?? name;
  const [query, setQuery] = useState('');
  const [openGroups, setOpenGroups] = useState<readonly string[]>(
    offers.filter(({ id }) => id === lastRound).map(({ group }) => group),
  );
  const [chosen, setChosen] = useState(lastRound);
  const rows = listRows({ offers, openGroups, query }, drillStyleOf(app, width - 2));
  const items = rows.flatMap(({ item }) => item ?? []);
  const selected = items.find((item) => item === chosen) ?? items[0];
  useUpcoming(selected === undefined ? undefined : { kind: 'round', name: selected, drawnAt: app.upcoming.drawnAt });
  const search = (text: string): void => {
    setQuery(text.trimStart());
    setChosen(undefined);
  };
  useKeys(({ name, text }) => {
    if (name === 'text' || name === 'paste') search(query + text.replace(/[\s\p{Cc}]+/gu, ' '));
    else if (name === 'backspace') search([...query].slice(0, -1).join(''));
  });
  const expand = (): void => setOpenGroups([...openGroups, groupOf(selected)]);
  const collapse = (): void => {
    setOpenGroups(openGroups.filter((group) => group !== groupOf(selected)));
    setChosen(groupOf(selected));
  };
  const home = backAction(() => app.navigate('home'), 'home');
  const browsing: Action[] = [
    { name: 'drills.expand', letter: 'e', keys: ['right'], priority: 7, run: expand },
    { name: 'drills.collapse', letter: 'c', keys: ['left'], run: collapse },
    { name: 'drills.search', keyLabel: '', priority: 6 },
    home,
  ];
  const clear = { name: 'drills.clear', letter: 'c', keys: ['escape', 'ctrl-u'], priority: 8, run: () => search('') };
  const actions = [
    { name: 'start', keys: ['enter'], priority: 9, run: () => selected && startDrills(app, selected) },
    selectAction,
    ...(query === '' ? browsing : [clear, { ...home, priority: undefined }]),
  ];
  const prompt = `${app.translate('drills.search')} ${query}`;
  return (
    <Panel
      title={app.translate('drills.title')}
      note={summarize(app, offers, query)}
      actions={actions}
      about={['help.drills']}
      acceptsText
    >
      <Region cursor={{ x: Math.min(width, widthOf(prompt)), y: 0 }}>
        <Line>{prompt}</Line>
      </Region>
      <List rows={rows} selected={selected} onSelect={setChosen} />
      <Rule />
      <Lines lines={renderPreview(app, offers, selected, query)} height={previewHeight} />
    </Panel>
  );
}

export function drillsScreen({ session: { drills } }: App): AppScreen {
  const [lastRound, offers] = [drills.lastRound, drills.offers()];
  return { view: () => <Drills offers={offers} lastRound={lastRound} /> };
}
