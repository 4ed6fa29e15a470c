// The scenarios with a long history, and for an app in which no key is pressed.
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Build, median } from './build.mjs';
import { compareBuilds, withApp } from './terminal.mjs';

const historySizes = [300, 3000];
/** Measuring starts two minutes after the last key, and includes the first time that the app keeps the cluster awake. */
const settlingTime = 120_000;
const measuringTime = 150_000;

/** FNV-1a, the checksum of an export. */
const fnv32 = (text) =>
  text.split('').reduce((hash, char) => Math.imul(hash ^ char.charCodeAt(0), 0x01000193), 0x811c9dc5) >>> 0;

/** Imports this many tasks, ten times as many drills, and an exam for every 30 tasks, spread over half a year. */
function importHistory(build, tasks) {
  const path = join(build.directory, 'history.json');
  for (const line of ['exam start placement', 'exam finish']) build.run(`cka-lab ${line}`);
  build.run(['cka-lab', 'progress', 'export', path]);
  const file = JSON.parse(readFileSync(path, 'utf8'));
  const labs = JSON.parse(build.run('cka-lab labs --json').stdout).map(({ id }) => id);
  const drills = readFileSync(join(build.root, 'dist/drills.json'), 'utf8')
    .split('\n')
    .map((line) => JSON.parse(line).id);
  const [exam] = file.progress.exams;
  const spread = (count, create) =>
    Array.from({ length: count }, (_, i) =>
      create(i, exam.startedAt - Math.round(((count - i) / count) * 180 * 86_400_000)),
    );
  const time = 300_000;
  const progress = {
    ...file.progress,
    attempts: spread(tasks, (i, at) => ({
      ...{ lab: labs[i % labs.length], startedAt: at - time, at, time, hints: 0 },
      ...(i % 3 === 0 ? { mode: 'test', points: i % 2 === 0 ? 100 : 60 } : { points: 100 }),
    })),
    drills: spread(tasks * 10, (i, at) => ({
      drill: drills[i % drills.length],
      at,
      done: i % 7 > 0,
      time: 20_000,
      keys: 40,
    })),
    exams: spread(tasks / 30, (_, at) => ({ ...exam, startedAt: at - exam.at + exam.startedAt, at })),
  };
  writeFileSync(path, JSON.stringify({ ...file, progress, checksum: fnv32(JSON.stringify(progress)) }));
  build.run(['cka-lab', 'progress', 'import', path]);
}

export function progress(build) {
  return historySizes.map((tasks) => {
    const own = new Build(build.root);
    try {
      importHistory(own, tasks);
      const measure = (command) => median([0, 1, 2, 3, 4].map(() => own.run(`cka-lab ${command}`).cpu));
      const readiness = measure('readiness');
      const cpu = measure('progress');
      return { label: `progress : readiness, with ${tasks} tasks`, value: cpu / readiness, unit: 'x', cpu, aim: 1.5 };
    } finally {
      own.remove();
    }
  });
}

/** The fields after the name in /proc/PID/stat, or none if the process has exited. */
function readStat(pid) {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ').map(Number);
  } catch {
    return [];
  }
}

/** The user and system time of a process and its children, in milliseconds. Linux counts it in hundredths of a second. */
const readCpuTime = (app) =>
  readdirSync('/proc')
    .map((name) => [Number(name), readStat(name)])
    .filter(([pid, [, parent]]) => pid === app || parent === app)
    .reduce((sum, [, fields]) => sum + 10 * fields.slice(11, 15).reduce((a, b) => a + b), 0);

const countChangedFiles = (directory, since) =>
  ['', ...readdirSync(directory, { recursive: true })].filter(
    (name) => statSync(join(directory, name), { throwIfNoEntry: false })?.mtimeMs > since,
  ).length;

async function measureIdleApp({ label, build, command, ready, aim }) {
  return withApp(build, command, async (terminal) => {
    await terminal.waitFor(ready);
    await pause(settlingTime);
    const since = Date.now();
    const before = readCpuTime(terminal.child.pid);
    await pause(measuringTime);
    const cpu = readCpuTime(terminal.child.pid) - before;
    const rows = [{ label, value: (100 * cpu) / (Date.now() - since), unit: '%', cpu, aim }];
    const changed = { label: 'files that it changed', value: countChangedFiles(build.home, since), unit: '', aim: 0 };
    return command === 'cka-lab' ? [...rows, changed] : rows;
  });
}

/** The apps run at the same time, each with its own lab home. */
async function measureIdleApps({ root }) {
  const home = { command: 'cka-lab', ready: 'Sandbox', aim: 0.2 };
  const task = { command: 'cka-lab open', ready: ':~$', aim: 1 };
  const cases = [
    ...historySizes.map((tasks) => ({ ...home, label: `the home screen, with ${tasks} tasks`, tasks })),
    { ...task, label: 'a lab', lines: ['start ts-service-selector'] },
    { ...task, label: 'an exam task', lines: ['exam start mock-a', 'exam task 1'] },
  ].map((one) => ({ ...one, build: new Build(root) }));
  try {
    for (const { build, tasks, lines = ['plan --experience some'] } of cases) {
      if (tasks) importHistory(build, tasks);
      for (const line of lines) build.run(`cka-lab ${line}`);
    }
    return (await Promise.all(cases.map(measureIdleApp))).flat();
  } finally {
    for (const { build } of cases) build.remove();
  }
}

export const idle = (build) =>
  existsSync('/proc/self/stat')
    ? compareBuilds(build, measureIdleApps)
    : [{ label: 'skipped: this scenario needs /proc' }];
