// A user with a root shell on every host of a strict cluster, in which any error of the simulator itself is thrown.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { readFile } from '#linux/host/index.ts';
import type { LabCommandResult } from '#practice/labs/index.ts';
import { runScriptOnHost } from '#practice/runner/scripts/run.ts';
import { initialClusterState } from '../practice/labs/learner.ts';
import type { Target } from './targets.ts';

const controlPlane = 'controlplane';
/** Seconds for a component to restart, and for a new leader to be elected. */
const restartTime = 30;

export class User {
  cluster: Cluster;

  constructor(state: ClusterState = initialClusterState('standard')) {
    this.cluster = new Cluster(state);
  }

  run(command: string, host = controlPlane): LabCommandResult {
    return runScriptOnHost(this.cluster, host, command);
  }

  /** Runs a command and returns its standard output and standard error. */
  output(command: string, host = controlPlane): string {
    return this.run(`{\n${command}\n} 2>&1`, host).stdout;
  }

  wait(seconds: number): void {
    this.cluster.advance(this.cluster.now + seconds * 1000);
  }

  /** Makes a reader load its file again. */
  restart({ restart, log, host }: Target): void {
    if (restart !== undefined) this.run(restart, host);
    if (log !== undefined) this.wait(restartTime);
  }

  /** Continues from the saved state, as the next command does, so that nothing is remembered in a cache. */
  reload(): void {
    this.cluster = new Cluster(JSON.parse(JSON.stringify(this.cluster.state)));
  }

  read(source: Target['source'], host = controlPlane): string {
    if (typeof source !== 'string')
      return JSON.parse(this.succeed(`kubectl -n ${source.namespace} get configmap ${source.name} -o json`)).data[
        source.key
      ];
    const state = this.cluster.state.hosts.find(({ name }) => name === host);
    const text = state && readFile(state, source);
    if (text === undefined) throw new Error(`${source} does not exist on ${host}`);
    return text;
  }

  write(source: Target['source'], text: string, host = controlPlane): void {
    const quote = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;
    if (typeof source === 'string') this.succeed(`printf %s ${quote(text)} > ${source}`, host);
    else
      this.succeed(
        `kubectl -n ${source.namespace} patch configmap ${source.name} --type merge -p ${quote(JSON.stringify({ data: { [source.key]: text } }))}`,
      );
  }

  succeed(command: string, host = controlPlane): string {
    const { status, stdout, stderr } = this.run(command, host);
    if (status !== 0) throw new Error(`${command.slice(0, 200)}\nexited with ${status}: ${stdout}${stderr}`);
    return stdout;
  }
}

export const titleOf = ({ reader, source }: Target): string =>
  `${reader}: ${typeof source === 'string' ? source : `ConfigMap ${source.name}, ${source.key}`}`;

/** Returns a user whose cluster has the target's file in use. */
export function createUserFor({ source, host, sample, setup }: Target): User {
  const user = new User();
  if (sample !== undefined) user.write(source, sample, host);
  if (setup !== undefined) user.succeed(setup, host);
  if (sample !== undefined || setup !== undefined) user.wait(restartTime);
  return user;
}
