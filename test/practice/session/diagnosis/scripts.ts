// Diagnoses the work of a script, as if a user had typed its commands.
import { loadTranslations } from '#app/content/translations.ts';
import type { Lab } from '#practice/labs/index.ts';
import { diagnose } from '#practice/session/diagnosis/index.ts';
import { formatPhrases } from '#practice/session/diagnosis/phrases.ts';
import type { Repair } from '#practice/session/diagnosis/repair.ts';
import { forkCluster, recordReference, recordScript, type ScriptRun } from '#practice/session/diagnosis/scripts.ts';
import { isAction } from '#practice/session/diagnosis/steps.ts';
import { applyDifferences, listFailures } from '#practice/session/diagnosis/trial.ts';
import type { DiagnosedTask, Diagnosis, Work } from '#practice/session/diagnosis/types.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { prepareLabCached } from '../../labs/learner.ts';

export interface ScriptDiagnosis {
  diagnosis: Diagnosis | undefined;
  /** The first lines that a user would read. */
  text: string;
  /** A repair passes all checks and is not the whole solution, or the irreversible command was found. */
  isProven(): boolean;
  proof: Repair['proof'] | undefined;
}

export class ScriptedTask {
  readonly task: DiagnosedTask;
  readonly solution: ScriptRun;

  constructor(lab: Lab, { state, before } = prepareLabCached(lab)) {
    this.task = { lab, before, start: state };
    this.solution = recordReference(this.task, lab.solution);
  }

  diagnoseScript(script: string): ScriptDiagnosis {
    return this.diagnoseWork(recordScript(this.task, script));
  }

  /** Returns the work after each command of the solution that changes something, except the last. */
  listPrefixes(): Work[] {
    const { steps } = this.solution;
    return steps.flatMap((step, i) =>
      step.loadBefore() && step.after !== this.solution.state
        ? [{ steps: steps.slice(0, i + 1), state: step.after }]
        : [],
    );
  }

  /** The search may skip checks that a repair cannot break, so the proof grades all of them. */
  private passesWith({ state }: Work, { comparison, differences }: Repair): boolean {
    const { cluster } = applyDifferences(state, comparison.reference.state, differences);
    return listFailures(this.task, cluster).length === 0;
  }

  diagnoseWork(work: Work): ScriptDiagnosis {
    const { task, solution } = this;
    let repair: Repair | undefined;
    const results = listFailures(task, forkCluster(work.state));
    const onRepair = (found: Repair): void => {
      repair = found;
    };
    const { diagnosis } = diagnose(task, work, results, { maxWork: maxDiagnosisWork.patient, solution, onRepair });
    const isProven = (): boolean => {
      if (diagnosis?.kind === 'irreversible') return diagnosis.command !== undefined;
      if (repair?.proof === 'edit') return diagnosis !== undefined && this.passesWith(work, repair);
      const actions = solution.steps.filter((step) => isAction(task, step)).length;
      return repair?.proof === 'steps' && (actions === 1 || repair.steps.length < actions);
    };
    return {
      diagnosis,
      text: formatPhrases(diagnosis?.what ?? [], loadTranslations('en')),
      isProven,
      proof: repair?.proof,
    };
  }
}
