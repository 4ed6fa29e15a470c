// npm run bench: measures what users wait for. Times of whole processes are multiples of `node -e 0` in the same run,
// because computers differ. On a busy computer, compare CPU times instead.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { app } from './app.mjs';
import { busyBreak } from './breaks.mjs';
import { Build } from './build.mjs';
import {
  afterBreak,
  createDeployment,
  diagnosis,
  exam,
  generatedTasks,
  getPods,
  growingFile,
  growth,
  incidents,
  labs,
  load,
  resume,
  scale,
  startup,
  topicSet,
  why,
} from './commands.mjs';
import { controlPlane } from './controlPlane.mjs';
import { firstStart } from './firstStart.mjs';
import { help } from './help.mjs';
import { idle, progress } from './idle.mjs';
import { codeCache, memory } from './memory.mjs';
import { realKubectl, serve } from './serve.mjs';
import { shell, shellMemory } from './shell.mjs';
import { tick } from './tick.mjs';
import { nextDrill, nextExamTask, nextItem, nextSprintDrill, review } from './waits.mjs';

/** A scenario of inside.ts, which runs the source code in one process. */
const inProcess = (name) => (build) => {
  const args = [join(build.root, 'node_modules/tsx/dist/cli.mjs'), join(build.root, 'bench/inside.ts'), name];
  return JSON.parse(build.spawn(process.execPath, args).stdout);
};

/** Each scenario gets a build with an empty lab home, and returns rows: `{ label, value, unit, wall, cpu, otherCpu, aim }`. */
const scenarios = {
  'get-pods': getPods,
  'create-deployment': createDeployment,
  scale,
  load,
  'growing-file': growingFile,
  growth,
  labs,
  why,
  diagnosis,
  'generated-tasks': generatedTasks,
  incidents,
  exam,
  'topic-set': topicSet,
  'first-start': firstStart,
  startup,
  resume,
  break: afterBreak,
  'busy-break': busyBreak,
  app,
  shell,
  'shell-memory': shellMemory,
  'next-item': nextItem,
  'next-drill': nextDrill,
  'next-sprint-drill': nextSprintDrill,
  'next-exam-task': nextExamTask,
  review,
  tick,
  help,
  memory,
  'code-cache': codeCache,
  idle,
  progress,
  'real-kubectl': realKubectl,
  'control-plane': controlPlane,
  serve,
  'catch-up': inProcess('catch-up'),
  logs: inProcess('logs'),
  snapshots: inProcess('snapshots'),
  'components-view': inProcess('components-view'),
};

const usage = `Usage: npm run bench -- [--against CHECKOUT] [SCENARIO...]
Scenarios: ${Object.keys(scenarios).join(', ')}`;

async function runScenario(name, otherCheckout) {
  const other = otherCheckout === undefined ? undefined : new Build(otherCheckout);
  const build = new Build(fileURLToPath(new URL('..', import.meta.url)), other);
  try {
    return await scenarios[name](build);
  } finally {
    build.remove();
    other?.remove();
  }
}

function formatRow({ label, value, unit, wall, cpu, otherCpu, otherValue, aim }) {
  if (value === undefined) return `  ${label}`;
  const cells = [
    label.padEnd(44),
    `${value.toFixed(unit === '%' ? 2 : 1).padStart(8)} ${unit.padEnd(6)}`,
    (wall ? `${wall.toFixed(0)} ms` : '').padStart(8),
    (cpu === undefined ? '' : `${cpu.toFixed(cpu < 100 ? 1 : 0)} ms CPU`).padStart(13),
    (aim === undefined ? '' : `aim ${aim}${value > aim ? ' (missed)' : ''}`).padEnd(16),
    otherCpu ? `${(cpu / otherCpu).toFixed(2)} x the other build's CPU time` : '',
    otherValue === undefined ? '' : `(other build: ${otherValue.toFixed(unit === '%' ? 2 : 1)})`,
  ];
  return `  ${cells.join('  ').trimEnd()}`;
}

try {
  const options = { against: { type: 'string' }, help: { type: 'boolean' } };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const unknown = positionals.find((name) => !Object.hasOwn(scenarios, name));
  if (unknown !== undefined) throw new Error(`Unknown scenario "${unknown}".\n${usage}`);
  if (values.help) console.log(usage);
  else
    for (const name of positionals.length > 0 ? positionals : Object.keys(scenarios)) {
      console.log(name);
      for (const row of await runScenario(name, values.against)) console.log(formatRow(row));
    }
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
