// kubeadm version.
import { createHash } from 'node:crypto';
import { type CobraAction, CobraError } from '#clients/cobra/index.ts';
import { formatVersionInfo } from '#clients/kubectl/serverVersion.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { getInstalledVersion, getKubeadmRelease, printLines } from './host.ts';

function infoOf(call: CommandCall): Json {
  const gitVersion = getInstalledVersion(call);
  const [major, minor] = gitVersion.slice(1).split('.');
  const { buildDate, goVersion } = getKubeadmRelease(call).build;
  return {
    major,
    minor,
    gitVersion,
    gitCommit: createHash('sha1').update(gitVersion).digest('hex'),
    gitTreeState: 'clean',
    buildDate,
    goVersion,
    compiler: 'gc',
    platform: 'linux/amd64',
  };
}

const version: CobraAction = ({ call, flags }) => {
  const clientVersion = infoOf(call);
  const format = flags.string('output');
  if (format === '') printLines(call, `kubeadm version: &${formatVersionInfo(clientVersion)}`);
  else if (format === 'short') printLines(call, clientVersion.gitVersion);
  else if (format === 'yaml') printLines(call, toYaml({ clientVersion }));
  else if (format === 'json') printLines(call, JSON.stringify({ clientVersion }, null, 2));
  else throw new CobraError(`invalid output format: ${format}`);
};

export const actions: Readonly<Record<string, CobraAction>> = { version };
