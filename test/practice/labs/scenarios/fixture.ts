// Writes scenarios to temporary directories, and plays them in memory with the output of the command line.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatOpenedPage, formatSetupReport, formatStepCheck } from '#app/cli/text/stepText.ts';
import { readScenarioOrCourse } from '#app/content/scenarios.ts';
import { detectInvocation } from '#app/system/invocation.ts';
import type { Lab } from '#practice/labs/index.ts';
import { Session } from '#practice/session/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from '../learner.ts';

export const bakery = join(import.meta.dirname, 'bakery');

const style = { theme: plainTheme, width: 100 };

/** Returns the directory. A value that is not a string is written as JSON. */
export function writeDirectory(files: Readonly<Record<string, unknown>>): string {
  const parent = realpathSync(mkdtempSync(join(tmpdir(), 'scenario-')));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  const directory = join(parent, 'sample');
  mkdirSync(directory);
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), typeof content === 'string' ? content : JSON.stringify(content));
  }
  return directory;
}

export const manifestOf = (details: object, imageid = 'kubernetes-kubeadm-1node') => ({
  title: 'Sample',
  details,
  backend: { imageid },
});

/** A scenario with one step, which has the scripts among `files` that are named after their role. */
export function writeScenario(files: Readonly<Record<string, string>>, details = {}, imageid?: string): string {
  const roles = ['background', 'foreground', 'verify'].filter((role) => `${role}.sh` in files);
  const step = { text: 'step.md', ...Object.fromEntries(roles.map((role) => [role, `${role}.sh`])) };
  const manifest = manifestOf({ steps: [step], ...details }, imageid);
  return writeDirectory({ 'index.json': manifest, 'step.md': 'Begin.', ...files });
}

export function loadPlayed(directory: string): Lab {
  const found = readScenarioOrCourse(directory);
  if ('course' in found) throw new Error(`${directory} is a course`);
  return found.lab;
}

/** Returns the message with which a directory is refused. */
export function refusalOf(directory: string): string {
  try {
    readScenarioOrCourse(directory);
  } catch (error) {
    return (error as Error).message.replace(directory, 'DIR');
  }
  throw new Error(`${directory} was accepted`);
}

const asTyped = (text: string): string => text.replaceAll(detectInvocation(), 'cka-lab');

export function play(directory: string) {
  const store = createMemorySessionStore([], initialClusterState, () => 0);
  const session = new Session(store);
  session.play(loadPlayed(directory));
  session.leaveIntro();
  return {
    store,
    session,
    page: (): string => asTyped(formatOpenedPage(session.opened(), style)),
    setup: (): string => formatSetupReport(session.opened().steps?.setup, style).trimEnd(),
    check(): string {
      const before = session.opened();
      const score = session.check();
      return asTyped(formatStepCheck(score, before, session.opened(), style));
    },
    /** Runs a line in a new terminal. */
    async type(line: string): Promise<string> {
      const { stdout, stderr } = await store.withCluster((cluster) => runScript(cluster, line));
      return stdout + stderr;
    },
  };
}
