// Tests when a command asks before it stops or replaces the user's work.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { withLease } from '#app/cluster/lease.ts';
import { createCommandPublisher } from '#app/cluster/runningCommands.ts';
import { registerServer } from '#app/cluster/runningServers.ts';
import { connectSelectedTask } from '#app/run/selectedTask.ts';
import { quoteShellArgument } from '#app/system/invocation.ts';
import { redirectStreams } from '#app/system/stdio.ts';
import { Computer } from '../ui/simulatedUser/computer.ts';

const stopsEditor = 'This stops "vim pod.yaml". Unsaved edits are lost. [y/N]';
const connectQuestion = `Only one task's cluster can run at a time. Connect to the cluster of task 2? ${stopsEditor}`;

/** Starts a practice exam, with an editor open in its first task. */
function editInExam() {
  const computer = new Computer();
  computer.session.exam.start('placement', { seed: 1, practice: true });
  computer.session.exam.open(1);

  const lease = openLab(process.env.CKA_LAB_HOME!);
  withLease(lease, () => createCommandPublisher(lease)(['vim pod.yaml']));
  return { computer, lease };
}

it('asks before exam pause stops an editor', async () => {
  const { computer } = editInExam();
  const question = `Pause the exam? ${stopsEditor}`;

  expect(await computer.runAndAnswer('n', 'exam', 'pause')).toEqual({ status: 1, output: `${question} n\n` });
  expect(computer.session.exam.running().state).toBe('running');

  expect(await computer.runAndAnswer('y', 'exam', 'pause')).toMatchInlineSnapshot(`
    {
      "output": "Pause the exam? This stops "vim pod.yaml". Unsaved edits are lost. [y/N] y
    25:00 left (practice), paused
    ",
      "status": 0,
    }
  `);
  expect(computer.session.exam.running().state).toBe('paused');
});

it('asks before exam task stops an editor to connect a running server', { tags: ['nightly'] }, async () => {
  const { computer, lease } = editInExam();
  onTestFinished(registerServer(lease.directory));

  expect(await computer.runAndAnswer('n', 'exam', 'task', '2')).toEqual({
    status: 1,
    output: `${connectQuestion} n\n`,
  });
  expect(computer.session.exam.running().connected).toBe(1);

  const { status, output } = await computer.runAndAnswer('y', 'exam', 'task', '2');
  expect([status, output]).toEqual([0, `${connectQuestion} y\n${(await computer.run('exam', 'task', '2')).output}`]);
  expect(computer.session.exam.running().connected).toBe(2);
});

it('does not run kubectl for another task if the user keeps the editor', async () => {
  const { computer, lease } = editInExam();
  await computer.run('exam', 'task', '2');

  const prompts: string[] = [];
  const ask = (prompt: string): string => {
    prompts.push(prompt);
    return 'n';
  };
  onTestFinished(
    redirectStreams({ out() {}, err() {}, isOutTerminal: false, isErrorTerminal: false, columns: 80, ask }),
  );
  onTestFinished(() => {
    process.exitCode = undefined;
  });

  expect(connectSelectedTask(lease, ['get', 'pods'])).toBe(false);
  expect([prompts, process.exitCode]).toEqual([[`${connectQuestion} `], 1]);
  expect(computer.session.exam.running().connected).toBe(1);
});

it('replaces a lab with the recommended one only if the user agrees', async () => {
  const computer = new Computer();
  computer.session.start('gen-rbac-1-1');
  computer.type('kubectl create namespace work');

  expect(await computer.runAndAnswer('n', 'start')).toMatchInlineSnapshot(`
    {
      "output": "Your work in the current lab, "Reduce excessive permissions", will be lost. Continue? [y/N] n
    ",
      "status": 1,
    }
  `);
  expect(await computer.runAndAnswer('n', 'submit')).toMatchInlineSnapshot(`
    {
      "output": "SessionError: No test is in progress. Run \`cka-lab test\` to start one. In practice, run \`cka-lab check\` to check your work.",
      "status": 1,
    }
  `);
  expect(computer.session.opened().lab.id).toBe('gen-rbac-1-1');

  expect((await computer.run('start', '--yes')).status).toBe(0);
  expect(computer.session.opened().lab.id).not.toBe('gen-rbac-1-1');
});

it('keeps a file of the user that took the name of a directory when a lab is reset', {
  tags: ['nightly'],
}, async () => {
  const computer = new Computer();
  vi.stubEnv('CKA_LAB_SHELL', '');
  computer.session.start('gen-packaging-1-642');
  const { directory } = computer.session.opened();
  const base = join(directory, 'base');
  const given = readdirSync(base);
  rmSync(base, { recursive: true });
  writeFileSync(base, 'mine');

  expect((await computer.run('reset')).output).toBe(
    `Restarted gen-packaging-1-642. The cluster and files are back in their starting state.
Your earlier files: ${quoteShellArgument(`${directory}.previous`)}
`,
  );
  expect([readdirSync(base), readFileSync(join(`${directory}.previous`, 'base'), 'utf8')]).toEqual([given, 'mine']);
});

/** Starts a lab and changes something in it. */
async function workInLab(): Promise<Computer> {
  const computer = new Computer();
  await computer.run('start', 'st-default-class');
  await computer.run('kubectl', 'create', 'namespace', 'plover');
  return computer;
}

it.each([['stop'], ['reset'], ['start', 'gen-rbac-1-2'], ['exam', 'start', 'a']])(
  '%s does not discard a lab that another window opened during its question',
  async (...args) => {
    const computer = await workInLab();
    const answerLate = (): string => {
      computer.session.start('gen-rbac-1-1');
      return 'y';
    };
    const { status, output } = await computer.runAndAnswer(answerLate, ...args);

    expect([status, output.split('\n').at(-1), computer.session.current()?.lab.id]).toEqual([
      1,
      'Error: another window has opened or closed work since this question, so nothing was changed',
      'gen-rbac-1-1',
    ]);
  },
);

it.each([
  ['start', 'typo'],
  ['exam', 'start', 'typo'],
  ['exam', 'start', 'random', '--domain', 'typo'],
  ['review', '--retry', '99'],
])('%s rejects its arguments without a question', async (...args) => {
  const computer = await workInLab();
  expect(await computer.runAndAnswer('y', ...args)).toEqual({ ...(await computer.run(...args)), status: 1 });
});
