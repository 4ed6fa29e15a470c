// Opens the app on the list of the real tutorials.
import { readLabs, readTutorials } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { TutorialRunner } from '#practice/session/labs/tutorials.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { keys, openTestApp, waitForStableFrame } from './window.tsx';

/** Opens the list with the first real tutorials. `first` is finished, and `pods` is at its last step. */
export async function openTutorialList(columns: number, rows: number, language = 'en') {
  const tutorials = readTutorials().slice(0, 13);
  const store = createMemorySessionStore(readLabs(), initialClusterState, () => 0, { tutorials });
  store.changeProgress((draft) => {
    draft.tutorials = { first: { finishedAt: 1 }, node: { position: { walk: 'node', step: 'kubelet' } } };
    draft.walk = { walk: 'pods', step: 'challenge' };
  });
  const runner = new TutorialRunner(store);
  const recheck = (): void => void store.withCluster((cluster) => runner.recheck(cluster));
  let redraw = (): void => {};
  const opened = openTestApp(columns, rows, {
    translations: loadTranslations(language),
    watchTutorial: () => ({ recheck, skip: () => {}, close: () => {} }),
    observeCluster: () => ({
      cluster: store.withCluster((cluster) => cluster),
      listens: false,
      type: () => undefined,
      watch: (changed) => {
        redraw = changed;
      },
      close: () => {},
    }),
  });
  Object.assign(opened.deps.session, { tutorial: runner });
  opened.app.navigate('tutorials');
  await waitForStableFrame();
  const finish = async (): Promise<void> => {
    store.changeProgress((draft) => Object.assign(draft.walk ?? {}, { done: 'here' }));
    await opened.type('true\r', keys.f7);
  };
  /** The shell is a fake, so this also runs the line on the cluster. */
  const run = async (line: string): Promise<void> => {
    store.withCluster((cluster) => {
      cluster.advance(cluster.now + 10_000);
      runScript(cluster, line);
      cluster.advance(cluster.now + 10_000);
    });
    redraw();
    await opened.type(`${line}\r`);
  };
  return { ...opened, finish, run, runner, store };
}
