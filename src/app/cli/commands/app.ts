// cka-lab without a subcommand: opens the interactive app. Ink is imported lazily so that other commands do not load
// it.

import { basename } from 'node:path';
import { type Command, Option } from 'commander';
import { createClockReader, steadyTime } from '#lib/steadyClock.ts';
import type { Translations } from '#practice/i18n/index.ts';
import { type ExamReport, newTerminal, Session } from '#practice/session/index.ts';
import { explainForUser } from '#practice/session/why/index.ts';
import { BackgroundRunner } from '../../background/runner.ts';
import { catchUpInSlices, runInBackground } from '../../cluster/background.ts';
import { ClusterPoller, readLastRequest } from '../../cluster/clusterPoller.ts';
import { Dashboard } from '../../cluster/dashboard.ts';
import { type LabLease, recreateCluster, resetCluster } from '../../cluster/index.ts';
import { watchTaskObjects } from '../../cluster/objectWatcher.ts';
import { switchPlaceholders } from '../../cluster/placeholders.ts';
import { listRunningCommands } from '../../cluster/runningCommands.ts';
import { TutorialWatcher } from '../../cluster/tutorialWatcher.ts';
import { getChosenRelease } from '../../content/release.ts';
import { availableLanguages, loadTranslations } from '../../content/translations.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { closeOrphanedCluster, createDiskSessionStore, openDrillLab } from '../../session/diskSessionStore.ts';
import { createDrillShellOpener, InteractiveShell, openExamShell, SavedTabs } from '../../shell/index.ts';
import { createWhyCaller } from '../../shell/whyCaller.ts';
import { readPreferences, savePreferences } from '../../store/preferences.ts';
import { userHomeDirectory } from '../../system/home.ts';
import { releaseMemory } from '../../system/memory.ts';
import { saveAsNewFile } from '../../system/newFile.ts';
import { removeTree } from '../../system/remove.ts';
import { deferWarningsUntilExit } from '../../system/report.ts';
import { writeError, writeOut } from '../../system/stdio.ts';
import type { AppDeps } from '../../ui/appDeps.ts';
import { saveDisputeReport } from '../text/disputeText.ts';
import { rejectUnknownCommand } from './help.ts';
import type { AddCommand } from './types.ts';

/** Screens count on from the last time that they read, so their clock must not go back. */
const readClock = createClockReader(() => Date.now());

/** The tabs of a work screen share the lease of the first one, so that one tab cannot release it while another runs. */
function createTabsOpener(lease: LabLease, session: Session): AppDeps['openTabs'] {
  return ({ labCommand } = {}) => {
    const saved = new SavedTabs(session.terminal(), (change) => session.updateTerminal(change));
    let first: InteractiveShell | undefined;
    return {
      hasUnopened: () => saved.hasUnopened,
      open: (connectTask) => {
        const { state, save, ...tab } = saved.open();
        const sharedLease = first?.lease;
        const shell = connectTask
          ? openExamShell({ lease, sharedLease, exam: session.exam.terminal, state, save, connectTask })
          : new InteractiveShell(lease, state, save, process.env, undefined, { labCommand, sharedLease }).attach();
        first ??= shell;
        return { shell, ...tab };
      },
    };
  };
}

/** Enough for an everyday change. The rest of a larger one runs in the background, so that the app stays responsive. */
const reconcilesPerWrite = 100;

/** Creating the opener loads the code of the terminals, which the first frame does not need. */
const createLazyDrillShellOpener: typeof createDrillShellOpener = (lease) => {
  let open: ReturnType<typeof createDrillShellOpener> | undefined;
  return () => {
    open ??= createDrillShellOpener(lease);
    return open();
  };
};

/** The drill cluster is created on first use, and removed on exit. */
export function createDrillLeaseOpener(): () => LabLease {
  let drills: LabLease | undefined;
  return () => {
    if (drills) return drills;
    const opened = openDrillLab();
    process.once('exit', () => removeTree(opened.directory));
    drills = opened;
    return opened;
  };
}

async function saveReport(report: ExamReport, translations: Translations): Promise<string> {
  const { reportMarkdown } = await import('../text/reportText.ts');
  const name = `cka-lab-${report.exam}-${new Date(report.at).toISOString().slice(0, 10)}`;
  return saveAsNewFile(name, '.md', reportMarkdown(report, translations));
}

/**
 * Builds the app's interface to the user's computer. The session and the terminals share leases, so each cluster is
 * loaded only once.
 */
