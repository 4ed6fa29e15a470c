// The scenarios for long runs of the app: the memory of its processes, and the code cache that it leaves.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { median } from './build.mjs';
import { compareBuilds, withApp } from './terminal.mjs';

const labs = ['wl-rollout-undo-revision', 'st-static-pv-pod', 'ts-coredns-corefile'];
const readingTime = 3000;
const sampleInterval = 200;
/** Shorter than the time after which the app ends its idle child processes. */
const pauseTime = 90_000;
const idleTime = 300_000;
const f6 = '\x1b[17~';

/** The proportional set size of a process and its children in MB, which counts shared pages once. */
function measureMemory(pid) {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
  const readPss = (each) => Number(/^Pss: +(\d+)/m.exec(readFileSync(`/proc/${each}/smaps_rollup`, 'utf8'))?.[1] ?? 0);
  return [pid, ...children].reduce((sum, each) => sum + readPss(each) / 1024, 0);
}

async function openLab(terminal, id) {
  await terminal.send('2', 'Search');
  await terminal.send(`/${id}\r`, /Enter +Open/);
  await terminal.send('\r', ':~$');
}

async function inspectLab(terminal, id) {
  await openLab(terminal, id);
  await terminal.runCommand('kubectl describe pods -A | tail -1; echo "$((6 * 7)) done"', '42 done');
  await terminal.send(f6, /Enter +Open/);
  await terminal.send(f6, /Today|Tomorrow/);
}

async function solveLab(build, terminal, id) {
  await openLab(terminal, id);

  const input = build.run('cka-lab solution --script').stdout;
  build.run(['cka-lab', 'ssh', 'base', 'cat > /tmp/solve.sh'], { input });
  await terminal.send('bash /tmp/solve.sh < /dev/null &> /dev/null\r', /Enter +Result/);
  await pause(readingTime);
  await terminal.send('\r', 'F6 Home');
  await pause(readingTime);
  await terminal.send(f6, /Today|Tomorrow/);
}

async function measureBuild(build) {
  build.run('cka-lab plan --experience some');
  return withApp(build, 'cka-lab', async (terminal) => {
    const { pid } = terminal.child;
    await terminal.waitFor('Today');

    let peak = 0;
    const sampler = setInterval(() => {
      peak = Math.max(peak, measureMemory(pid));
    }, sampleInterval);
    try {
      for (const id of labs) await solveLab(build, terminal, id);
    } finally {
      clearInterval(sampler);
    }

    await pause(pauseTime);
    const paused = measureMemory(pid);
    await pause(idleTime - pauseTime);
    return [
      { label: 'peak memory in three labs', value: peak, unit: 'MB', aim: 400 },
      { label: 'after a pause of 90 seconds', value: paused, unit: 'MB', aim: 320 },
      { label: 'after five idle minutes', value: measureMemory(pid), unit: 'MB', aim: 130 },
    ];
  });
}

/** The first three runs write the code cache. `ids` are the labs that each of them opens. */
async function measureStartAfter(build, ids) {
  rmSync(join(build.root, 'dist', 'compiled'), { recursive: true, force: true });
  for (let run = 0; run < 3; run++)
    await withApp(build, 'cka-lab', async (terminal) => {
      await terminal.waitFor(/Today|Tomorrow/);
      for (const id of ids) await inspectLab(terminal, id);
    });

  const times = [];
  for (let run = 0; run < 7; run++)
    await withApp(build, 'cka-lab', async (terminal) => {
      await terminal.waitFor(/Today|Tomorrow/);
      times.push(terminal.cpuTime);
    });
  return median(times);
}

async function measureCodeCache(build) {
  build.run('cka-lab plan --experience some');
  const all = JSON.parse(build.run('cka-lab labs --json').stdout).map(({ id }) => id);
  const short = await measureStartAfter(build, []);
  const long = await measureStartAfter(build, all.filter((id) => id.startsWith('wl-')).slice(0, 9));
  return [
    { label: 'a start after three short runs', value: short, unit: 'ms CPU' },
    { label: 'after three runs of nine labs', value: long, unit: 'ms CPU', aim: short * 1.1 },
  ];
}

const onLinux = (measure) => (build) =>
  existsSync('/proc/self/smaps_rollup') ? compareBuilds(build, measure) : [{ label: 'skipped: it needs Linux' }];

export const memory = onLinux(measureBuild);
export const codeCache = onLinux(measureCodeCache);
