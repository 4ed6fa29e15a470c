// Diagnoses the work of a script, as if a user had typed its commands.
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';
import { loadTranslations } from '#app/content/translations.ts';
import type { Lab } from '#practice/labs/index.ts';
import { formatRepairMarkdown } from '#practice/diagnosis/hints.ts';
import { diagnose } from '#practice/diagnosis/index.ts';
import { formatPhrases } from '#practice/diagnosis/phrases.ts';
import {
  forkCluster,
  recordLines,
  recordReference,
  recordScript,
  type ScriptRun,
  splitScript,
} from '#practice/diagnosis/scripts.ts';
import { listFailures } from '#practice/diagnosis/trial.ts';
import type { DiagnosedTask, Diagnosis, Phrase, Work } from '#practice/diagnosis/types.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { prepareLabCached } from '../labs/learner.ts';

export interface ScriptDiagnosis {
  diagnosis: Diagnosis | undefined;
  /** The first lines that a user would read. */
  text: string;
}

const listKeys = ({ key, params }: Phrase): string[] => [
  key,
  ...Object.values(params).flatMap((value) => (typeof value === 'object' ? listKeys(value) : [])),
];

/** The kind, the sentences, the repair, and the keys of their messages. */
export function formatDiagnosis(diagnosis: Diagnosis | undefined): string {
  if (!diagnosis) return 'none';
  const { isHidden, kind, command = '-', what, repair } = diagnosis;
  const words = loadTranslations('en');
  const steps = formatRepairMarkdown(repair, words)
    .replace(/^```\w*$/gm, '')
    .split('\n')
    .filter(Boolean);
  const keys = new Set([diagnosis.where, ...what, ...repair.flatMap(({ text }) => text ?? [])].flatMap(listKeys));
  steps.push(`Keys: ${[...keys].join(' ')}`);
  return [`${isHidden ? 'hidden ' : ''}${kind} ${command}: ${formatPhrases(what, words)}`, ...steps].join('\n  ');
}

export class ScriptedTask {
  readonly task: DiagnosedTask;
  readonly solution: ScriptRun;

  constructor(lab: Lab, { state, before } = prepareLabCached(lab)) {
    this.task = { lab, before, start: state };
    this.solution = recordReference(this.task, lab.incident ? '' : lab.solution);
  }

  diagnoseScript(script: string): ScriptDiagnosis {
    return this.diagnoseWork(recordLines(this.task, splitScript(script)));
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

  diagnoseWork(work: Work, hasRepair = true): ScriptDiagnosis {
    const { task, solution } = this;
    const results = listFailures(task, forkCluster(work.state));
    const { diagnosis } = diagnose(task, work, results, {
      maxWork: maxDiagnosisWork.patient,
      solution,
      isQuick: !hasRepair,
    });
    return { diagnosis, text: formatPhrases(diagnosis?.what ?? [], loadTranslations('en')) };
  }
}

/** Returns a line for each script: the kind of its diagnosis, the command that is named, and the keys of the sentences. */
export function summarizeWrongScripts(lab: Lab): string {
  // The search for the author's sentence would only run each script a second time.
  const scripted = new ScriptedTask({ ...lab, wrong: {} });
  const lines = Object.entries(lab.wrong).map(([name, script]) => {
    const work = recordScript(scripted.task, script);
    const { kind = 'none', command = 0, what = [] } = scripted.diagnoseWork(work, false).diagnosis ?? {};
    // Only changes are counted, so that the number does not depend on how a solution investigates.
    const number = work.steps.slice(0, command).filter(({ line }) => !isReadOnly(line)).length;
    const keys = what.flatMap(listKeys).filter((key) => !/^(subject|step)\./.test(key));
    return [`${name}:`, kind, number || '-', ...keys].join(' ');
  });
  return lines.join('\n');
}
