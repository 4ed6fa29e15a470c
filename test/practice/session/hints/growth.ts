// Proves that the hints which a user gets for a hidden fault are never empty, and that each says more than the one before.
import { expect } from 'vitest';
import { readPages } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { diagnose } from '#practice/diagnosis/index.ts';
import { forkCluster } from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { Diagnosis, DiagnosisResult, RecordedWork, Work } from '#practice/diagnosis/types.ts';
import type { CheckResult, Lab } from '#practice/labs/index.ts';
import type { Opened } from '#practice/progress/index.ts';
import type { PreparedLabCluster } from '#practice/runner/prepare.ts';
import { chooseHints } from '#practice/session/hints/choose.ts';
import { describeFault } from '#practice/session/hints/sources/fault.ts';
import { formatHint } from '#practice/session/hints/text.ts';
import type { Hint } from '#practice/session/hints/types.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { ScriptedTask } from '../../diagnosis/scripts.ts';
import { initialClusterState } from '../../labs/learner.ts';

type Diagnoser = (results: readonly CheckResult[]) => DiagnosisResult;

/** Without `diagnoseOpenLab`, the user has not changed anything. `shown` is the diagnosis that a check has just shown. */
export function listHints(
  lab: Lab,
  { state, before }: Pick<PreparedLabCluster, 'state' | 'before'>,
  diagnoseOpenLab?: Diagnoser,
  shown?: Diagnosis,
  recorded?: RecordedWork,
): readonly Hint[] {
  const store = createMemorySessionStore([], initialClusterState, () => state.sim.now, { pages: readPages() });
  store.enter(copyClusterState(state));
  const reviews = {
    mayHaveStarted: () => diagnoseOpenLab !== undefined,
    load: () => recorded,
    isChecked: () => shown !== undefined,
    diagnose: diagnoseOpenLab ?? (() => expect.unreachable()),
  };

  const opened = { before, diagnosisShown: shown?.key } as Opened;
  return chooseHints(store, reviews, lab, opened, loadTranslations('en'))?.hints ?? [];
}

/** Returns each hint as Markdown, without what it names to read. */
const readHints = (lab: Lab, start: PreparedLabCluster, diagnoseOpenLab?: Diagnoser): string[] =>
  listHints(lab, start, diagnoseOpenLab).map(({ text, repair = [] }) =>
    formatHint({ text, repair }, loadTranslations('en')),
  );

const commandBlock = /^(`{3,})\w*\n([\s\S]*?)\n\1$/gm;

/** The sentences that only introduce a command, or ask for one. */
const filler =
  /^(Read the output of this command|This command (shows|prints)|Find what is wrong|Something still fails|Start with)\b/;

function parseHint(hint: string): { facts: string[]; commands: string[] } {
  const sentences = hint.replace(commandBlock, '').split(/(?<=[.:])\s+|\n+/);
  return {
    facts: sentences.filter((sentence) => sentence.trim() !== '' && !filler.test(sentence)),
    commands: [...hint.matchAll(commandBlock)].flatMap(([, , block = '']) => block.split('\n')),
  };
}

export function listHintProblems(hints: readonly string[]): string[] {
  const parsed = hints.map(parseHint);
  if (parsed.length === 0) return ['there is no hint'];

  return parsed.flatMap(({ facts, commands }, i) => {
    const earlier = parsed.slice(0, i).flatMap((hint) => [...hint.facts, ...hint.commands]);
    if (facts.length + commands.length === 0) return `hint ${i + 1} is empty`;
    if ([...facts, ...commands].every((part) => earlier.includes(part))) return `hint ${i + 1} adds nothing`;
    // The last hint can be a repair, which needs no words.
    const followsFinding = i < parsed.length - 1 && parsed[i - 1]?.commands.length === 0;
    return facts.length === 0 && followsFinding ? `hint ${i + 1} says less` : [];
  });
}

function expectGrowth(hints: readonly string[]): void {
  expect(listHintProblems(hints), hints.join('\n---\n')).toEqual([]);
}

export function expectIncidentHintsToGrow(lab: Lab, start: PreparedLabCluster): void {
  expectGrowth(readHints(lab, start));
  // These apply if the chain of `why` reaches no cause.
  for (const fault of lab.incident?.faults ?? []) {
    const { way, cause } = describeFault({ lab, words: loadTranslations('en') }, fault);
    expectGrowth([...way, cause].map((hint) => hint?.text ?? ''));
  }
}

/** Asks for hints at the start, after a change that gets no diagnosis, and whenever the solution has gained a check. */
export function expectLabHintsToGrow(lab: Lab, start: PreparedLabCluster): void {
  expectGrowth(readHints(lab, start));
  expectGrowth(readHints(lab, start, () => ({ diagnosis: undefined, hasStarted: true, isComplete: true })));

  const scripted = new ScriptedTask({ ...lab, wrong: {} }, start);
  const { task, solution } = scripted;
  const options = { maxWork: maxDiagnosisWork.patient, solution };
  const nameFailures = ({ state }: Pick<Work, 'state'>): string =>
    listFailures(task, forkCluster(state))
      .map(({ id }) => id)
      .join();
  const seen = new Set(['', nameFailures(start)]);
  for (const work of scripted.listPrefixes()) {
    const failures = nameFailures(work);
    if (seen.has(failures)) continue;
    seen.add(failures);
    expectGrowth(readHints(lab, { ...start, state: work.state }, (results) => diagnose(task, work, results, options)));
  }
}
