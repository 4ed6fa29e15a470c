// The scenarios for the waits between tasks in the app, from the key to the frame. The app prepares the next item while
// the user reads, so each key follows a pause.
import { setTimeout as pause } from 'node:timers/promises';
import { Build, median } from './build.mjs';
import { solveOpenLab, startIncident } from './commands.mjs';
import { compareBuilds, compareInTurn, millisecondRow as row, withApp } from './terminal.mjs';

const aim = 150;
/** Much less than any task takes, in milliseconds. */
const readingTime = 5000;
const keys = { f2: '\x1bOQ', f4: '\x1bOS', f7: '\x1b[18~', down: '\x1b[B', menu: '\x07' };
const prompt = ':~$';
const solved = '✓ Solved in';

const startNotice = 'Enter  Start';

const headerOf = (screen) => screen.slice(0, 60);
const selectionOf = (screen) => /▌.{20}/.exec(screen)?.[0] ?? '';

const summarize = (label, times) => [
  row(`${label}, median of ${times.length}`, median(times), aim),
  row('the slowest of these', Math.max(...times), aim),
];

/** A test shows its solution only after it has been graded, which happens on a copy. */
function solveOpenTest(build) {
  const script = build.withCopyOfHome(() => {
    build.run('cka-lab submit', { status: 1 });
    return build.run('cka-lab solution --script').stdout;
  });
  build.run(['cka-lab', 'ssh', 'base', script]);
}

/** Finishes the open round of drills or lab, and returns the key that opens the next item. */
async function finishItem(build, terminal) {
  if (terminal.screen.startsWith(' DRILLS')) {
    if (terminal.screen.includes(startNotice)) await terminal.send('\r', prompt);
    await terminal.send(keys.f4, 'Skip');
    await terminal.send(`${keys.menu}x`, 'Next ─');
    return '\r';
  }
  if (terminal.screen.startsWith('  TEST')) {
    solveOpenTest(build);
    await terminal.send(keys.f2, 'Submit?');
    await terminal.send('\r', solved);
    return '\r';
  }
  solveOpenLab(build);
  await terminal.send(keys.f2, solved);
  return keys.f7;
}

export const nextItem = (build) => compareInTurn(build, measureItems);

function measureItems(build) {
  for (const command of ['plan --experience some --minutes 120', 'exam start placement', 'exam finish'])
    build.run(`cka-lab ${command}`);
  return withApp(build, 'cka-lab', async (terminal) => {
    await terminal.waitFor('Sandbox');
    const times = [];
    let key = '\r';
    while (times.length < 6) {
      await pause(readingTime);
      const header = headerOf(terminal.screen);
      const isPage = (screen) => screen.startsWith(' Documentation ');
      const isOpen = (screen) => headerOf(screen) !== header && (screen.includes('1 base') || isPage(screen));
      let time = await terminal.send(key, (screen) => isOpen(screen) || screen.includes('Your first test'));
      if (!isOpen(terminal.screen)) time = await terminal.send('\r', isOpen);
      if (isPage(terminal.screen)) {
        await terminal.send('\x1b', 'Sandbox');
        key = '\r';
        continue;
      }
      times.push(time);
      key = await finishItem(build, terminal);
    }
    const [first, ...next] = times;
    return [row("the first item of today's list", first, aim), ...summarize('the next item', next)];
  });
}

/** Answers the questions of the first start, and creates the sandbox. */
function skipFirstStart(build) {
  for (const command of ['cka-lab plan --experience some', 'kubectl get nodes']) build.run(command);
}

export const nextDrill = (build) => compareBuilds(build, measureDrills);

function measureDrills(build) {
  skipFirstStart(build);
  return withApp(build, 'cka-lab', async (terminal) => {
    await terminal.waitFor('Sandbox');
    await terminal.send('3', 'Mixed round');
    while (!selectionOf(terminal.screen).includes('Pods')) {
      const previous = selectionOf(terminal.screen);
      await terminal.send(keys.down, (screen) => ![previous, ''].includes(selectionOf(screen)));
    }
    await pause(readingTime);
    const first = await terminal.send('\r', (screen) => screen.startsWith(' DRILLS'));
    await terminal.send('\r', prompt);
    const times = [];
    for (let n = 2; n <= 8; n++) {
      await terminal.send(keys.f4, 'Skip');
      await pause(readingTime);
      times.push(await terminal.send('\x07k', (screen) => screen.split('\n')[0].includes(` ${n}/`)));
    }
    return [row('the first drill of a round', first, aim), ...summarize('the next drill', times)];
  });
}

