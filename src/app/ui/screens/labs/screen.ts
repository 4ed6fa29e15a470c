// The lab list screen: key handling and opening the selected lab.
import { createElement } from 'react';
import { type LabSummary, printable } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, backAction } from '../../frame/actions.ts';
import { selectAction } from '../../frame/list.ts';
import type { KeyPress } from '../../screen/keyboard.ts';
import { startLab } from '../lab/start.ts';
import { LabListState } from './state.ts';
import { LabListView, layOutLabList } from './view.tsx';

export function labsScreen(app: App): AppScreen {
  const labList = new LabListState(app.session);
  return {
    acceptsText: true,
    actions: () => actions(app, labList),
    view: () => createElement(LabListView, { app, labList }),
    press: (key) => press(app, labList, key),
    shown: () => labList.refresh(),
  };
}

function actions(app: App, labList: LabListState): Action[] {
  const clear = {
    name: 'labs.clear',
    letter: 'c',
    keys: ['escape', 'ctrl-u'],
    priority: 8,
    run: labList.clearFilter,
  };
  const stop = { name: 'labs.stop', letter: 's', keys: ['f7'], priority: 5, run: () => stopOpenLab(app, labList) };
  const home = backAction(() => app.navigate('home'), 'home', ['ctrl-d']);
  return [
    { name: 'open', keys: ['enter'], priority: 9, run: () => labList.selected && openLab(app, labList.selected) },
    selectAction,
    { name: 'labs.filter', keyLabel: '', priority: 4 },
    { name: 'labs.difficulty', letter: 'd', keys: ['tab'], priority: 7, run: labList.cycleDifficulty },
    { name: 'labs.state', letter: 't', keys: ['shift-tab'], priority: 6, run: labList.cycleState },
    ...(labList.openLab ? [stop] : []),
    ...(labList.isFiltered ? [clear, { ...home, priority: undefined }] : [home]),
  ];
}

function press(app: App, labList: LabListState, key: KeyPress): void {
  const page = Math.max(1, layOutLabList(app).height - 1);
  const steps: Readonly<Record<string, number>> = {
    up: -1,
    down: 1,
    pageup: -page,
    pagedown: page,
    home: -1000,
    end: 1000,
    'ctrl-p': -1,
    'ctrl-n': 1,
  };
  const step = steps[key.name];
  if (step !== undefined) labList.move(step);
  else if (key.name === 'text' || key.name === 'paste') labList.appendToQuery(printable(key.text.replace(/\s/g, ' ')));
  else if (key.name === 'backspace') labList.updateFilter({ query: labList.filter.query.replace(/.$/u, '') });
}

/** Continues the selected lab if it is open, and otherwise starts it. */
function openLab(app: App, { lab, state }: LabSummary): void {
  if (state === 'open') app.busy('', () => app.work('lab', lab.id));
  else startLab(app, lab);
}

/** Stops the open lab and returns to the user's sandbox cluster. */
function stopOpenLab(app: App, labList: LabListState): void {
  const open = labList.openLab;
  if (!open) return;
  app.confirm(`Stop "${open.title}" and discard your work?`, () =>
    app.busy('', () => {
      app.closeWork();
      app.session.stop();
      labList.refresh();
    }),
  );
}
