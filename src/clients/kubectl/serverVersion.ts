// kubectl's version information, and the --match-server-version check.
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { clientReleaseOf, clientVersionOf, type KubectlEnvironment } from './environment.ts';
import { CommandError } from './errors.ts';

/** Returns kubectl's version.Info. */
export function clientVersionInfo(environment: KubectlEnvironment): Json {
  const clientVersion = clientVersionOf(environment);
  const { gitCommit, buildDate, goVersion } = clientReleaseOf(environment).kubectlBuild;
  const [major, minor] = clientVersion.slice(1).split('.');
  return {
    major,
    minor,
    gitVersion: clientVersion,
    gitCommit,
    gitTreeState: 'clean',
    buildDate,
    goVersion,
    compiler: 'gc',
    platform: 'linux/amd64',
  };
}

const fields =
  'Major Minor EmulationMajor EmulationMinor MinCompatibilityMajor MinCompatibilityMinor GitVersion GitCommit GitTreeState BuildDate GoVersion Compiler Platform'.split(
    ' ',
  );

/** Formats a version.Info as Go's %#v does. */
export const formatVersionInfo = (info: Json): string =>
  `version.Info{${fields.map((field) => `${field}:${goQuote(info[field[0]?.toLowerCase() + field.slice(1)] ?? '')}`).join(', ')}}`;

export function checkSameVersion(environment: KubectlEnvironment, server: Json): void {
  const client = clientVersionInfo(environment);
  if (['gitVersion', 'gitCommit', 'gitTreeState'].every((field) => client[field] === server[field])) return;
  throw new CommandError(
    `server version (&${formatVersionInfo(server)}) differs from client version (${formatVersionInfo(client)})`,
  );
}