export function createAppEnvironment(language?: string, createStore = createDiskSessionStore): AppDeps {
  // An unknown version fails before the first frame.
  getChosenRelease();
  const lease = openUserLab(reconcilesPerWrite);

  // Translations load on first use, but an explicit language loads now so that an unknown one fails immediately.
  let translations: Translations | undefined = language === undefined ? undefined : loadTranslations(language);
  const drillLease = createDrillLeaseOpener();
  closeOrphanedCluster(undefined, () => lease);

  const getTranslations = (): Translations => {
    translations ??= loadTranslations(availableLanguages().find((code) => code === readPreferences().language));
    return translations;
  };
  const store = { ...createStore(undefined, lease, drillLease), translations: getTranslations, gradesLeftWork: true };
  const session = new Session(store);
  const setPaused = runInBackground(lease);
  let watcher: TutorialWatcher | undefined;
  return {
    session,
    background: new BackgroundRunner(store),
    setIdle(isIdle) {
      setPaused(isIdle);
      if (isIdle) releaseMemory();
    },
    catchUp: () => catchUpInSlices(lease),
    getKubernetesVersion: () => getChosenRelease().name,
    observeCluster: () => new ClusterPoller(lease),
    readLastRequest: () => readLastRequest(lease),
    openDashboard: (changed) => new Dashboard(lease, changed),
    watchObjects: (query, changed) => watchTaskObjects(lease, query, changed),
    watchTutorial(changed) {
      watcher = new TutorialWatcher(lease, session, changed);
      return watcher;
    },
    togglePlaceholders: () => switchPlaceholders(lease, 'toggle'),
    newCluster: (options) =>
      lease.transact(() => {
        session.refuseWhenBusy();
        if (options?.keepsProfile) recreateCluster(lease);
        else resetCluster(lease, 'standard', getChosenRelease());
        session.saveTerminal(newTerminal());
      }),
    openTabs: createTabsOpener(lease, session),
    listCommandsElsewhere: () => listRunningCommands(lease).flatMap((each) => (each.isElsewhere ? each.command : [])),
    openWhy: (shell) => (target, all) =>
      explainForUser(store, target, { ...createWhyCaller(lease, shell), isInTutorial: watcher?.isOpen }, all),
    readPreferences,
    savePreferences,
    listLanguages: () => new Map(availableLanguages().map((code) => [code, loadTranslations(code).format('language')])),
    setLanguage(chosen) {
      savePreferences({ language: chosen });
      translations = loadTranslations(chosen);
    },
    openDrillShell: createLazyDrillShellOpener(drillLease),
    now: () => steadyTime(readClock()),
    typeAheadDelays: { typing: 700, enter: 1000 },
    saveReport: (report) => saveReport(report, getTranslations()),
    saveDispute: (report) => basename(saveDisputeReport(report, userHomeDirectory())),
    get translations() {
      return getTranslations();
    },
  };
}

/** Opens the app on Live, which is meant to run next to another terminal. */
export async function openLiveScreen(command: Command): Promise<void> {
  const { hasTerminal, runApp } = await import('../../ui/index.tsx');
  const here = createAppEnvironment(command.optsWithGlobals().lang);
  if (here.session.exam.isRunning) throw new Error('Live is not available during an exam. Use kubectl instead.');
  if (!hasTerminal()) {
    writeError(`cka-lab ${command.name()} requires an interactive terminal\n`);
    process.exitCode = 1;
    return;
  }
  await runApp(here, 'live');
}

export const app: AddCommand = (program) => {
  program.allowExcessArguments();
  program.option(
    '--lang <language>',
    'language of the app, why, progress and exam reports: en or ko',
    (language: string) => loadTranslations(language).language,
  );
  program
    .addOption(new Option('--first-screen', 'print the first screen and exit').hideHelp())
    .action(async ({ firstScreen, lang }: { firstScreen?: boolean; lang?: string }) => {
      // A positional argument reaches the root command only if it matches no subcommand.
      if (program.args[0] !== undefined) rejectUnknownCommand(program, program.args[0]);
      const { firstFrame, hasTerminal, runApp } = await import('../../ui/index.tsx');
      if (firstScreen) {
        writeOut(`${firstFrame(createAppEnvironment(lang))}\n`);
        process.exit();
      }
      if (!hasTerminal()) {
        writeError('cka-lab: the app requires an interactive terminal. Use one of these commands instead:\n\n');
        program.outputHelp({ error: true });
        process.exitCode = 1;
        return;
      }
      deferWarningsUntilExit();
      await runApp(createAppEnvironment(lang));
    });
};
