// The directories that a kubeadm command writes to, and the user's --dry-run and --patches options.

import { CobraError, type ParsedFlags } from '#clients/cobra/index.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import {
  filesOf,
  getKubeadmRelease,
  kubeletDir,
  kubernetesDir,
  logKlogWarning,
  printLines,
  seededRandomInt,
  tryReadHostFile,
} from './host.ts';
import { getStringFlag } from './loadConfig.ts';
import { staticPodManifestDirectory } from './phases/manifests.ts';
import {
  applyPatchFile,
  KubeadmPatchError,
  type KubeadmPatchFile,
  type KubeadmPatchTarget,
  parsePatches,
  parsePatchFileName,
} from './phases/patches.ts';
import { wrapErrors } from './wrapErrors.ts';

/** The output directories. In a dry run, all of them are one temporary directory. */
interface KubeadmDirectories {
  certificates: string;
  kubeconfigs: string;
  manifests: string;
  kubelet: string;
}

export interface KubeadmWriteContext {
  call: CommandCall;
  directories: KubeadmDirectories;
  patches: KubeadmPatchManager;
  /** In a dry run, only the temporary directory is modified. */
  isDry: boolean;
}

/** Applies the files in the --patches directory. Files whose names do not identify a target are ignored. */
class KubeadmPatchManager {
  private files: readonly KubeadmPatchFile[] | undefined;

  constructor(
    private readonly call: CommandCall,
    private readonly folder: string,
  ) {}

  private log(message: string): void {
    printLines(this.call, `[patches] ${message}`);
  }

  /** Yields the base name and path of every file in a directory, recursively. */
  private *filesBelow(directory: string): Generator<[name: string, path: string]> {
    const { files } = this.call.shell.machine;
    for (const name of [...(files.names(directory) ?? [])].sort()) {
      const path = `${directory}/${name}`;
      if (files.stat(path)?.directory) yield* this.filesBelow(path);
      else yield [name, path];
    }
  }

  private read(): KubeadmPatchFile[] {
    const { call, folder: directory } = this;
    const path = call.shell.resolve(directory);
    this.log(`Reading patches from path ${goQuote(directory)}`);

    const fail = (reason: string): CobraError =>
      new CobraError(`could not list patch files for path ${goQuote(directory)}: ${reason}`);
    const info = call.shell.machine.files.stat(path);
    if (!info) throw fail(`lstat ${directory}: no such file or directory`);
    if (!info.directory) throw fail(`getPatchSetsFromPath ${directory.replace(/^.*\//, '')}: not a directory`);

    const found: KubeadmPatchFile[] = [];
    const names: { used: string[]; ignored: string[] } = { used: [], ignored: [] };
    for (const [name, file] of this.filesBelow(path)) {
      const description = parsePatchFileName(name, getKubeadmRelease(call));
      const text = tryReadHostFile(call, file) ?? '';
      if ('ignored' in description || text === '') {
        this.log(
          'ignored' in description
            ? `Ignoring file ${goQuote(name)}: ${description.ignored}`
            : `Ignoring empty file: ${goQuote(name)}`,
        );
        names.ignored.push(name);
      } else {
        found.push({
          ...description,
          patches: wrapErrors(`could not list patch files for path ${goQuote(directory)}`, () => parsePatches(text)),
        });
        names.used.push(name);
      }
    }

    if (names.used.length > 0) this.log(`Found the following patch files: [${names.used.join(' ')}]`);
    if (names.ignored.length > 0) this.log(`Ignored the following files: [${names.ignored.join(' ')}]`);
    return found;
  }

  /** Applies the patches for a target. The directory is read on first use. */
  apply(target: KubeadmPatchTarget, value: Json): Json {
    if (this.folder === '') return value;
    try {
      this.files ??= this.read();
      return this.files
        .filter((file) => file.target === target)
        .reduce((before, file) => applyPatchFile(before, file, (message) => this.log(message)), value);
    } catch (error) {
      throw error instanceof KubeadmPatchError ? new CobraError(error.message) : error;
    }
  }
}

interface WriteContextOptions {
  /** The command name used in the name of the dry-run directory. */
  command: 'init' | 'join' | 'upgrade' | 'upgrade-apply' | 'upgrade-node';
  certificatesDir: string;
  dryRun?: boolean | undefined;
  patches?: { directory: string } | undefined;
}

/** The --dry-run flag takes precedence over the configuration file. */
export const isDryRun = (flags: ParsedFlags, configured = false): boolean =>
  flags.has('dry-run') && flags.changed('dry-run') ? flags.bool('dry-run') : configured;

export function createWriteContext(
  call: CommandCall,
  flags: ParsedFlags,
  { command, certificatesDir, dryRun, patches }: WriteContextOptions,
): KubeadmWriteContext {
  const isDry = isDryRun(flags, dryRun);
  const writer = {
    call,
    isDry,
    patches: new KubeadmPatchManager(call, getStringFlag(flags, 'patches') || (patches?.directory ?? '')),
  };
  if (!isDry)
    return {
      ...writer,
      directories: {
        certificates: certificatesDir,
        kubeconfigs: kubernetesDir,
        manifests: staticPodManifestDirectory,
        kubelet: kubeletDir,
      },
    };

  const variable = `KUBEADM_${command.replace(/-.*/, '').toUpperCase()}_DRYRUN_DIR`;
  const named = call.env[variable];
  const directory =
    named || `${kubernetesDir}/tmp/kubeadm-${command}-dryrun${seededRandomInt(call, 2 ** 32, 'dry-run', command)}`;
  filesOf(call).mkdir(directory, 0o700);
  if (!named)
    logKlogWarning(
      call,
      'constants.go:631',
      `Using dry-run directory ${directory}. To override it, set the environment variable ${variable}`,
    );

  return {
    ...writer,
    directories: { certificates: directory, kubeconfigs: directory, manifests: directory, kubelet: directory },
  };
}
