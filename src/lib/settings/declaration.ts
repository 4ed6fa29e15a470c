// The format in which a program declares its settings. Any setting that it does not declare is reported when changed.
//
// A name is a flag (`--max-pods`), a path in the configuration file without list indexes (`profiles.schedulerName`), or
// an environment variable (`$HTTPS_PROXY`). A path includes everything below it.
import { parseIpAddress } from '../formats/ip.ts';
import type { Json } from '../json.ts';

/** What a program was started with. */
export interface ProgramSettings {
  /** By name, without dashes. */
  flags: ReadonlyMap<string, string>;
  /** The decoded configuration file. */
  config?: Json;
  env?: Readonly<Record<string, string>>;
  /** The IP address of the program's host. */
  address: string;
}

/** Matches the value of a setting. A list is joined with commas. */
export type ValueMatcher = string | RegExp | ((value: string, settings: ProgramSettings) => boolean);

export interface SettingsDeclaration {
  /** These have their real effect. Each needs a row in test/lib/settings/effects/. */
  simulated: readonly string[];
  /** Code may read these, to validate or display them, but they lack their main effect and are reported. */
  partial: readonly string[];
  /** These only tune performance, or do nothing upstream, so no lab can show a difference. */
  unobservable: readonly string[];
  /** Guides set these and expect no visible effect, as with log rotation. One line reports all of them. */
  accepted?: readonly string[];
  /**
   * The values for which the lab is right. For a simulated setting, the default is every value. For any other, it is
   * the flag's default (flagDefaults.json) or the zero value.
   */
  supportedValues: Readonly<Record<string, ValueMatcher>>;
  /** The items that are reported in a simulated setting whose value is a list. */
  unsupportedItems?: Readonly<Record<string, RegExp>>;
  /** Settings that kubeadm writes and whose removal is reported, because the lab always behaves as if they were set. */
  assumed?: readonly string[];
  /** The feature gates that have their real effect. */
  simulatedGates?: readonly string[];
}

/** The formats that the API server supports, or a list of them. */
export const contentType = /^(application\/(json|vnd\.kubernetes\.protobuf),? ?)+$/;

/** The logging and profiling flags that most Kubernetes programs have. */
export const diagnosticFlags = ['--contention-profiling', '--profiling', '--v', '--vmodule'] as const;

export const anyValue = /^/;

export const isIpAddress: ValueMatcher = (value) => parseIpAddress(value) !== undefined;
