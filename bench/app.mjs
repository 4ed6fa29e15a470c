// The scenario for typing in the app.
import { median } from './build.mjs';
import { createWebDeployment } from './commands.mjs';
import { compareBuilds, millisecondRow as row, timeout, withApp } from './terminal.mjs';

/** The time in which 100 Pods are created and started, in milliseconds. */
const podStartTime = 10_000;

/** Alternates between five keystrokes and a command until `isDone` returns true. */
async function sample(terminal, isDone) {
  const keys = [];
  const commands = [];
  do {
    keys.push(...(await terminal.sampleKeystrokes(5)));
    commands.push(await terminal.runCommand('kubectl get deployment web', 'AVAILABLE'));
  } while (!isDone(commands.length));
  return { keys, commands };
}

/** Types for this many milliseconds. `cpu` is all CPU time of the app in that period, divided by the keystrokes. */
async function typeFor(terminal, duration) {
  const before = terminal.cpuTime;
  const keys = [];
  for (const end = Date.now() + duration; Date.now() < end;) keys.push(...(await terminal.sampleKeystrokes(20)));
  return { keys, cpu: before && (terminal.cpuTime - before) / keys.length };
}

const typingRow = (label, { keys, cpu }, aim) => ({ ...row(label, median(keys), aim), cpu });

async function measureTyping(terminal) {
  await terminal.waitFor(':~$');
  const idle = await sample(terminal, (rounds) => rounds === 15);
  const typing = await typeFor(terminal, podStartTime);
  const scale = await terminal.runCommand('kubectl scale deployment web --replicas=100', 'scaled');
  const deadline = Date.now() + timeout;
  const busy = await sample(terminal, () => {
    if (Date.now() > deadline) throw new Error('timed out waiting for 100 ready Pods');
    return terminal.screen.includes('100/100');
  });
  return [
    typingRow('a keystroke at 160x45', typing, 10),
    row('a typed command', median(idle.commands), 10),
    row('a typed scale to 100 replicas', scale),
    row('a keystroke while 100 Pods start', median(busy.keys), 16),
    row('the slowest of these keystrokes', Math.max(...busy.keys), 100),
    row('a typed command while 100 Pods start', median(busy.commands)),
    row('the slowest of these commands', Math.max(...busy.commands)),
  ];
}

/** The lab names a Deployment, so the Objects panel lists its Pods while they start. */
async function measureTypingWithObjects(terminal) {
  const unready = /(\S+) +(\S+) +0\/3 +3 /;
  await terminal.waitFor(':~$');
  await terminal.runCommand('kubectl get deployments -A', 'coredns');
  await terminal.waitFor(unready);
  const [, namespace, name] = unready.exec(terminal.screen);
  const idle = await typeFor(terminal, podStartTime);
  await terminal.runCommand(`kubectl scale deployment ${name} -n ${namespace} --replicas=100`, 'scaled');
  const busy = await typeFor(terminal, podStartTime);
  return [
    typingRow('a keystroke in a lab with Objects', idle, 10),
    typingRow('a keystroke with Objects, 100 Pods starting', busy, 16),
    row('the slowest of these keystrokes', Math.max(...busy.keys), 100),
  ];
}

async function measureFirstFrame(build) {
  const frames = [];
  for (let i = 0; i < 7; i++)
    await withApp(build, 'cka-lab', async (terminal) => {
      frames.push({ time: await terminal.waitFor('Sandbox', terminal.startedAt), cpu: terminal.cpuTime });
    });
  const medianOf = (key) => median(frames.map((frame) => frame[key]));
  return [{ ...row('the first frame, median of 7', medianOf('time')), cpu: medianOf('cpu') }];
}

export async function app(build) {
  const compareApps = (command, measure) => compareBuilds(build, (one) => withApp(one, command, measure));
  createWebDeployment(build);
  // With a goal, the home screen shows today's list instead of the first question.
  build.run('cka-lab plan --experience some');
  const firstFrame = await compareBuilds(build, measureFirstFrame);
  const typing = await compareApps('cka-lab sandbox', measureTyping);
  build.run('cka-lab start ts-readiness-no-endpoints');
  return [...firstFrame, ...typing, ...(await compareApps('cka-lab open', measureTypingWithObjects))];
}
