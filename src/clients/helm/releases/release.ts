// The stored form of a release, compatible with real Helm. Mirrors pkg/release/v1 and uses its JSON field names.
import { gunzipSync, gzipSync } from 'node:zlib';
import { toCompactJson } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';
import { sortedKeys } from '../../kubectl/printers/index.ts';

export type ReleaseStatus =
  | 'unknown'
  | 'deployed'
  | 'uninstalled'
  | 'superseded'
  | 'failed'
  | 'uninstalling'
  | 'pending-install'
  | 'pending-upgrade'
  | 'pending-rollback';

/** A chart file with base64-encoded contents. */
export interface ChartFileRecord {
  name: string;
  data: string;
}

/** A chart without its subcharts; only their values remain. */
export interface ChartRecord {
  metadata: Json;
  lock: Json;
  templates: ChartFileRecord[];
  values: Json;
  schema: string | null;
  files: ChartFileRecord[];
}

export interface ReleaseHook {
  name: string;
  kind: string;
  /** The path of the template that defines the hook. */
  path: string;
  manifest: string;
  events: string[];
  last_run: { started_at?: string; completed_at?: string; phase: string };
  weight?: number;
  delete_policies?: string[];
  output_log_policies?: string[];
}

export interface HelmRelease {
  name: string;
  info: {
    first_deployed?: string;
    last_deployed?: string;
    deleted?: string;
    description?: string;
    status: ReleaseStatus;
    notes?: string;
  };
  chart?: ChartRecord;
  /** The user-supplied values. */
  config?: Json;
  manifest?: string;
  hooks?: ReleaseHook[];
  version: number;
  namespace: string;
  /** Server-side or client-side apply. Undefined means client-side. */
  apply_method?: 'ssa' | 'csa';
  /** The labels of the Secret or ConfigMap that stores the release. They are not part of the JSON. */
  labels: Record<string, string>;
}

/** Converts a release to JSON with Go's field order, omitting empty fields. */
export function releaseToJson({
  name,
  info,
  chart,
  config,
  manifest,
  hooks,
  version,
  namespace,
  apply_method,
}: HelmRelease): Json {
  const { first_deployed, last_deployed, deleted, description, status, notes } = info;
  return {
    name,
    info: {
      first_deployed,
      last_deployed,
      deleted,
      description: description || undefined,
      status,
      notes: notes || undefined,
    },
    chart: chart && { ...chart, values: sortedKeys(chart.values) },
    config: config && Object.keys(config).length > 0 ? sortedKeys(config) : undefined,
    manifest: manifest || undefined,
    hooks: hooks?.length ? hooks : undefined,
    version,
    namespace,
    apply_method,
  };
}

export const encodeRelease = (release: HelmRelease): string =>
  gzipSync(toCompactJson(releaseToJson(release), false), { level: 9 }).toString('base64');

/** Decodes a stored release. Throws if the data is invalid. */
export function decodeRelease(text: string, labels: Record<string, string>): HelmRelease {
  const bytes = Buffer.from(text, 'base64');
  const isZipped = bytes[0] === 0x1f && bytes[1] === 0x8b && bytes[2] === 0x08;
  return { ...JSON.parse((isZipped ? gunzipSync(bytes) : bytes).toString('utf8')), labels };
}

export const isPending = ({ info }: HelmRelease): boolean => info.status.startsWith('pending-');

/** Returns the chart name and version, such as `lantern-0.3.1`. */
export const chartNameOf = ({ chart }: HelmRelease): string =>
  chart?.metadata ? `${chart.metadata.name}-${chart.metadata.version}` : 'MISSING';
export const appVersionOf = ({ chart }: HelmRelease): string =>
  chart?.metadata ? (chart.metadata.appVersion ?? '') : 'MISSING';

export const sortNewestFirst = (releases: readonly HelmRelease[]): HelmRelease[] =>
  [...releases].sort((a, b) => b.version - a.version);
