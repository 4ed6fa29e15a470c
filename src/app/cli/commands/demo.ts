// cka-lab demo: shows one lab being solved, from task to score, with animated typing. It does not touch the user's
// data.
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { createLabWorld } from '#practice/session/world.ts';
import { Session, splitCommandLine } from '#practice/session/index.ts';
import { createClusterState } from '../../cluster/index.ts';
import { readLabs } from '../../content/labs.ts';
import { sleep } from '../../system/sleep.ts';
import { brokenPipeExitStatus, writeOut } from '../../system/stdio.ts';
import { type OutputStyle, detectOutputStyle } from '../text/outputStyle.ts';
import { formatLabScore } from '../text/scoreText.ts';
import { formatLabTask } from '../text/taskText.ts';
import type { AddCommand } from './types.ts';

/** A lab whose solution consists only of plain kubectl commands. */
const lab = 'ca-rbac-sa-deployer';

/** An extra command that the demo runs between the solution and grading. */
const verifyCommand = 'kubectl auth can-i delete deployments -n shipyard --as=system:serviceaccount:shipyard:crane-bot';

const pace = { read: 1900, key: 11, answer: 300 };

/** Pauses only when the output goes to a terminal. */
function pause(milliseconds: number): void {
  if (process.stdout.isTTY && brokenPipeExitStatus() === undefined) sleep(milliseconds);
}

function typeLine(line: string, { theme }: OutputStyle): void {
  writeOut(theme.quiet('$ '));
  for (const char of line) {
    writeOut(char);
    pause(pace.key);
  }
  writeOut('\n');
  pause(pace.answer);
}

function runDemo(): void {
  const style = detectOutputStyle();
  const store = createMemorySessionStore(
    readLabs(),
    (profile, release) => createClusterState(profile, Date.now(), release),
    Date.now,
  );
  const session = new Session(store);
  typeLine(`cka-lab start ${lab}`, style);
  const open = session.start(lab);
  writeOut(`${formatLabTask(open, style)}\n`);
  session.taskShown();
  pause(pace.read);
  for (const line of [...open.lab.solution.split('\n').filter((text) => text.startsWith('kubectl ')), verifyCommand]) {
    typeLine(line, style);
    const { stdout, stderr } = store.withCluster((cluster) =>
      createLabWorld(cluster).kubectl(splitCommandLine(line).slice(1), store.files),
    );
    writeOut(stdout + stderr);
  }
  pause(pace.answer);
  typeLine('cka-lab check', style);
  const score = session.check();
  writeOut(formatLabScore(score, session.opened(), style));
  process.exitCode = score.passed ? 0 : 1;
}

export const demo: AddCommand = (program) => {
  program.command('demo').description('watch a 10-second demo of a lab being solved').action(runDemo);
};
