// The scenarios for several labs in one `cka-lab shell`, from Enter to the next prompt.
import { execFileSync } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import { median } from './build.mjs';
import { solveOpenLab } from './commands.mjs';
import { withApp } from './terminal.mjs';

const labCount = 5;
const memoryLabCount = 50;
/** Much less than any task takes, in milliseconds. The shell prepares the next lab meanwhile. */
const readingTime = 5000;
const prompt = 'candidate@base:~$';

const lastLineOf = (screen) => screen.trimEnd().split('\n').at(-1);

/** Returns the wall-clock and CPU time of a line, which must not ask a question. */
async function runLine(terminal, line) {
  await terminal.send('\x0c', (screen) => screen.trim() === prompt);
  await terminal.send(line, line);
  const before = terminal.cpuTime;
  const wall = await terminal.send('\r', (screen) => lastLineOf(screen) === prompt);
  return { wall, cpu: before === undefined ? undefined : terminal.cpuTime - before };
}

function summarize(label, samples, baseline, aim) {
  const wall = median(samples.map((sample) => sample.wall));
  const cpu = samples[0].cpu === undefined ? undefined : median(samples.map((sample) => sample.cpu));
  return { label: `${label}, median of ${samples.length}`, value: wall / baseline, unit: 'x node', wall, cpu, aim };
}

export function shell(build) {
  build.run('cka-lab start');
  return withApp(build, 'cka-lab shell', async (terminal) => {
    await terminal.waitFor(prompt);
    const samples = { node: [], get: [], create: [], untouched: [], solved: [], start: [] };
    for (let lab = 0; lab < labCount; lab++) {
      await pause(readingTime);
      samples.untouched.push(await runLine(terminal, 'cka-lab check'));
      solveOpenLab(build);
      await pause(readingTime);
      for (let i = 0; i < 3; i++) samples.get.push(await runLine(terminal, 'kubectl get pods'));
      samples.solved.push(await runLine(terminal, 'cka-lab check'));
      samples.create.push(await runLine(terminal, 'kubectl create deployment bench --image=nginx'));
      await pause(readingTime);
      for (let i = 0; i < 3; i++) samples.node.push(build.spawn(process.execPath, ['-e', '0']).wall);
      samples.start.push(await runLine(terminal, 'cka-lab start next < /dev/null'));
    }
    const baseline = median(samples.node);
    return [
      summarize('get pods', samples.get, baseline, 0.7),
      summarize('create deployment', samples.create, baseline, 2.5),
      summarize('check, untouched', samples.untouched, baseline, 5),
      summarize('check, solved', samples.solved, baseline, 5),
      summarize('start the recommended lab', samples.start, baseline, 4),
    ];
  });
}

/** The garbage collector makes single readings noisy, so this compares the medians of ten labs. */
export function shellMemory(build) {
  const ids = JSON.parse(build.run('cka-lab labs --json').stdout).map(({ id }) => id);
  return withApp(build, 'cka-lab shell', async (terminal) => {
    await terminal.waitFor(prompt);
    const sizes = [];
    for (let lab = 0; lab < memoryLabCount; lab++) {
      const id = ids[Math.floor((lab * ids.length) / memoryLabCount)];
      await runLine(terminal, `cka-lab start ${id} < /dev/null; kubectl get pods -A; cka-lab check`);
      sizes.push(Number(execFileSync('ps', ['-o', 'rss=', '-p', String(terminal.child.pid)])) / 1024);
    }
    const early = median(sizes.slice(10, 20));
    const late = median(sizes.slice(-10));
    return [
      { label: 'memory during labs 11 to 20', value: early, unit: 'MB' },
      {
        label: `memory during the last 10 of ${memoryLabCount} labs`,
        value: late,
        unit: 'MB',
        aim: Math.round(early * 1.2),
      },
    ];
  });
}
