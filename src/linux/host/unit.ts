// The stored state of a host's systemd services.
import type { Instant } from '#lib/sim/index.ts';

/** A unit's definition as systemd last loaded it. */
export interface UnitDefinition {
  description: string;
  documentation: string[];
  /** `Type=`. Units of type `notify` report their readiness themselves. */
  type: string;
  /** The `ExecStart=` command line, before variable expansion. */
  exec: string;
  /** The `Environment=` assignments and `EnvironmentFile=` paths. A path prefixed with `-` is optional. */
  environment: string[];
  environmentFiles: string[];
  /** `User=`. Defaults to root. */
  user?: string;
  /** `Restart=`: which exits trigger a restart. Defaults to none. */
  restart?: string;
  /** `RestartSec=`, in milliseconds. */
  restartAfter?: number;
  /**
   * `StartLimitIntervalSec=`, in milliseconds, and `StartLimitBurst=`: the number of starts allowed within that
   * interval.
   */
  startLimit?: { within: number; burst: number };
  /** The directives that have no effect here and are reported, as `Key=value`. */
  unsimulated?: string[];
  /** Why systemd refuses to start the unit. */
  badSetting?: string;
}

/** The runtime state of a systemd unit. Its definition and whether it is enabled are stored in files. */
export interface SystemdUnit {
  active: 'active' | 'inactive' | 'failed' | 'activating';
  /** When the unit entered its current state. */
  since: Instant;
  /** The loaded definition; undefined until systemd has read the unit's files. */
  definition?: UnitDefinition;
  /** The PID of the current or most recent main process. */
  pid?: number;
  /** The most recent finished run. */
  last?: { from: Instant; until: Instant; code?: number; pid?: number; signal?: string };
  /** The unit was just started and its program's prerequisites have not been checked yet. */
  fresh?: true;
  /** The number of consecutive automatic restarts. */
  restarts?: number;
  /** The start times that count toward the start limit. */
  starts?: Instant[];
  /** When systemd loaded this unit's files, if that was after the last daemon reload. */
  readAt?: Instant;
}
