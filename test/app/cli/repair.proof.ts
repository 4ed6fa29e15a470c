// Tests the way through an exam's lost tasks on the command line.
import { expect, it, onTestFinished } from 'vitest';
import { node, programs } from '../../shipped/package.ts';
import { ShellUser } from '../../shipped/shellUser.ts';
import { Computer } from '../ui/simulatedUser/computer.ts';

it('names one command that leads through the lost tasks, and reports them as repaired', {
  tags: ['nightly'],
}, async () => {
  const computer = new Computer();
  const { exam } = computer.session;
  const run = async (line: string): Promise<string> => {
    computer.wait(5);
    const { output } = await computer.run(...line.split(' '));
    return output
      .replace(/`[^`]*? (exam|plan)\b/g, '`cka-lab $1')
      .replace(/\s+/g, ' ')
      .trim();
  };
  expect(await run('exam repair')).toContain('You have not finished an exam yet.');

  const weights = exam.start('placement', { seed: 1 }).tasks.map(({ n, weight }) => {
    exam.open(n);
    if (n > 3) computer.type('touch notes.txt');
    else computer.work('all');
    return weight;
  });
  expect(await run('exam finish --yes')).toContain(
    'Run `cka-lab exam repair 1` to open the next task that lost points.',
  );
  expect(await run('exam repair --task 1')).toContain('Task 1 has not lost points.');
  expect(await run('exam repair --skip')).toContain('No repair is in progress.');

  const opening = (n: number): string => `Task ${n} lost ${weights[n - 1]} of ${weights[n - 1]} points.`;
  expect(await run('exam repair 1')).toContain(`${opening(4)} It continues from where you stopped.`);
  expect(await run('exam repair')).toContain(`${opening(4)} Its repair is already in progress.`);
  expect(await run('exam repair --skip')).toContain(opening(5));

  computer.work('all');
  expect(await run('check')).toContain(
    '1 of 2 lost tasks are repaired. Run `cka-lab exam repair 1` to return to those that you skipped.',
  );
  expect(await run('exam repair 1')).toContain(opening(4));
  computer.work('all');
  expect(await run('check')).toContain("Every lost task is repaired. Run `cka-lab plan` to see today's list.");

  const { tasks } = JSON.parse((await computer.run('exam', 'report', '--json')).output);
  expect(tasks.map(({ repaired }: { repaired: boolean }) => repaired)).toEqual([false, false, false, true, true]);
});

it('still opens the work of a task that another one on its subject has repaired', { tags: ['nightly'] }, async () => {
  const computer = new Computer();
  const { session } = computer;
  session.exam.start('placement', { seed: 3 });
  session.exam.open(5);
  computer.type('touch notes.txt');
  await computer.run('exam', 'finish', '--yes');

  computer.wait(5);
  session.start('gen-storage-2-2');
  computer.work('all');
  await computer.run('check');
  expect(session.exam.report().tasks[4]?.repaired).toBe(true);

  const { output } = await computer.run('exam', 'repair', '--task', '5');
  expect(output.split('\n')[0]).toMatch(/^Task 5 lost (\d+) of \1 points\. It continues from where you stopped\.$/);
});

it('retries an exam task on its host if no command was typed in a simulated shell', async () => {
  const computer = new Computer();
  const { session } = computer;
  session.exam.start('placement', { seed: 3 });
  const [host] = session.exam.open(5).hosts;
  computer.type('touch notes.txt');
  await computer.run('exam', 'finish', '--yes');

  expect((await computer.run('review', '--retry', '1')).status).toBe(0);
  expect(session.terminal()?.shells.map((shell) => shell.host)).toEqual(['base', host]);
});

it('shows the solutions of unopened tasks, whose setup can use ssh, and names the first exam in the list of reviews', {
  tags: ['nightly'],
}, async () => {
  const computer = new Computer();
  const { exam, solutions } = computer.session;
  exam.start('placement', { seed: 1 });
  exam.open(5);
  const unopened = exam.finish().tasks.filter(({ opened }) => !opened);

  const hasSteps = unopened.map((task) => solutions.ofExamTask(task, undefined)!.steps.length > 0);
  expect(hasSteps).toEqual([true, true, true, true]);
  expect((await computer.run('review', 'list')).output).toContain('First exam, task');
});

it('offers neither repairs nor solutions after an exam without a loss', { tags: ['nightly'] }, async () => {
  const computer = new Computer();
  const { exam } = computer.session;
  for (const { n } of exam.start('placement', { seed: 1 }).tasks) {
    exam.open(n);
    computer.work('all');
  }

  const { output } = await computer.run('exam', 'finish', '--yes');
  expect(output.slice(output.indexOf('Analysis')).replace(/(?<=cka-lab start ).*/, 'LAB')).toMatchInlineSnapshot(`
    "Analysis
    • You earned full points on every task, with 20 minutes remaining.
    • You averaged 0:03 per point. To earn 66 points in 25 minutes, you need to average 0:23 or less.

    Practice next
      cka-lab start LAB

    100 of 100 points: passed (66 to pass)
    "
  `);
});

it.runIf(process.platform !== 'win32')(
  "moves the simulated shell in which it is typed to the task's host",
  { tags: ['nightly'] },
  async () => {
    const user = new ShellUser([node, programs['cka-lab']]);
    onTestFinished(() => user.close());
    const [first, second] =
      user.run(['exam', 'start', 'placement', '--seed', '1']).stdout.match(/cka\d{4}(?= {2})/g) ?? [];
    user.run(['shell'], { input: `ssh ${first} touch first.txt\nssh ${second} touch second.txt\n` });
    user.run(['exam', 'finish', '--yes']);
    await user.open(['shell']);

    expect(await user.type('cka-lab exam repair > /dev/null')).toBe('');
    expect([user.prompt, await user.type('ls first.txt')]).toEqual([`candidate@${first}:~$`, 'first.txt\n']);

    expect(await user.type('cka-lab exam repair --skip > /dev/null')).toBe(`Connection to ${first} closed.\n`);
    expect([user.prompt, await user.type('ls second.txt')]).toEqual([`candidate@${second}:~$`, 'second.txt\n']);
  },
);
