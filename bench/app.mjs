// The scenario for typing in the app.
import { median } from './build.mjs';
import { createWebDeployment } from './commands.mjs';
import { millisecondRow as row, timeout, withApp } from './terminal.mjs';

const sandboxMenuKey = 's';

/** Alternates between five keystrokes and a command until `isDone` returns true. */
async function sample(terminal, isDone) {
  const [keys, commands] = [[], []];
  do {
    keys.push(...(await terminal.sampleKeystrokes(5)));
    commands.push(await terminal.runCommand('kubectl get deployment web', 'AVAILABLE'));
  } while (!isDone(commands.length));
  return { keys, commands };
}

async function measureTyping(terminal) {
  await terminal.waitFor('Sandbox');
  await terminal.send(sandboxMenuKey, ':~$');
  const idle = await sample(terminal, (rounds) => rounds === 15);
  const scale = await terminal.runCommand('kubectl scale deployment web --replicas=100', 'scaled');
  const deadline = Date.now() + timeout;
  const busy = await sample(terminal, () => {
    if (Date.now() > deadline) throw new Error('timed out waiting for 100 ready Pods');
    return terminal.screen.includes('100/100');
  });
  return [
    row('a keystroke at 160x45', median(idle.keys), 10),
    row('a typed command', median(idle.commands), 10),
    row('a typed scale to 100 replicas', scale),
    row('a keystroke while 100 Pods start', median(busy.keys), 16),
    row('the slowest of these keystrokes', Math.max(...busy.keys), 100),
    row('a typed command while 100 Pods start', median(busy.commands)),
    row('the slowest of these commands', Math.max(...busy.commands)),
  ];
}

export async function app(build) {
  createWebDeployment(build);
  // With a goal, the home screen shows today's list instead of the first question.
  build.run('cka-lab plan --experience some');
  const firstFrames = [];
  for (let i = 0; i < 7; i++)
    await withApp(build, 'cka-lab', async (terminal) => {
      firstFrames.push(await terminal.waitFor('Sandbox', terminal.startedAt));
    });
  return withApp(build, 'cka-lab', async (terminal) => [
    row('the first frame, median of 7', median(firstFrames)),
    ...(await measureTyping(terminal)),
  ]);
}
