// A fake app backend for screen tests: three in-memory labs and a shell that supports two commands.

import { loadTranslations } from '#app/content/translations.ts';
import type { Preferences } from '#app/store/preferences.ts';
import type { AppDeps, AppShell, RunningCommandLine, TerminalWindow } from '#app/ui/appDeps.ts';
import type { CheckResult, DocsPage, Lab, LabScore } from '#practice/labs/index.ts';
import type { ClusterOverview } from '#practice/live/dashboard/index.ts';
import { DocsCatalog, type OpenLab, type Session, type WorkedSolution } from '#practice/session/index.ts';
import { GeneratedTasks } from '#practice/session/labs/generatedTasks.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { AttemptReviews } from '#practice/session/review/index.ts';
import { listScriptSteps } from '#practice/walkthrough/derive.ts';
import { currentRelease } from '#releases/index.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { fakeDrills, fakeExam, fakeProgress } from './fakeRounds.ts';
import { FakeTutorial } from './fakeTutorial.ts';

const labOf = (id: string, domain: Lab['domain'], title: string, minutes: number): Lab => ({
  ...{
    id,
    domain,
    title,
    minutes,
    difficulty: 1,
    profile: 'standard',
    competency: `What ${id} is about`,
    namespace: 'shop',
  },
  ...{ prepare: [], given: [], checks: [], files: {}, wrong: {}, also: {} },
  task: `Create the Deployment \`${id}\` in namespace **shop**.\n\n- image \`nginx:1.29\`\n- two replicas\n`,
  hints: ['Look at `kubectl create --help`.', 'It is `kubectl create deployment`.'],
  solution: `#!/bin/bash\n# Create the Deployment\nkubectl create deployment ${id} --image=nginx:1.29\n\n# Verify it\nkubectl get deployment ${id}\n`,
  explanation: 'A Deployment makes a ReplicaSet.',
});

const result = (title: string, weight: number, passed: boolean): CheckResult => ({
  ...{ id: title, kind: 'object', title, weight, passed, points: passed ? weight : 0 },
  findings: passed ? [] : [{ expected: 'spec.replicas: 2', found: '1' }],
});

const claims = `A claim asks for a volume.

\`\`\`yaml
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: notes
\`\`\`

## What it costs

${'Nothing at all.\n\n'.repeat(12)}
\`\`\`bash
kubectl get pvc
kubectl describe pvc notes
\`\`\`
`;

const pages: DocsPage[] = [
  {
    id: 'pods',
    group: 'workloads-scheduling',
    title: 'Pods',
    profile: 'standard',
    keywords: [],
    text: 'A pod has containers.',
  },
  {
    id: 'claims',
    group: 'storage',
    title: 'Claims',
    competency: 'What claim is about',
    profile: 'standard',
    keywords: ['pvc'],
    text: claims,
  },
];

const solutionOf = (lab: Lab): WorkedSolution => ({
  lab,
  steps: listScriptSteps(lab),
  explanation: lab.explanation,
  investigationSteps: 0,
});

/** A session whose labs open immediately and score 60 of 100. */
function fakeSession(now: () => number): Session {
  const labs = [
    labOf('web', 'workloads-scheduling', 'A web server', 5),
    labOf('claim', 'storage', 'A claim that is bound', 6),
    labOf('role', 'cluster-architecture', 'A role', 7),
  ];
  let open: OpenLab | undefined;
  const opened = (): OpenLab => open as OpenLab;
  const change = (part: Partial<OpenLab>): OpenLab => {
    open = Object.assign({}, opened(), part);
    return opened();
  };
  let shownSteps = 0;
  const peekSolution = () => ({ ...solutionOf(opened().lab), shown: shownSteps, next: shownSteps });
  const fake: Partial<Session> = {
    labs: () => labs.map((lab) => ({ lab, state: open?.lab === lab ? 'open' : 'new', record: undefined })),
    current: () => open,
    opened,
    start: (id) => {
      const lab = labs.find((one) => one.id === id) as Lab;
      return change({
        lab,
        directory: '/work',
        kind: 'lab',
        timeUsed: 65_000,
        isPaused: false,
        hintsShown: [],
        hintsLeft: 2,
        solved: false,
        record: { best: 60, attempts: 1, checks: 1, hints: 0, solutionSeen: false },
      });
    },
    taskShown: () => {},
    hasUnsavedWork: () => open?.solved === false && open.kind !== 'afterTest',
    identifyWork: () => open?.lab.id ?? '',
    countReservedLabs: () => 0,
    terminal: () => undefined,
    check: (): LabScore => ({
      points: 60,
      passed: false,
      results: [result('The Deployment is there', 60, true), result('It has two replicas', 40, false)],
    }),
    hint: () => {
      change({ hintsShown: opened().lab.hints.slice(0, 1), hintsLeft: 1 });
      return { text: opened().lab.hints[0] as string, number: 1, of: 2 };
    },
    peekSolution,
    revealSolutionStep: () => {
      shownSteps = Math.min(shownSteps + 1, peekSolution().steps.length);
      return peekSolution();
    },
    ...{
      exam: fakeExam(labs, now),
      drills: fakeDrills(),
      generated: Object.assign(new GeneratedTasks(createMemorySessionStore([], initialClusterState, now)), {
        families: () => [],
      }),
      reviews: new AttemptReviews(createMemorySessionStore(labs, initialClusterState, now)),
      progress: fakeProgress(labs),
      pages: new DocsCatalog({ pages: () => pages }),
      areDocsSectionsClosed: () => false,
      findTopic: () => undefined,
      listReadableTutorials: () => [],
    },
  };
  return fake as Session;
}

