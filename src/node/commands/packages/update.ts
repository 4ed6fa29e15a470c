// apt-get update: fetches the package list of every source, or reports why it cannot.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { aptListsDirectory, debianList, kubernetesList, makeDirectory, removeFile } from '#linux/host/index.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { releases } from '#releases/index.ts';
import { type HostMachine, machineOf } from '../commandEnvironment.ts';
import { type AptSource, hostOfSource, readAptSources, requestRepository, SourceListError } from './sources.ts';

interface FetchResult {
  /** The repository and the file, as the progress line names them. */
  item: string;
  failure?: string;
  /** The `W:` and `E:` lines that follow the progress lines. */
  messages: string[];
  notice?: string;
}

function describeRepositories(source: AptSource): string {
  const versions = releases.map(({ name }) => `v${name}`).sort();
  const kubernetes = `pkgs.k8s.io/core:/stable: for ${versions.slice(0, -1).join(', ')} and ${versions.at(-1)}`;
  return hostOfSource(source) === 'pkgs.k8s.io'
    ? `The lab serves ${kubernetes}.`
    : `The lab serves Debian bookworm, download.docker.com, and ${kubernetes}.`;
}

function fetchPackageList({ files }: HostMachine, source: AptSource): FetchResult {
  const { uri, suite, signedBy } = source;
  const { status, minor, keyId, isUnsimulated } = requestRepository(source);
  const repository = `${uri} ${suite === '/' ? '' : suite}`;
  const item = `${repository} InRelease`;
  const url = `${uri}/${suite.endsWith('/') ? suite.replace(/^\/$/, '') : `dists/${suite}/`}InRelease`;
  const notSigned = `E: The repository '${item}' is not signed.`;
  const notice = isUnsimulated ? formatLimitNotice(`the repository ${uri}`, describeRepositories(source)) : '';
  if (status === 'unresolved') {
    const failure = `Could not resolve '${hostOfSource(source)}'`;
    return { item, failure, messages: [`W: Failed to fetch ${url}  ${failure}`] };
  }

  if (status === 'forbidden')
    return {
      item,
      failure: '403  Forbidden',
      messages: [`E: Failed to fetch ${url}  403  Forbidden`, notSigned],
      notice,
    };

  if (status === 'not-found') {
    const messages = [`E: The repository '${repository} Release' does not have a Release file.`];
    return { item: `${repository} Release`, failure: '404  Not Found', messages, notice };
  }

  if (keyId && signedBy?.startsWith('/') && !files.stat(signedBy)) {
    const failure = `The following signatures couldn't be verified because the public key is not available: NO_PUBKEY ${keyId}`;
    return { item, failure, messages: [`W: GPG error: ${item}: ${failure}`, notSigned] };
  }

  if (minor) files.write(kubernetesList(minor), '');
  return { item, messages: [] };
}

/** Replaces the package lists and returns the exit status. A host that does not resolve is only a warning. */
export function updatePackageLists(call: CommandCall, isQuiet: boolean): number {
  const machine = machineOf(call);
  let sources: AptSource[];
  try {
    sources = readAptSources(machine);
  } catch (error) {
    if (!(error instanceof SourceListError)) throw error;
    call.err.push(`E: ${error.message}\nE: The list of sources could not be read.\n`);
    return 100;
  }

  removeFile(machine.host, aptListsDirectory);
  makeDirectory(machine.host, aptListsDirectory);
  machine.files.write(debianList, '');

  const results = sources.map((source) => fetchPackageList(machine, source));
  const progress = results.map(({ item, failure }, i) =>
    failure ? `Err:${i + 1} ${item}\n  ${failure}\n` : `Hit:${i + 1} ${item}\n`,
  );
  if (!isQuiet) call.out.push(`${progress.join('')}Reading package lists...${call.out.terminal ? ' Done' : ''}\n`);

  const messages = results.flatMap((result) => result.messages);
  const hasError = messages.some((line) => line.startsWith('E:'));
  if (messages.length > 0 && !hasError)
    messages.push('W: Some index files failed to download. They have been ignored, or old ones used instead.');
  for (const line of messages) call.err.push(`${line}\n`);
  for (const { notice } of results) if (notice) call.err.push(notice);
  return hasError ? 100 : 0;
}
