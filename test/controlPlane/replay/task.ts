// Replays one task: its setup, its fault, each command of its solution, and the checks that a real cluster can grade.
// The proofs show that every `#>` pattern matches in the simulator, and that only a command with `2>&1` reports an error.
import { setTimeout as sleep } from 'node:timers/promises';
import { splitCommandLine } from '#lib/formats/shellWords.ts';
import type { ExpectedOutput } from '#practice/labs/incidents/types.ts';
import { givenFilesOf, type Lab } from '#practice/labs/index.ts';
import { candidateHome } from '#practice/runner/userFiles.ts';
import { outlineScript } from '#practice/walkthrough/outline.ts';
import { selectOutput } from '#practice/walkthrough/output.ts';
import { sourceOf } from '#practice/walkthrough/syntax.ts';
import { RealGrader } from './grader.ts';
import type { ReplayTask } from './items.ts';
import { CandidateShell, type CommandResult, controlPlaneNode, Nodes, quote, timedOutStatus } from './nodes.ts';
import { simulateCommands } from './simulator.ts';

export interface TaskRequest extends ReplayTask {
  kubeconfig: string;
  nodeCommand: string;
  /** The longest `sleep` of a setup, in seconds. Most only age the objects. */
  maxSleep: number;
}

export interface TaskOutcome {
  differences: string[];
  transcript: string;
}

const notFoundStatus = 127;
/** How long a command is repeated until it has the expected result, as a candidate would on a slower cluster. */
const patienceMs = 120_000;
const patienceAfterDifferenceMs = 15_000;

/** Describes how a result differs from the expected one, or returns undefined. */
type Expectation = (result: CommandResult) => string | undefined;

const lastLineOf = (output: string): string => output.trim().split('\n').at(-1)?.slice(0, 200) ?? '';

const expectSuccess: Expectation = ({ status, output }) =>
  status === 0 ? undefined : status === timedOutStatus ? 'times out' : `exits with ${status} (${lastLineOf(output)})`;

/** `commands` is the solution up to the command whose result is expected. */
function expectSolutionResult(lab: Lab, commands: readonly string[], patterns: readonly string[]): Expectation {
  const showsErrors = commands.at(-1)?.includes('2>&1');
  let simulatedStatus: number | undefined;
  return (result) => {
    const [unmatched] = selectOutput(result.output, patterns).unmatched;
    if (unmatched) return `prints no line that matches /${unmatched}/ (${lastLineOf(result.output)})`;
    if (result.status === 0 || (showsErrors && patterns.length > 0)) return undefined;
    // A command can also fail without an error message, as `systemctl status` does for a stopped unit.
    simulatedStatus ??= simulateCommands(lab, commands);
    return result.status === simulatedStatus ? undefined : expectSuccess(result);
  };
}

/** The rest of the task cannot run. */
class SetupFailure extends Error {}

export class TaskReplay {
  private readonly differences: string[] = [];
  private readonly transcript: string[] = [];
  private readonly startedAt = Date.now();
  private readonly nodes: Nodes;
  private readonly shell: CandidateShell;
  private readonly grader: RealGrader;

  constructor(private readonly request: TaskRequest) {
    this.nodes = new Nodes(request.nodeCommand);
    this.shell = new CandidateShell(this.nodes, `/var/lib/replay/homes/${process.pid}-${this.startedAt}`);
    this.grader = new RealGrader(request, (text) => this.log(text));
  }

  async run(): Promise<TaskOutcome> {
    try {
      await this.prepare();
      await this.injectFault();
      await this.solve();
      await this.grade();
    } catch (error) {
      if (!(error instanceof SetupFailure)) throw error;
    } finally {
      await this.shell.close();
    }
    return { differences: this.differences, transcript: this.transcript.join('\n') };
  }

  private log(text: string): void {
    this.transcript.push(`[${Math.round((Date.now() - this.startedAt) / 1000)} s] ${text.trimEnd()}`);
  }

  private report(difference: string): void {
    this.differences.push(difference);
    this.log(`DIFFERENT: ${difference}`);
  }

  /** Returns whether the command had the expected result. */
  private async expect(
    command: string,
    expectation: Expectation,
    run = (): Promise<CommandResult> => this.shell.run(command),
    patience = this.differences.length > 0 ? patienceAfterDifferenceMs : patienceMs,
  ): Promise<boolean> {
    const deadline = Date.now() + patience;
    const first = await run();
    this.log(`$ ${command}\n${first.output.slice(-6000)}`);
    let last = first;
    let attempts = 1;
    for (; expectation(last) && last.status !== notFoundStatus && Date.now() < deadline; attempts++) {
      await sleep(Math.min(2000 * attempts, 8000));
      last = await run();
    }
    if (attempts > 1) this.log(`REPEATED, attempt ${attempts}:\n${last.output.slice(-6000)}`);
    if (!expectation(last)) return true;
    this.report(`\`${command.trim().split('\n')[0]?.slice(0, 120)}\` ${expectation(first)}`);
    return false;
  }

  private expectOutput({ run, pattern }: ExpectedOutput): Promise<boolean> {
    return this.expect(run, ({ output }) =>
      new RegExp(pattern, 'm').test(output) ? undefined : `prints nothing that matches /${pattern}/`,
    );
  }

