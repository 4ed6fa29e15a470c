// Implements `npm run record`: runs the commands of a session on a real cluster, and writes them with their new output.
import { accessSync, constants, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { errorMessage } from '#lib/errors.ts';
import { maskNodeOutput } from './mask.ts';
import { matchesRecording } from './match.ts';
import { Recorder } from './recorder.ts';
import { anyLines, formatSession, loadSession, type RunStep, type Step } from './session.ts';

const usage = `Usage: npm run record -- --kubeconfig FILE [--ssh-config FILE] INPUT.session OUTPUT.session
The commands of INPUT run on this computer, and can destroy the cluster. Use a disposable one.`;

function resolveFile(path: string): string {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) throw new Error(`${path} is not a file.`);
  return resolve(path);
}

function readArguments() {
  const { values, positionals } = parseArgs({
    options: { kubeconfig: { type: 'string' }, 'ssh-config': { type: 'string' } },
    allowPositionals: true,
  });
  const { kubeconfig, 'ssh-config': sshConfig } = values;
  const [input, output, ...extra] = positionals;
  if (!kubeconfig || !input || !output || extra.length > 0) throw new Error(usage);
  if (!output.endsWith('.session')) throw new Error(`${output} must end with .session.`);
  accessSync(dirname(output), constants.W_OK);
  const session = loadSession(resolveFile(input));
  const commands = session.steps.filter((step) => step.kind === 'run');
  if (commands.length === 0) throw new Error(`${input} has no commands.`);
  if (!sshConfig && commands.some(({ host }) => host))
    throw new Error(`${input} has commands for nodes, so --ssh-config is required.`);
  return { session, output, kubeconfig: resolveFile(kubeconfig), sshConfig: sshConfig && resolveFile(sshConfig) };
}

async function recordStep(recorder: Recorder, step: RunStep): Promise<RunStep> {
  const output = await recorder.run(step);
  const matches = matchesRecording(step, output, maskNodeOutput);
  console.log(`${step.unstable ? 'varies ' : matches ? 'same   ' : 'changed'} ${step.command.split('\n')[0]}`);
  // One run cannot show which lines vary, so an output with `~` stays for as long as it matches.
  return matches && [...step.stdout, ...step.stderr].includes(anyLines) ? step : { ...step, ...output };
}

async function record(): Promise<void> {
  const { session, output, kubeconfig, sshConfig } = readArguments();
  const recorder = new Recorder(sshConfig);
  process.on('exit', () => recorder.close());
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
  recorder.writeFiles(session.files);
  const steps: Step[] = [{ kind: 'prose', text: `kubernetes: ${recorder.connect(kubeconfig)}` }];
  for (const step of session.steps) {
    if (step.kind === 'prose' && step.text.startsWith('kubernetes: ')) continue;
    if (step.kind === 'wait') await sleep(step.seconds * 1000);
    steps.push(step.kind === 'run' ? await recordStep(recorder, step) : step);
  }
  writeFileSync(output, formatSession({ steps, files: session.files }));
}

await record().catch((error) => {
  console.error(errorMessage(error));
  process.exit(2);
});
