// cka-lab serve: exposes the simulated API server on a local port, for curl, a real kubectl and client libraries.
import { existsSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { errorCode, errorMessage } from '#lib/errors.ts';
import { decodeValidText } from '#lib/formats/encoding.ts';
import { printable } from '#lib/formats/printable.ts';
import { adminKubeconfig, type LabLease, servePortPath } from '../../cluster/index.ts';
import { withLease } from '../../cluster/lease.ts';
import { registerServer } from '../../cluster/runningServers.ts';
import { openUserLab } from '../../run/kubectl.ts';
import { connectSelectedTask } from '../../run/selectedTask.ts';
import {
  buildLocalKubeconfig,
  findOtherCurrentContext,
  type HttpsServerHandle,
  mergeIntoKubeconfig,
  serveHttps,
} from '../../serve/index.ts';
import { writeFileAtomically } from '../../store/atomicWrite.ts';
import { recordClientWrites, trackSandboxRequests } from '../../store/attempts/stepRecorder.ts';
import { confirmRealChange } from '../../system/confirm.ts';
import { withDiskErrors } from '../../system/disk.ts';
import { formatEnvAssignment } from '../../system/invocation.ts';
import { removeFile } from '../../system/remove.ts';
import { brokenPipeExitStatus, writeOut } from '../../system/stdio.ts';
import { readUserFile } from '../../system/userFile.ts';
import type { AddCommand } from './types.ts';
import { createYesOption } from './yesOption.ts';

const defaultPort = 6443;

function parsePort(text: string): number {
  const port = Number(text);
  if (!/^\d+$/.test(text) || port > 65535) throw new InvalidArgumentError('Expected a port number from 0 to 65535.');
  return port;
}

async function listen(lease: LabLease, port: number): Promise<HttpsServerHandle> {
  try {
    return await serveHttps(
      lease,
      port,
      ({ transport }) => transport && recordClientWrites(lease, trackSandboxRequests(lease, transport)),
    );
  } catch (error) {
    const code = errorCode(error);
    const message = errorMessage(error);
    if (code === 'EADDRINUSE')
      throw new Error(
        `127.0.0.1:${port} is already in use, possibly by another \`cka-lab serve\`. Use --port 0 to select a free port.`,
      );
    if (code === 'EACCES')
      throw new Error(`permission denied to listen on port ${port}. Use --port 0 to select a free port.`);
    throw new Error(message);
  }
}

const confirmSwitch = (file: string, context: string): boolean =>
  confirmRealChange(
    `Change the current context of ${file} from ${context} to the lab?`,
    new Error(`the current context of ${file} is ${context}. Use --yes to change it, or specify a different file.`),
  );

/**
 * Merges into a user-specified file, preserving its other clusters. The file contains a private key, so only its owner
 * may read it. Returns a function that writes it, or undefined if the user declines.
 */
function prepareKubeconfig(file: string, labKubeconfig: string, isUserSpecified: boolean): (() => void) | undefined {
  return withDiskErrors(file, () => {
    const path = existsSync(file) ? realpathSync(file) : file;
    const existing = isUserSpecified && existsSync(path) ? decodeValidText(readUserFile(path), file) : undefined;
    const text = existing === undefined ? labKubeconfig : mergeIntoKubeconfig(existing, labKubeconfig);
    if (text === undefined)
      throw new Error(`${file} already exists and is not a kubeconfig file. Specify a different file.`);

    const context = existing && findOtherCurrentContext(existing, labKubeconfig);
    if (context && !confirmSwitch(file, printable(context))) return undefined;

    return () => withDiskErrors(file, () => writeFileAtomically(path, text));
  });
}

/** Resolves on SIGINT, SIGTERM or SIGHUP. */
const waitForTerminationSignal = (): Promise<void> =>
  new Promise((done) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => done());
  });

async function serveUntilSignal(
  lease: LabLease,
  { port, secretName }: HttpsServerHandle,
  kubeconfig: string | undefined,
): Promise<void> {
  const file = resolve(kubeconfig ?? join(lease.directory, 'serve.kubeconfig'));
  const labKubeconfig = withLease(lease, () =>
    buildLocalKubeconfig(adminKubeconfig(lease.cluster.state), port, secretName),
  );
  const write = prepareKubeconfig(file, labKubeconfig, kubeconfig !== undefined);
  if (!write) return;

  const terminated = waitForTerminationSignal();
  const unregister = registerServer(lease.directory);
  write();
  writeFileAtomically(servePortPath(lease.directory), String(port));
  writeOut(
    `The API server is listening on https://127.0.0.1:${port}. Press Ctrl-C to stop it.\nTo connect from another terminal, run:\n\n    ${formatEnvAssignment('KUBECONFIG', file)}\n`,
  );

  if (brokenPipeExitStatus() === undefined) await terminated;
  unregister();
  removeFile(servePortPath(lease.directory));
}

export const serve: AddCommand = (program) =>
  program
    .command('serve')
    .description('expose the API server on a local port for clients such as k9s and curl')
    .option('--port <number>', 'port to listen on at 127.0.0.1; 0 selects a free port', parsePort, defaultPort)
    .option(
      '--kubeconfig <file>',
      'kubeconfig file to add the cka-lab context to (default: serve.kubeconfig in the data directory)',
    )
    .addOption(createYesOption())
    .action(async ({ port, kubeconfig }: { port: number; kubeconfig?: string }) => {
      const lease = openUserLab();
      if (!connectSelectedTask(lease)) process.exit(1);

      const served = await listen(lease, port);
      try {
        await serveUntilSignal(lease, served, kubeconfig);
      } finally {
        await served.close();
      }
      process.exit();
    });
