// The list of levels at which an incident or a generated task can be started.

import { formatIncidentId } from '#practice/labs/index.ts';
import type { FamilySummary } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { backAction } from '../../frame/actions.ts';
import { ListScreen } from '../../frame/listScreen.tsx';
import { formatLevel } from '../../text/titles.ts';
import { openTest, startLab } from '../lab/start.ts';

const levels = [1, 2, 3] as const;

interface LevelChoice {
  kind: string;
  title: string;
  about: string;
  run(): void;
}

function showLevels(app: App, title: string, choices: readonly LevelChoice[], initial: number): void {
  const parent = app.screen;
  const view = () => (
    <ListScreen
      section="labs"
      title={title}
      rows={choices.map((item) => ({ item, cells: [item.kind, item.title] }))}
      initial={choices[initial]}
      onOpen={({ run }) => run()}
      openName="start"
      actions={() => [backAction(() => app.show(parent))]}
      describe={({ about }) => about}
    />
  );
  app.show({ parent, view });
}

export function showIncidentLevels(app: App): void {
  const { session, now } = app.deps;
  const title = app.translate('incident.title');
  const choices = levels.map((level) => ({
    kind: formatLevel(app.deps.translations, level),
    title: app.translate(`incident.level${level}`),
    about: app.translate('incident.intro'),
    run: (): void => {
      const seed = session.progress.freshIncidentSeed({ level, seed: Math.floor(now()) % 1_000_000 });
      startLab(app, { id: formatIncidentId({ level, seed }), title });
    },
  }));
  showLevels(app, title, choices, 0);
}

/** The level of the exam is selected first. */
export function showFamilyLevels(app: App, { id, title }: FamilySummary): void {
  const { generated, progress } = app.session;
  const choices = levels.map((level) => ({
    kind: formatLevel(app.deps.translations, level),
    title: app.translate(`labs.level${level}`),
    about: app.translate('labs.aboutGenerated'),
    run: () => app.busy(app.translate('app.opening'), () => startLab(app, { id: generated.pick(id, level), title })),
  }));
  const test = {
    kind: app.translate('labs.kinds.test'),
    title: app.translate('labs.test'),
    about: app.translate('help.modes'),
    run: () => app.busy(app.translate('app.opening'), () => openTest(app, progress.pickTest({ subject: id }).task)),
  };
  showLevels(app, title, [...choices, test], 1);
}
