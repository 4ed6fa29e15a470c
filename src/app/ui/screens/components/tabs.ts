// The pictures of the cluster, which are the tabs of Live.
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';

const clusterTabs = ['objects', 'components', 'requests', 'dashboard', 'connection'] as const;

export type ClusterTab = (typeof clusterTabs)[number];

/** What each view adds to its own header and actions. */
export interface TabFrame {
  title: string;
  actions: readonly Action[];
}

export function createTabFrame(
  app: App,
  current: ClusterTab,
  select: (tab: ClusterTab) => void,
  leave: readonly Action[],
): TabFrame {
  const { theme } = app;
  const step = (offset: number): void =>
    select(clusterTabs.at((clusterTabs.indexOf(current) + offset) % clusterTabs.length) ?? current);
  const titles = clusterTabs.map((tab, index) => {
    const name = app.translate(`actions.parts.${tab}.label`);
    return `${theme.quiet(String(index + 1))} ${tab === current ? theme.link(theme.strong(name)) : theme.quiet(name)}`;
  });
  const actions = [
    ...clusterTabs.map((tab, index) => ({ name: `parts.${tab}`, digit: index + 1, run: () => select(tab) })),
    { name: 'sections.previous', keys: ['shift-left'], isShortcut: true, run: () => step(-1) },
    { name: 'sections.next', keys: ['shift-right'], isShortcut: true, run: () => step(1) },
    ...leave,
  ];
  // A narrow window needs the room for the tabs and their notes.
  const label = app.size.columns < 90 ? [] : [theme.selected(app.translate('work.labels.live'))];
  return { title: [...label, ...titles].join('  '), actions };
}
