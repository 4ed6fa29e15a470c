// The interface between Helm's command dispatcher and its commands.

import type { Program } from '#lib/sim/index.ts';
import type { ParsedFlags } from '../cobra/index.ts';
import type { KubectlEnvironment } from '../kubectl/index.ts';
import type { HelmSettings } from './settings.ts';

export type { Program } from '#lib/sim/index.ts';
export { CobraError } from '../cobra/index.ts';
export type { KubectlEnvironment, KubectlFileSystem } from '../kubectl/index.ts';

/** One Helm command. Each must be registered in the command list. */
export interface HelmCommand {
  /** The command path, such as `repo add`. Its help text is in helm.json. */
  path: string;
  /** The number of arguments that the command accepts. */
  takes: HelmCommandArity;
  /** Runs the command. A thrown Error is printed after `Error: `. Commands that wait return a Program. */
  run(call: HelmCall): Program<void> | void;
}

export interface HelmCommandArity {
  least: number;
  most: number;
}

export const exactly = (count: number): HelmCommandArity => ({ least: count, most: count });
export const atLeast = (least: number, most = Number.POSITIVE_INFINITY): HelmCommandArity => ({ least, most });
export const atMost = (most: number): HelmCommandArity => ({ least: 0, most });

export interface HelmCall {
  path: string;
  args: readonly string[];
  flags: ParsedFlags;
  environment: KubectlEnvironment;
  settings: HelmSettings;
  /** Writes a string to stdout verbatim. */
  print(text: string): void;
  /** Writes a string to stderr verbatim. */
  printError(text: string): void;
}
