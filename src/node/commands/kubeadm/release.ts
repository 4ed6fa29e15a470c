// Resolves a Kubernetes version: either an explicit number, or a label such as `stable` that kubeadm looks up on the
// internet.

import { CobraError } from '#clients/cobra/index.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { type CommandCall, fetchHttpUrl, parseUrl, type ShellProgram } from '#linux/shell/index.ts';
import { formatNoSuchHost, getInstalledVersion, logKlogWarning } from './host.ts';
import { formatKubeadmVersion, isOlder, offsetMinorVersion, parseKubeadmVersion } from './phases/versions.ts';

const versionPattern = /^v?(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)([-\w.+]*)?$/;
const labelPattern = /^(latest|stable)+(-[1-9](\.[1-9](\d)?)?)?$/;
const fetchTimeoutMs = 10_000;

/** Fetches an external URL. Returns the body or an error message. */
function* fetchUrl(call: CommandCall, url: string): ShellProgram<{ text: string } | { error: string }> {
  const parsed = parseUrl(url);
  const failed = (reason: string): { error: string } => ({
    error: `unable to get URL ${goQuote(url)}: Get ${goQuote(url)}: ${reason}`,
  });
  const found = yield* fetchHttpUrl(call, parsed, {
    method: 'GET',
    headers: {},
    timeoutMs: fetchTimeoutMs,
    trusts: false,
  });
  if (found.sort === 'answer')
    return found.answer.status === 200
      ? { text: found.answer.body.trim() }
      : { error: `unable to fetch file. URL: ${goQuote(url)}, status: ${found.answer.status}` };
  if (found.sort === 'unresolved') return failed(`dial tcp: ${formatNoSuchHost(call, parsed.host, found.isTemporary)}`);
  return failed(
    `dial tcp ${found.address}:${parsed.port}: ${found.sort === 'failed' && found.why === 'refused' ? 'connect: connection refused' : 'i/o timeout'}`,
  );
}

/** Resolves a version or label to a version number with the `v` prefix. */
export function* resolveKubernetesVersion(call: CommandCall, text: string): ShellProgram<string> {
  if (versionPattern.test(text)) return text.startsWith('v') ? text : `v${text}`;
  const [, , , label = ''] = /^((release|ci)\/)?([-\w.+]+)$/.exec(text) ?? [];
  if (label === '') throw new CobraError(`invalid version ${goQuote(text)}`);
  if (versionPattern.test(label)) return label.startsWith('v') ? label : `v${label}`;
  if (!labelPattern.test(label))
    throw new CobraError(
      `version ${goQuote(text)} doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    );

  const own = getInstalledVersion(call);
  const answer = yield* fetchUrl(call, `https://dl.k8s.io/release/${label}.txt`);
  if ('error' in answer) {
    logKlogWarning(call, 'version.go:108', `could not fetch a Kubernetes version from the internet: ${answer.error}`);
    logKlogWarning(call, 'version.go:109', `falling back to the local client version: ${own}`);
    return own;
  }

  const remoteVersion = parseKubeadmVersion(answer.text);
  const localVersion = parseKubeadmVersion(own);
  if (
    !remoteVersion ||
    !localVersion ||
    remoteVersion.major < localVersion.major ||
    (remoteVersion.major === localVersion.major && remoteVersion.minor <= localVersion.minor)
  )
    return answer.text;

  return yield* resolveKubernetesVersion(call, `stable-${localVersion.major}.${localVersion.minor}`);
}

/** Resolves a version and checks that this kubeadm can deploy it. */
export function* resolveDeployableVersion(call: CommandCall, text: string): ShellProgram<string> {
  const release = yield* resolveKubernetesVersion(call, text);
  const version = parseKubeadmVersion(release);
  const oldest = offsetMinorVersion(getInstalledVersion(call), -1);
  if (!version)
    throw new CobraError(
      `couldn't parse Kubernetes version ${goQuote(release)}: could not parse ${goQuote(release)} as version`,
    );
  if (isOlder(version, oldest))
    throw new CobraError(
      `this version of kubeadm only supports deploying clusters with the control plane version >= ${formatKubeadmVersion(oldest)}. Current version: ${release}`,
    );
  return release;
}
