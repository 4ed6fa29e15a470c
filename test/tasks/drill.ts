// Proves a drill at the base host's terminal: incomplete at the start, complete after each solution, and never
// completed by a wrong answer.
import { expect } from 'vitest';
import { generatedProofs } from '#app/proofs/generated.ts';
import { type ProofStart, scriptsOf } from '#app/proofs/scriptProof.ts';
import { listNotices } from '#cluster/notices.ts';
import { conditionNotMet } from '#practice/labs/checks/condition.ts';
import { shortestSolution } from '#practice/labs/index.ts';
import { prepareDrill } from '#practice/session/starts/setup.ts';
import { createTerminal, runInSimulatedTime } from '#practice/terminal/scripts/userScript.ts';
import { createProofRuns } from '../practice/labs/learner.ts';
import type { Task } from './catalog.ts';
import { expectScriptsRan, listFailedProofs } from './lab.ts';

/** Types the script's lines, with each here-document as one input, and returns the terminal output. */
function typeScript({ cluster }: ProofStart, script: string): string {
  const terminal = createTerminal(cluster);
  let screen = '';
  const show = (text: string): void => {
    screen += text;
  };
  for (const line of script.match(/^.*<<'EOF'\n[\s\S]*?^EOF$|^.+$/gm) ?? []) {
    show(`${terminal.prompt}${line}\n`);
    runInSimulatedTime(terminal.run(line, show), cluster);
  }
  return screen;
}

export function proveDrill({ load }: Task, seed: number): void {
  const lab = load(seed);
  const runs = createProofRuns(lab, prepareDrill);
  for (const { kind, name, text } of scriptsOf({ ...lab, solution: shortestSolution(lab.solution).join('\n') })) {
    const run = runs.fork();
    const screen = `${name}\n${text === '' ? '' : typeScript(run, text)}`;
    runs.byName.set(name, run);
    const missing = run.listFindings().map(({ expected, found }) => `${expected} | ${found}`);
    if (kind === 'solution' || kind === 'also') expect(missing, screen).toEqual([]);
    else expect(missing, screen).not.toEqual([]);
    if (kind === 'wrong') expect(missing.join('\n'), screen).not.toContain(conditionNotMet);
    else expect(listNotices(run.cluster.state), screen).toEqual([]);
  }
  expectScriptsRan(runs);
  // The variants share their checks, which the generated proofs examine.
  if (seed === 0) expect(listFailedProofs(runs, generatedProofs, { run: typeScript })).toEqual([]);
}
