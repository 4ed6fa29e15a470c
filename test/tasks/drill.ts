// Proves a drill at the base host's terminal: incomplete at the start, complete after each solution, and never
// completed by a wrong answer.
import { expect } from 'vitest';
import { type GeneratedProof, generatedProofs } from '#app/proofs/generated.ts';
import { listImageProblems } from '#app/proofs/imageProof.ts';
import { type ProofScript, type ProofStart, scriptsOf } from '#app/proofs/scriptProof.ts';
import { listNotices } from '#cluster/notices.ts';
import { conditionNotMet } from '#practice/labs/checks/condition.ts';
import { shortestSolution } from '#practice/labs/index.ts';
import { prepareDrill } from '#practice/session/starts/setup.ts';
import { generousLimits } from '#practice/terminal/scripts/driver.ts';
import { createTerminal, runInSimulatedTime } from '#practice/terminal/scripts/userScript.ts';
import { createProofRuns } from '../practice/labs/learner.ts';
import type { Task } from './catalog.ts';
import { expectScriptsRan, listFailedProofs } from './lab.ts';
import type { TaskProver } from './prover.ts';

/** Types the script's lines, with each here-document as one input, and returns the terminal output. */
function typeScript({ cluster }: ProofStart, script: string): string {
  const terminal = createTerminal(cluster);
  let screen = '';
  const show = (text: string): void => {
    screen += text;
  };
  for (const line of script.match(/^.*<<'EOF'\n[\s\S]*?^EOF$|^.+$/gm) ?? []) {
    show(`${terminal.prompt}${line}\n`);
    runInSimulatedTime(terminal.run(line, show), cluster, {}, generousLimits);
  }
  return screen;
}

export function createDrillProver({ load }: Task, seed: number): TaskProver {
  const lab = load(seed);
  const runs = createProofRuns(lab, prepareDrill);
  const scripts = scriptsOf({ ...lab, solution: shortestSolution(lab.solution).join('\n') });
  // The variants share their checks, which the generated proofs examine.
  const generated = seed === 0 ? generatedProofs : [];
  const expectProofsToPass = (proofs: readonly GeneratedProof[]): void =>
    expect(listFailedProofs(runs, proofs, { run: typeScript })).toEqual([]);

  function proveScript({ kind, name, text }: ProofScript): void {
    const run = runs.fork();
    const screen = `${name}\n${text === '' ? '' : typeScript(run, text)}`;
    runs.byName.set(name, run);
    const missing = run.listFindings().map(({ expected, found }) => `${expected} | ${found}`);
    if (kind === 'solution' || kind === 'also')
      expect([...missing, ...listImageProblems(runs, run)], screen).toEqual([]);
    else expect(missing, screen).not.toEqual([]);
    if (kind === 'wrong') expect(missing.join('\n'), screen).not.toContain(conditionNotMet);
    else expect(listNotices(run.cluster.state), screen).toEqual([]);
  }

  function prove(): void {
    for (const script of scripts) proveScript(script);
    expectScriptsRan(runs);
    expectProofsToPass(generated.filter(({ kind }) => kind !== 'stability'));
  }

  function proveInDepth(): undefined {
    const solution = scripts.find(({ kind }) => kind === 'solution')!;
    if (!runs.byName.has(solution.name)) proveScript(solution);
    expectProofsToPass(generated.filter(({ kind }) => kind === 'stability'));
  }

  return { prove, proveInDepth };
}
