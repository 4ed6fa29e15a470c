// Breaks a sandbox cluster with a script, and asks `why` about it as the user would.
import { expect } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { runWhy } from '#app/ui/text/why.ts';
import { Cluster } from '#cluster/index.ts';
import { commandOnHost, createWhyContext, traceCommand, type UserCommand } from '#practice/diagnosis/why/context.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import type { SessionStore } from '#practice/session/sessionStore.ts';
import { explainForUser, type RecordedFailure, type WhyReport } from '#practice/session/why/index.ts';
import { initialClusterState } from '../labs/learner.ts';
import { expectSentences } from './sentences.ts';

export const newSandbox = (): Cluster => new Cluster(initialClusterState('standard'));

/** Runs a script as the user on the base host, and fails unless it succeeds. */
export function runSetup(cluster: Cluster, script: string): void {
  const { status, output } = traceCommand(cluster, commandOnHost('base', `set -e\n${script}`));
  expect(status, output).toBe(0);
}

/** Returns the output of `cka-lab why ARGS`, after checking that each printed command shows its evidence. */
export function askWhy(cluster: Cluster, args: string, failure?: RecordedFailure, language = 'en'): string {
  const store = createMemorySessionStore([], initialClusterState, () => cluster.now);
  store.enter(cluster.state);
  return askWhyIn(store, args, failure, language);
}

/** Returns the output of `cka-lab why` without arguments, a few seconds after the user has run a command. */
export function askWhyLater(
  cluster: Cluster,
  command: UserCommand,
  { output, effects } = traceCommand(cluster, command),
): string {
  cluster.advance(cluster.now + 2500);
  return askWhy(cluster, '', {
    command: { ...command, recordedOutput: output },
    error: effects?.error?.text,
    isLatest: true,
  });
}

/** If `args` name a command that fails, `why` must find the same kind of answer after the user has run it. */
export function expectSameBareAnswer(cluster: Cluster, args: string, answer: string): void {
  if (!args.startsWith('-- ') || !answer.includes('\nWhere: ')) return;
  const command = commandOnHost('base', args.slice('-- '.length));
  const trace = traceCommand(cluster, command);
  if (!trace.status) return;

  const locateCause = (text: string): string | undefined => /^Where: .*/m.exec(text)?.[0];
  expect(locateCause(askWhyLater(cluster, command, trace))).toBe(locateCause(answer));
}

export function askWhyIn(store: SessionStore, args: string, failure?: RecordedFailure, language = 'en'): string {
  const caller = {
    command: (argv: readonly string[]) => commandOnHost('base', argv.join(' ')),
    readFailure: () => failure,
    isInTutorial: true,
  };
  const translations = loadTranslations(language);
  const render = runWhy(
    args.split(' ').filter(Boolean),
    (target, all) => {
      const report = explainForUser(store, target, caller, all);
      if (!('key' in report) && report.seconds === undefined)
        store.withCluster((cluster) => expectEvidence(cluster, report));
      if (!('key' in report)) expectSentences(report);
      return report;
    },
    translations,
  );
  return render({ theme: plainTheme, width: 110, translations })
    .join('\n')
    .replace(/(-[bcdf2456789]{8,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}\b|-[bcdf2456789]{8,10}\b/g, '-xxxxx');
}

function expectEvidence({ state }: Cluster, { steps }: WhyReport): void {
  const context = createWhyContext(state);
  for (const { host, command, evidence } of steps) expect(context.run(host, command).output, command).toMatch(evidence);
}
