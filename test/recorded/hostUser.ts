// Replays a recording of nodes in the simulated shell, so that none of its commands runs on this computer.
import { dirname } from 'node:path/posix';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { writeFile } from '#linux/host/index.ts';
import { EndlessWait } from '#practice/terminal/scripts/driver.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { commandTime, type UserCommandResult } from './user.ts';

/** A path that is masked like the working directory of the recording. */
const cwd = '/tmp/session-replay/work';

export class HostUser {
  private readonly cluster: Cluster;

  constructor(state: ClusterState, files: Readonly<Record<string, string>>) {
    this.cluster = new Cluster(state);
    const directories = Object.keys(files).map((name) => dirname(`${cwd}/${name}`));
    runScript(this.cluster, `mkdir -p ${[cwd, ...directories].map(singleQuoted).join(' ')}`);
    for (const [name, text] of Object.entries(files))
      writeFile(state.base, `${cwd}/${name}`, text, { owner: 'candidate' });
  }

  wait(seconds: number): void {
    this.cluster.advance(this.cluster.now + seconds * 1000);
  }

  typeOnHost(host: string, line: string): UserCommandResult {
    return this.runOnBase(`ssh root@${host} ${singleQuoted(line)}`, 'root');
  }

  type(line: string): UserCommandResult {
    return this.runOnBase(`bash -c ${singleQuoted(line)}`, 'candidate');
  }

  private runOnBase(line: string, user: string): UserCommandResult {
    this.cluster.advance(this.cluster.now + commandTime(line));
    try {
      return runScript(this.cluster, line, { shells: [{ host: 'base', user, cwd }] });
    } catch (error) {
      if (!(error instanceof EndlessWait)) throw error;
      return { stdout: '', stderr: `${error.message}\n`, status: 124 };
    }
  }
}
