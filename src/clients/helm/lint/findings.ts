// Collects the findings of `helm lint` in the order in which they are reported.

import type { TimeZone } from '#lib/go/timeZone.ts';
import type { Release } from '#releases/index.ts';
import type { KubectlFileSystem } from '../call.ts';
import type { HelmLogger } from '../chart/chart.ts';
import type { KubeVersion } from '../engine/capabilities.ts';

export type LintSeverity = 'INFO' | 'WARNING' | 'ERROR';

export interface LintFinding {
  severity: LintSeverity;
  /** The file that the finding refers to, or the chart directory. */
  path: string;
  message: string;
}

export interface LintOptions {
  /** The release whose Helm runs the command. */
  release: Release;
  files: KubectlFileSystem;
  cwd: string;
  now(): number;
  zone?: TimeZone | undefined;
  log: HelmLogger;
  namespace: string;
  skipsSchema: boolean;
  kubeVersion: KubeVersion;
}

export class LintFindings {
  readonly all: LintFinding[] = [];

  /** Records a finding if there is a message. Returns true if there is none, meaning that the check passed. */
  add(severity: LintSeverity, path: string, message: string | undefined): boolean {
    if (!message) return true;
    this.all.push({ severity, path, message });
    return false;
  }
}
