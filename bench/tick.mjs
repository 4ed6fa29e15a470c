// The scenario for the ticks of a lab: the time from a command's end to its tick, and typing while a job runs.
import { setTimeout as pause } from 'node:timers/promises';
import { median } from './build.mjs';
import { startIncident } from './commands.mjs';
import { compareInTurn, millisecondRow as row, withApp } from './terminal.mjs';

const labCount = 20;
/** Much less than any task takes, in milliseconds. */
const readingTime = 5000;
const solved = '✓ Solved';

/** The same labs in every run, drawn with a Lehmer generator. */
function drawLabs(build) {
  const ids = JSON.parse(build.run('cka-lab labs --json').stdout).map(({ id }) => id);
  let state = 1;
  return Array.from({ length: labCount }, () => {
    state = (state * 48271) % 2147483647;
    return ids.splice(state % ids.length, 1)[0];
  });
}

/** Runs the open lab's solution as one command, and calls `measure` with the time of its end. */
function withSolution(build, measure) {
  build.run(['cka-lab', 'ssh', 'base', 'cat > /tmp/solve.sh'], {
    input: build.run('cka-lab solution --script').stdout,
  });

  return withApp(build, 'cka-lab open', async (terminal) => {
    await terminal.waitFor(':~$');
    await pause(readingTime);
    const idleKeys = await terminal.sampleKeystrokes(10);

    terminal.child.write('bash /tmp/solve.sh < /dev/null &> /dev/null; echo status=$?\r');
    return { idleKeys, ...(await measure(terminal, await terminal.waitFor(/status=\d/, 0))) };
  });
}

async function typeUntilSolved(terminal) {
  const keys = [];
  do keys.push(...(await terminal.sampleKeystrokes(5)));
  while (!terminal.screen.includes(solved) && keys.length < 1000);
  return { keys };
}

export const tick = (build) => compareInTurn(build, measureTicks);

async function measureTicks(build) {
  const labs = [];
  for (const id of drawLabs(build)) {
    build.run(`cka-lab start ${id}`);
    const sample = await withSolution(build, async (terminal, end) => ({ wall: await terminal.waitFor(solved, end) }));
    if (Array.isArray(sample)) return sample;
    labs.push(build.compareWithNode(() => sample));
  }

  const incidents = [];
  for (let index = 0; index < 3; index++) {
    startIncident(build, index);
    incidents.push(await withSolution(build, typeUntilSolved));
  }

  const keys = incidents.flatMap((sample) => sample.keys);
  const summarize = (label, pick, aim) => {
    const [value, wall] = ['ratio', 'wall'].map((key) => pick(labs.map((sample) => sample[key])));
    return { label, value, wall, unit: 'x node', aim };
  };
  return [
    summarize(`a command's end to its tick, median of ${labCount}`, median, 5),
    summarize('the slowest of these', (values) => Math.max(...values)),
    row('a keystroke in an idle incident', median(incidents.flatMap(({ idleKeys }) => idleKeys)), 10),
    row('a keystroke while an incident is graded', median(keys), 10),
    row('the slowest of these keystrokes', Math.max(...keys), 100),
  ];
}
