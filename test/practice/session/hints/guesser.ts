// A user who guesses in an incident, and then follows only the hints.

import { expect } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import { findStandingChanges } from '#practice/diagnosis/explain/standingChanges.ts';
import { listOpenFaults } from '#practice/diagnosis/incidentHints.ts';
import { diagnose } from '#practice/diagnosis/index.ts';
import { formatPhrases } from '#practice/diagnosis/phrases.ts';
import { recordLines, scriptInterval, splitScript } from '#practice/diagnosis/scripts.ts';
import type { DiagnosedTask, RepairStep, Work } from '#practice/diagnosis/types.ts';
import { RepairTerminal } from '#practice/diagnosis/typing.ts';
import type { CheckResult } from '#practice/labs/index.ts';
import { formatHint } from '#practice/session/hints/text.ts';
import type { Hint } from '#practice/session/hints/types.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { type Incident, prepareIncident } from '../../labs/incidents/proof.ts';
import { formatWholeHint } from './format.ts';
import { listHints } from './growth.ts';

export class Guesser {
  private readonly task: DiagnosedTask;
  private work: Work;
  private hints: readonly Hint[] = [];

  constructor(
    private readonly lab: Incident,
    script: string,
  ) {
    const { state, before } = prepareIncident(lab);
    this.task = { lab, before, start: state };
    this.work = recordLines(this.task, splitScript(`${script}\nsleep 40`));
  }

  /** Returns the whole series for the present state. */
  readHints(): string {
    const { task, work, lab } = this;
    const start = { state: work.state, before: task.before };
    const diagnoseWork = (results: readonly CheckResult[]) =>
      diagnose(task, work, results, { maxWork: maxDiagnosisWork.patient });

    this.hints = listHints(lab, start, diagnoseWork, undefined, () => findStandingChanges(task, work));
    return this.hints.map(formatWholeHint).join('\n---\n');
  }

  listOpenFaults(): string[] {
    return listOpenFaults(new Cluster(this.work.state, false), this.lab.incident, 'base').map(({ id }) => id);
  }

  /** Returns the last resort, without the searches that come before it. */
  listStandingChanges(): string {
    const words = loadTranslations('en');
    const { what = [], repair = [] } = findStandingChanges(this.task, this.work) ?? {};
    return formatHint({ text: formatPhrases(what, words), repair }, words);
  }

  /** Types the repair of the last hint, or the commands of the solution that it offers. */
  followHints(): void {
    const { repair } = this.hints.at(-1) ?? {};
    const isNamed = (cause = ''): boolean => this.hints.some(({ text }) => text.includes(cause));
    const fault = this.lab.incident.faults.find(({ hints }) => isNamed(hints.at(-1)));
    const script = fault && splitScript(fault.repair).map((command) => ({ command }));
    this.type(repair ?? script ?? expect.unreachable('the hints have no commands'));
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
