// A user who guesses in an incident, and then follows only the hints.

import { expect } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import { listOpenFaults } from '#practice/diagnosis/incident/evidence.ts';
import { findStandingChanges } from '#practice/diagnosis/incident/standingChanges.ts';
import { diagnose } from '#practice/diagnosis/index.ts';
import { formatPhrases } from '#practice/diagnosis/phrases.ts';
import { recordLines, scriptInterval, splitScript } from '#practice/diagnosis/scripts.ts';
import type { DiagnosedTask, Diagnosis, RepairStep, Work } from '#practice/diagnosis/types.ts';
import { RepairTerminal } from '#practice/diagnosis/typing.ts';
import type { CheckResult, PlaceholderValues } from '#practice/labs/index.ts';
import { formatHint } from '#practice/session/hints/text.ts';
import type { Hint } from '#practice/session/hints/types.ts';
import { maxHintWork } from '#practice/session/review/diagnosis.ts';
import { type Incident, prepareIncident } from '../../labs/incidents/proof.ts';
import { formatWholeHint } from './format.ts';
import { listHints } from './growth.ts';

/** Replaces each word such as `__NS__` with a value of the incident. */
export const fillValues = (script: string, values: PlaceholderValues): string =>
  script.replace(/__([A-Z]+(?:_[A-Z]+)?)__/g, (_, name: string) => String(values[name.toLowerCase()]));

/** The users of one incident share its start, and so the run of its solution. */
const tasks = new WeakMap<Incident, DiagnosedTask>();

const prepareTask = (lab: Incident): DiagnosedTask =>
  tasks.getOrInsertComputed(lab, () => {
    const { state, before } = prepareIncident(lab);
    return { lab, before, start: state };
  });

export class Guesser {
  /** Whether the state for which the hints were last read has full points. */
  isSolved = false;
  private diagnosis: Diagnosis | undefined;
  private readonly task: DiagnosedTask;
  private work: Work;
  private hints: readonly Hint[] = [];

  constructor(
    private readonly lab: Incident,
    script: string,
  ) {
    this.task = prepareTask(lab);
    this.work = recordLines(this.task, splitScript(`${script}\nsleep 40`));
  }

  /** Returns the whole series for the present state. */
  readHints(): string {
    const { task, work, lab } = this;
    const start = { state: work.state, before: task.before };
    const diagnoseWork = (results: readonly CheckResult[]) => {
      const found = diagnose(task, work, results, { maxWork: maxHintWork });
      this.isSolved = results.every(({ passed }) => passed);
      this.diagnosis = found.diagnosis;
      return found;
    };

    this.hints = listHints(lab, start, diagnoseWork, undefined, { task, work });
    return this.hints.map(formatWholeHint).join('\n---\n');
  }

  listOpenFaults(): string[] {
    return listOpenFaults(new Cluster(this.work.state, false), this.lab.incident, 'base').map(({ id }) => id);
  }

  /** Returns the last resort, without the searches that come before it. */
  listStandingChanges(): string {
    const words = loadTranslations('en');
    const { what = [], repair = [] } = findStandingChanges({ task: this.task, work: this.work }) ?? {};
    return formatHint({ text: formatPhrases(what, words), repair }, words);
  }

  listLines(): string[] {
    return this.work.steps.map(({ line }) => line);
  }

  /** Returns the command that the diagnosis calls a mistake. */
  findBlamedLine(): string | undefined {
    const { kind, command = 0 } = this.diagnosis ?? {};
    return kind === 'mistake' ? this.work.steps[command - 1]?.line : undefined;
  }

  /** Returns the repair of the last hint, or the commands of the solution that it offers. */
  findRepair(): readonly RepairStep[] | undefined {
    const { repair } = this.hints.at(-1) ?? {};
    const isNamed = (cause = ''): boolean => this.hints.some(({ text }) => text.includes(cause));
    const fault = this.lab.incident.faults.find(({ hints }) => isNamed(hints.at(-1)));
    return repair ?? (fault && splitScript(fault.repair).map((command) => ({ command })));
  }

  followHints(): void {
    this.type(this.findRepair() ?? expect.unreachable('the hints have no commands'));
  }

  private type(repair: readonly RepairStep[]): void {
    const terminal = new RepairTerminal(this.work.state, 5);
    for (const step of [...repair, { wait: 40 }]) {
      const { steps, state } = this.work;
      const { effects, outcome } = terminal.type(step);
      const at = (steps.at(-1)?.at ?? 0) + scriptInterval;
      const typed = {
        kind: 'command',
        at,
        effects,
        hasFailed: outcome !== 'succeeded',
        loadBefore: () => state,
      } as const;
      this.work = {
        steps: step.command ? [...steps, { ...typed, line: step.command }] : steps,
        state: copyClusterState(terminal.cluster.state),
      };
    }
  }
}