/**
 * `watch` prints and runs until Ctrl-C, `edit` opens the built-in editor, and any other line is echoed. A trailing
 * backslash continues the line.
 */
export class FakeShell implements AppShell {
  readonly prompt = 'candidate@base:~$ ';
  readonly innerPrompt = '> ';
  status = 0;
  remoteHost: string | undefined;
  hasExited = false;
  readonly lines: string[] = [];

  get history(): readonly string[] {
    return this.lines;
  }

  wantsMore(text: string): boolean {
    return text.endsWith('\\');
  }

  notices(): void {}

  expand(line: string): { text: string; changed: boolean; onlyShown: boolean } {
    return { text: line, changed: false, onlyShown: false };
  }

  complete(text: string): { from: number; words: readonly string[] } {
    const from = text.lastIndexOf(' ') + 1;
    return { from, words: ['pods ', 'podtemplates ', 'nodes '].filter((word) => word.startsWith(text.slice(from))) };
  }

  endOfInput(write: (text: string) => void): void {
    write('logout\n');
    this.hasExited = true;
  }

  readonly files: Record<string, string> = {};

  writeHomeFile(name: string, text: string): string {
    this.files[name] = text;
    return `~/${name} on base`;
  }

  run(line: string, { write, edit }: TerminalWindow): RunningCommandLine {
    this.lines.push(line);
    let unread = '';
    const ended = (status: number) => ({
      status,
      get unread() {
        return unread;
      },
    });
    const said = (text: string) => {
      write(text);
      return ended(0);
    };
    const running = {
      input: (text: string): void => {
        unread += text;
      },
      endInput: () => {},
      interrupt: () => {},
      suspend: () => {},
    };
    if (line === 'edit')
      return {
        ...running,
        done: edit('web.yaml', 'kind: Pod\nmetadata:\n  name: web\n').then((text) => said(text ?? 'nothing\n')),
      };
    if (line !== 'watch') {
      write(`said: ${line}\n`);
      return { ...running, done: Promise.resolve(ended(0)) };
    }
    write('watching\n');
    let stop = (): void => {};
    const done = new Promise<ReturnType<typeof ended>>((resolve) => {
      stop = () => resolve(ended(130));
    });
    const interrupt = (): void => {
      unread = '';
      stop();
    };
    return { ...running, interrupt, done };
  }

  close(): void {}
}

/** Dashboard data that a test can set. */
class FakeDashboard {
  overview: ClusterOverview | undefined;
  error: string | undefined;
  now = Date.parse('2026-11-21T09:14:17Z');
  isClosed = false;

  describe(words: readonly string[]): string {
    return `Name:  ${words[1]}\n`;
  }

  close(): void {
    this.isClosed = true;
  }
}

/** `clock.now` is the user's wall-clock time. */
export function fakeMachine(): AppDeps & {
  shell: FakeShell;
  clock: { now: number };
  dashboard: FakeDashboard;
  tutorial: FakeTutorial & { completeStep(): void };
} {
  const shell = new FakeShell();
  const clock = { now: 0 };
  const preferences: Preferences = { mouse: true };
  const dashboard = new FakeDashboard();
  let notify = (): void => {};
  const tutorial = Object.assign(new FakeTutorial(), {
    completeStep(): void {
      tutorial.done = 'here';
      notify();
    },
  });
  const watchTutorial = (changed: () => void) => {
    notify = changed;
    return { recheck: () => {}, skip: () => tutorial.completeStep(), close: () => {} };
  };
  const now = (): number => clock.now;
  const lookOn = (): never => {
    throw new Error('there is no cluster here');
  };
  const session = Object.assign(fakeSession(now), { tutorial });
  return {
    session,
    background: {
      wake: () => {},
      prepare() {},
      runReviewJob: () => Promise.reject(new Error('there is no process')),
      runTickJob: async () => ({}),
      runHelpJob: async () => undefined,
      stop() {},
    },
    catchUp: async () => {},
    setIdle: () => {},
    observeCluster: lookOn,
    readLastRequest: () => undefined,
    openWhy: () => () => ({ steps: [], cause: undefined, state: 'healthy', subject: 'pod/web', base: 'base' }),
    shell,
    clock,
    typeAheadDelays: { typing: 0, enter: 0 },
    openTabs: () => {
      const saved = [shell];
      return {
        hasUnopened: () => saved.length > 0,
        open: () => ({ shell: saved.shift() ?? new FakeShell(), discard() {} }),
      };
    },
    openDrillShell: () => shell,
    openDashboard: () => dashboard,
    dashboard,
    watchTutorial,
    watchObjects: () => () => {},
    getKubernetesVersion: () => preferences.kubernetes ?? currentRelease.name,
    newCluster: () => {},
    listCommandsElsewhere: () => [],
    togglePlaceholders: () => true,
    readPreferences: () => preferences,
    savePreferences: (changed) => Object.assign(preferences, changed),
    listLanguages: () => new Map([['en', 'English']]),
    setLanguage: () => {},
    tutorial,
    now,
    translations: loadTranslations('en'),
    saveDispute: () => 'dispute.md',
    saveReport: async () => '/home/me/report.md',
  };
}
