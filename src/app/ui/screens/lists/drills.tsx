// The list of drills: groups that open to show their drills, and a search.
import { Box } from 'ink';
import { useState } from 'react';
import { finalCheckItem } from '#practice/progress/study/index.ts';
import { type DrillSummary, searchDrills } from '#practice/session/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, enterAction } from '../../frame/actions.ts';
import { useApp, useUpcoming } from '../../frame/hooks.ts';
import { List, selectAction } from '../../frame/list.tsx';
import { type ItemDetails, ListPanels } from '../../frame/listScreen.tsx';
import { Screen } from '../../frame/screen.tsx';
import { SearchField, useSearch } from '../../frame/search.tsx';
import { renderMarkdown } from '../../text/markdown.ts';
import { wrapText } from '../../text/textStyle.ts';
import { formatDrillTitle } from '../../text/titles.ts';
import { startDrills } from '../drill/start.ts';
import { openFinalCheck } from '../lab/start.ts';
import { listSectionFooter } from './actions.ts';
import { listRows } from './drillRows.ts';

function statusOf(drill: { runs: number; missed?: unknown; isDue?: boolean }): 'new' | 'missed' | 'due' | 'done' {
  if (drill.runs === 0) return 'new';
  if (drill.missed) return 'missed';
  return drill.isDue ? 'due' : 'done';
}

function describeSelection(
  app: App,
  offers: readonly DrillSummary[],
  selected: string | undefined,
  query: string,
): ItemDetails {
  const drill = offers.find(({ id }) => id === selected);
  if (drill) {
    const status = statusOf(drill);
    const note = app.translate(`drills.status.${status}`);
    return { title: drill.title, note, render: (width) => renderMarkdown(drill.goal, width, app.theme) };
  }
  const titles = offers.filter(({ group }) => group === selected).map(({ title }) => title);
  const text =
    titles.length > 0 && selected !== 'lookup'
      ? titles.join(', ')
      : app.translate(`drills.${selected ?? 'noMatch'}`, { query });
  return { title: app.translate('app.about'), render: (width) => wrapText(text, width) };
}

function summarize(app: App, offers: readonly DrillSummary[], query: string): string {
  const total = offers.length;
  if (query !== '') return app.translate('drills.matches', { count: searchDrills(offers, query).length, total });
  const done = offers.filter((offer) => offer.done > 0 && !offer.missed).length;
  return app.translate('drills.summary', { total, done, due: offers.filter(({ isDue }) => isDue).length });
}

interface DrillsProps {
  offers: readonly DrillSummary[];
  lastRound: string | undefined;
  sprintRecord: number | null;
}

function Drills({ offers, lastRound, sprintRecord }: DrillsProps) {
  const app = useApp();
  const groupOf = (name = ''): string => offers.find(({ id }) => id === name)?.group ?? name;
  const [openGroups, setOpenGroups] = useState<readonly string[]>(
    offers.filter(({ id }) => id === lastRound).map(({ group }) => group),
  );
  const [chosen, setChosen] = useState(lastRound);
  const search = useSearch(() => setChosen(undefined));
  const { query } = search;
  const rows = listRows({ offers, openGroups, query, sprintRecord }, app.textStyle(app.size.columns));
  const items = rows.flatMap(({ item }) => item ?? []);
  const selected = items.find((item) => item === chosen) ?? items[0];
  useUpcoming(selected === undefined ? undefined : { kind: 'round', name: selected, drawnAt: app.upcoming.drawnAt });

  const expand = (): void => setOpenGroups([...openGroups, groupOf(selected)]);
  const collapse = (): void => {
    setOpenGroups(openGroups.filter((group) => group !== groupOf(selected)));
    setChosen(groupOf(selected));
  };
  const browsing: Action[] = [
    { name: 'drills.expand', keys: ['right'], priority: 7, run: expand },
    { name: 'drills.collapse', keys: ['left'], priority: 6, run: collapse },
  ];
  const actions = [
    enterAction(
      () => (selected === finalCheckItem.id ? openFinalCheck(app) : selected && startDrills(app, selected)),
      'start',
    ),
    selectAction,
    ...(query === '' ? browsing : []),
    ...listSectionFooter(app),
  ];
  return (
    <Screen
      section="drills"
      actions={search.withActions(actions)}
      about={['help.drills']}
      acceptsText={search.isTyping}
    >
      <ListPanels
        title={app.translate('actions.sections.drills.label')}
        note={summarize(app, offers, query)}
        details={describeSelection(app, offers, selected, query)}
      >
        <Box flexDirection="column" flexShrink={0} marginBottom={1}>
          <SearchField search={search} placeholder={app.translate('drills.placeholder')} />
        </Box>
        <List columns={['fill', 'right', 'right']} rows={rows} selected={selected} onSelect={setChosen} />
      </ListPanels>
    </Screen>
  );
}

export function drillsScreen({ session: { drills }, deps }: App): AppScreen {
  const lastRound = drills.lastRound === 'missed' ? 'mixed' : drills.lastRound;
  const sprintRecord = drills.readSprintRecord();
  const offers = drills.offers().map((offer) => ({ ...offer, title: formatDrillTitle(deps.translations, offer) }));
  return { view: () => <Drills offers={offers} lastRound={lastRound} sprintRecord={sprintRecord} /> };
}