  /** A script is not repeated, because it may have had a part of its effect. */
  private async runSetupScript(script: string, host?: string): Promise<void> {
    const run = (): Promise<CommandResult> =>
      host && host !== 'base' ? this.nodes.run(host, script) : this.shell.run(`(${script}\n)`);
    if (!(await this.expect(script, expectSuccess, run, 0))) throw new SetupFailure();
  }

  private async writeFiles(directory: string, files: Readonly<Record<string, string>>): Promise<void> {
    for (const [name, text] of Object.entries(files))
      await this.nodes.require(
        controlPlaneNode,
        `file=${quote(`${directory}/${name}`)}; mkdir -p "\${file%/*}"; cat > "$file"`,
        text,
      );
  }

  private async prepare(): Promise<void> {
    const { lab, fault } = this.request;
    const { home } = this.shell;
    await this.writeFiles(`${home}.files`, { 'application.yaml': lab.incident?.manifest ?? '', ...lab.files });
    for (const { file, host, path } of lab.hostFiles ?? [])
      await this.nodes.require(host, `mkdir -p "$(dirname ${quote(path)})"; cat > ${quote(path)}`, lab.files[file]);
    await this.writeFiles(home, givenFilesOf(lab));
    await this.nodes.require(
      controlPlaneNode,
      `install -D -m 600 /etc/kubernetes/admin.conf ${home}/.kube/config; chown -R candidate: ${home}`,
    );
    if (fault) {
      await this.runSetupStep('kubectl apply -f application.yaml');
      await this.runSetupStep(
        `kubectl wait --for=condition=Available deployments --all -n ${lab.namespace} --timeout=4m`,
      );
      await this.runSetupStep('settle');
    }
    for (const line of lab.prepare) await this.runSetupStep(line);
    if (fault && !(await this.expectOutput(fault.request))) throw new SetupFailure();
    if (fault) return;
    this.grader.settle();
    this.grader.captureSnapshot();
  }

  private async runSetupStep(line: string): Promise<void> {
    const [command, first = '', ...rest] = splitCommandLine(line);
    if (command === 'ssh') return this.runSetupScript(rest.join(' '), first);
    if (command === 'kubectl') {
      const text = `kubectl ${[first, ...rest].map((word) => (/^[\w=./:,-]+$/.test(word) ? word : quote(word))).join(' ')}`;
      const run = () => this.shell.run(`(cd ${this.shell.home}.files; ${text})`);
      if (!(await this.expect(text, expectSuccess, run, 30_000))) throw new SetupFailure();
    } else if (command === 'sleep') await sleep(Math.min(Number(first), this.request.maxSleep) * 1000);
    else this.grader.settle();
  }

  private async injectFault(): Promise<void> {
    const { lab, fault } = this.request;
    const [planned] = lab.incident?.faults ?? [];
    if (!fault || !planned) return;
    for (const step of planned.inject)
      await (typeof step === 'string'
        ? this.runSetupScript(`set -e\n${step}`)
        : this.runSetupScript(`set -e\n${step.run}`, step.host));
    // An incident begins after the hourly Job has been due.
    if (fault.symptom === 'job')
      await this.runSetupScript(
        `kubectl patch -n ${lab.namespace} $(kubectl get cronjobs -n ${lab.namespace} -o name) -p '{"spec": {"schedule": "'$(date -ud '65 seconds' +%-M)' * * * *"}}'`,
      );
    // The test Pods of an observation would stay. The solution confirms those symptoms itself.
    if (!fault.observation.run.includes('kubectl run')) await this.expectOutput(fault.observation);
    await this.expectOutput(planned.evidence);
  }

  private async solve(): Promise<void> {
    const { lab } = this.request;
    const steps = outlineScript(lab.solution);
    if (!steps) throw new Error('The solution has a syntax error.');
    const sources: string[] = [];
    for (const { title, commands } of steps) {
      this.log(`# ${title}`);
      for (const command of commands) {
        const source = `${sourceOf(command)}${command.isBackground ? ' &' : ''}`;
        sources.push(source);
        // The patterns of an assignment describe the output that it captures.
        const [, variable] = (command.patterns.length > 0 && /^(\w+)=\$\(.*\)$/s.exec(source)) || [];
        const shown = variable ? `${source} && echo "$${variable}"` : source;
        await this.expect(shown, expectSolutionResult(lab, sources, command.patterns));
      }
    }
  }

  private async grade(): Promise<void> {
    if (this.request.fault) {
      await this.expectOutput(this.request.fault.request);
      return;
    }
    const { host } = this.request.lab;
    const files = new Map([
      ...(await this.readFiles(controlPlaneNode, this.shell.home)),
      ...(host ? await this.readFiles(host, candidateHome) : []),
    ]);
    for (const difference of this.grader.grade((path) => files.get(path.replace(/^\.\//, '')))) this.report(difference);
  }

  private async readFiles(node: string, directory: string): Promise<[name: string, text: string][]> {
    const archive = await this.nodes.require(
      node,
      `cd ${directory}; find . -type f -size -1000k -not -path './.*' -printf '%P\\0' -exec cat {} \\; -printf '\\0'`,
    );
    return [...archive.matchAll(/([^\0]*)\0([^\0]*)\0/g)].map(([, name = '', text = '']) => [name, text]);
  }
}
