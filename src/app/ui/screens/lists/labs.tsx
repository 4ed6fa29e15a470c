// The lab list, with a preview of the selected lab.
import { useState } from 'react';
import { type OpenLab, previewLab } from '#practice/session/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, closeAction, enterAction } from '../../frame/actions.ts';
import { useApp, useKeys, useUpcoming } from '../../frame/hooks.ts';
import { selectAction } from '../../frame/list.tsx';
import { type ItemDetails, ListPanels } from '../../frame/listScreen.tsx';
import { isWide } from '../../frame/panel.tsx';
import { Screen } from '../../frame/screen.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { wrapText } from '../../text/textStyle.ts';
import { formatFamilyTitle } from '../../text/titles.ts';
import { startSet } from '../exam/actions.ts';
import { startLab, stopAction } from '../lab/start.ts';
import { listSectionFooter } from './actions.ts';
import { formatLabState, LabTable } from './labRows.tsx';
import { incidentId, type LabSearch, setId, useLabSearch } from './labSearch.ts';
import { showFamilyLevels, showIncidentLevels } from './levels.tsx';

const readLabs = ({ session, deps }: App) => ({
  labs: session.labs(),
  reserved: session.countReservedLabs(),
  families: session.generated
    .families()
    .map((family) => ({ ...family, title: formatFamilyTitle(deps.translations, family) })),
  /** The lab in progress, with the values of its attempt. */
  open: session.current(),
});

/** Continues the selected lab if it is open, and otherwise starts it. Generated tasks offer their levels first. */
function openSelection(app: App, { selected, selectedFamily, selectedId, filter }: LabSearch): void {
  if (selectedFamily) showFamilyLevels(app, selectedFamily);
  else if (selectedId === incidentId) showIncidentLevels(app);
  else if (selectedId === setId) startSet(app, filter.query.trim());
  else if (selected?.state === 'open') app.busy(app.translate('app.opening'), () => app.work('lab', selected.lab.id));
  else if (selected) startLab(app, selected.lab);
}

const listActions = (app: App, search: LabSearch, stop: Action | undefined): Action[] =>
  search.text.withActions([
    enterAction(() => openSelection(app, search)),
    selectAction,
    { name: 'labs.difficulty', keyLabel: '←→', priority: 6 },
    { name: 'labs.state', keys: ['tab'], priority: 5, run: search.cycleState },
    ...(search.clearChoices ? [closeAction(search.clearChoices, 'clearSearch')] : []),
    ...(stop ? [{ ...stop, priority: 4 }] : []),
    ...listSectionFooter(app),
  ]);

/** Beside the list, the task follows its title. Below it, headings and blank lines are left out to fit more of it. */
function describeSelection(app: App, { selected, selectedFamily, selectedId }: LabSearch, open?: OpenLab): ItemDetails {
  const { theme } = app;
  if (!selected) {
    const about = selectedFamily
      ? 'labs.aboutGenerated'
      : selectedId === setId
        ? 'exam.caveats.topic'
        : 'incident.intro';
    const count = selectedFamily?.solved;
    return {
      title: app.translate('app.about'),
      note: count ? app.translate('labs.solvedCount', { count }) : '',
      render: (width) => (selectedId ? wrapText(app.translate(about), width) : []),
    };
  }
  const { title, task } = selected.state === 'open' && open ? open.lab : previewLab(selected);
  const fastest = selected.record?.fastest;
  const best = fastest === undefined ? [] : [app.translate('labs.fastest', { time: formatClockDuration(fastest) })];
  const render = (width: number): string[] =>
    isWide(app.size)
      ? [...wrapText(title, width).map(theme.title), '', ...renderMarkdown(task, width, theme)]
      : renderMarkdown(task.replace(/^\*\*(Context|Task)\*\*$/gm, ''), width, theme).filter(Boolean);
  // An ID often names the hidden fault.
  return {
    title: app.translate('work.notes.task'),
    note: [formatLabState(app, selected), ...best].join(' · '),
    render,
  };
}

function Labs({ initial }: { initial: ReturnType<typeof readLabs> }) {
  const app = useApp();
  const [{ labs, families, open, reserved }, setLabs] = useState(initial);
  const search = useLabSearch(labs, families, open?.lab.id);
  useKeys(({ name }) => {
    if (name === 'left' || name === 'right') search.cycleDifficulty(name === 'left' ? -1 : 1);
  });

  const { selected, matches } = search;
  useUpcoming(selected && selected.state !== 'open' ? { kind: 'lab', id: selected.lab.id } : undefined);

  const solved = labs.filter(({ record }) => record?.best === 100).length;
  const generated = families.reduce((sum, family) => sum + family.solved, 0);
  const note = search.isFiltered
    ? app.translate('labs.matches', { count: matches.length, total: labs.length })
    : [
        generated > 0
          ? app.translate('labs.totalWithGenerated', { solved: solved + generated, generated })
          : app.translate('labs.total', { count: labs.length, solved }),
        ...(reserved > 0 ? [app.translate('labs.reserved', { count: reserved })] : []),
      ].join(' · ');
  const stop = open && stopAction(app, open, () => setLabs(readLabs(app)));
  return (
    <Screen section="labs" actions={listActions(app, search, stop)} acceptsText={search.text.isTyping}>
      <ListPanels
        title={app.translate('actions.sections.labs.label')}
        note={note}
        details={describeSelection(app, search, open)}
        detailRows={Math.floor(app.size.rows / 6)}
      >
        <LabTable search={search} />
      </ListPanels>
    </Screen>
  );
}

export function labsScreen(app: App): AppScreen {
  const initial = readLabs(app);
  return { view: () => <Labs initial={initial} /> };
}