/** Each drill lasts three seconds, as for a fast typist. */
export function nextSprintDrill(build) {
  skipFirstStart(build);
  return withApp(build, 'cka-lab', async (terminal) => {
    await terminal.waitFor('Sandbox');
    await terminal.send('3', 'Sprint');
    await pause(readingTime);
    await terminal.send('\r', (screen) => /^ (SPRINT|DRILLS)/.test(screen));
    await terminal.send('\r', prompt);
    const times = [];
    for (let n = 2; n <= 10; n++) {
      await pause(3000);
      // The header has a mark for each skipped drill. In 1.2.0, it has the position.
      const header = new RegExp(`^ SPRINT +([×x] ){${n - 1}}|^ DRILLS.* ${n}/`);
      times.push(await terminal.send(keys.f4, (screen) => header.test(screen)));
    }
    return summarize('the next drill of a sprint', times);
  });
}

export const nextExamTask = (build) => compareBuilds(build, measureExamTasks);

function measureExamTasks(build) {
  skipFirstStart(build);
  return withApp(build, 'cka-lab', async (terminal) => {
    await terminal.waitFor('Sandbox');
    await terminal.send('5', /Full exam|120-minute/);
    await terminal.send(keys.down.repeat(2), /▌ (Full exam|120-minute)/);
    await pause(readingTime);
    await terminal.send('\r', 'Esc Cancel');
    const first = await terminal.send('\r', prompt);
    const times = [];
    const cpuTimes = [];
    const keystrokes = [];
    for (let n = 2; n <= 8; n++) {
      // The preparation of a further task starts as soon as a task is open.
      keystrokes.push(...(await terminal.sampleKeystrokes(15)));
      await pause(readingTime);
      const cpuBefore = terminal.cpuTime;
      const display = await terminal.send(keys.f7, (screen) => headerOf(screen).includes(`Task ${n} of `));
      const host = /ssh (cka\d+)/.exec(terminal.screen)[1];
      await terminal.send(`ssh ${host}`, `$ ssh ${host}`);
      times.push(display + (await terminal.send('\r', `candidate@${host}:`)));
      if (cpuBefore !== undefined) cpuTimes.push(terminal.cpuTime - cpuBefore);
      await terminal.send('exit\r', `Connection to ${host} closed.`);
      await terminal.send('\x0c', (screen) => !screen.includes('Connection to'));
    }
    const [typical, slowest] = summarize('the next task and its login', times);
    return [
      row('start an exam and open its first task', first, aim),
      { ...typical, ...(cpuTimes.length > 0 && { cpu: median(cpuTimes) }) },
      slowest,
      row('a keystroke during a preparation', median(keystrokes), 10),
      row('the slowest of these keystrokes', Math.max(...keystrokes), 100),
    ];
  });
}

/** The user reads the task, opens the solution, repairs the incident, looks at the cluster, and checks. */
async function measureIncident(build, index) {
  startIncident(build, index);
  // After this, F4 asks no question.
  const script = build.run('cka-lab solution --script').stdout;
  return withApp(build, 'cka-lab open', async (terminal) => {
    await terminal.waitFor(prompt);
    await pause(2 * readingTime);
    const solution = await terminal.send(keys.f4, 'Solution ─');
    build.run(['cka-lab', 'ssh', 'base', script]);
    await terminal.runCommand('kubectl get nodes', 'VERSION');
    await pause(2 * readingTime);
    const start = performance.now();
    terminal.child.write(keys.f2);
    const verdict = await terminal.waitFor('Your commands', start);
    const complete = await terminal.waitFor((screen) => !screen.includes('Checking'), start);
    return { solution, verdict, result: complete - verdict };
  });
}

/** The builds take turns, each with a new lab home, because a command that blocks this process would delay the other. */
export async function review({ root, other }) {
  const roots = other ? [root, other.root] : [root];
  const samples = roots.map(() => []);
  for (let index = 0; index < 3; index++)
    for (const [i, checkout] of roots.entries()) {
      const build = new Build(checkout);
      const sample = await measureIncident(build, index).finally(() => build.remove());
      if (Array.isArray(sample)) return sample;
      samples[i].push(sample);
    }
  const labels = {
    solution: "an incident's solution",
    verdict: 'its verdict',
    result: 'from there to the whole result',
  };
  return Object.entries(labels).map(([name, label]) => {
    const [value, otherValue] = samples.map((own) => median(own.map((sample) => sample[name])));
    return { ...row(`${label}, median of 3`, value, name === 'verdict' ? undefined : aim), otherValue };
  });
}
