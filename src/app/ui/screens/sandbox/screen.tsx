// The sandbox: a terminal on the user's own cluster, with no task.
import type { App, AppScreen } from '../../context.ts';
import { useApp } from '../../frame/hooks.ts';
import { whyAction } from '../lab/why.ts';
import { liveAction } from '../work/actions.ts';
import { renderTaskLines } from '../work/help.ts';
import { usePanes } from '../work/panes.ts';
import { WorkScreen } from '../work/screen.tsx';
import { openTerminals, type WorkTerminals } from '../work/terminals.ts';

const resetSandbox = (app: App): void =>
  app.busy('', () => {
    app.closeWork();
    app.deps.newCluster({ keepsProfile: true });
    app.work('sandbox', 'sandbox');
    app.showMessage(app.translate('work.newSandbox'));
  });

const togglePlaceholders = (app: App): void =>
  app.busy('', () =>
    app.showMessage(app.translate(app.deps.togglePlaceholders() ? 'work.placeholdersOn' : 'work.placeholdersOff')),
  );

function Sandbox({ terminals }: { terminals: WorkTerminals }) {
  const app = useApp();
  const panes = usePanes();
  const markdown = app.translate('work.sandbox');
  return (
    <WorkScreen
      terminals={terminals}
      panes={panes}
      label={app.translate('work.labels.sandbox')}
      title=""
      task={{
        markdown,
        render: (style) => renderTaskLines('', markdown, style),
      }}
      actions={[
        whyAction(app, panes, 7),
        { ...liveAction(app), priority: 6 },
        {
          name: 'resetSandbox',
          key: 'restart',
          run: () => app.confirmDiscard(app.translate('work.resetSandbox'), () => resetSandbox(app)),
        },
        { name: 'placeholders', key: 'placeholders', run: () => togglePlaceholders(app) },
        { name: 'back', key: 'back', priority: 8, run: () => app.navigate('home') },
      ]}
      about={['help.baseHost']}
    />
  );
}

export function sandboxScreen(app: App): AppScreen {
  const terminals = openTerminals(app);
  return {
    showsCluster: true,
    requests: terminals.requests,
    view: () => <Sandbox terminals={terminals} />,
    close: () => terminals.tabs.close(),
  };
}
