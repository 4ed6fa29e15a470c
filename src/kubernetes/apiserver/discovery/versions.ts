// The Kubernetes build information that the API server reports.
import type { ApiServerFlags } from '../flags.ts';

export function getServerVersionInfo({ version, release }: Pick<ApiServerFlags, 'version' | 'release'>) {
  const minor = version.split('.')[1] as string;
  const { gitCommit, buildDate, goVersion } = release.build;
  return {
    major: '1',
    minor,
    emulationMajor: '1',
    emulationMinor: minor,
    minCompatibilityMajor: '1',
    minCompatibilityMinor: String(Number(minor) - 1),
    gitVersion: version,
    gitCommit,
    gitTreeState: 'clean',
    buildDate,
    goVersion,
    compiler: 'gc',
    platform: 'linux/amd64',
  };
}
