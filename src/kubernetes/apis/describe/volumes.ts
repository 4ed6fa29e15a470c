// Describes Pod volumes and PersistentVolume sources, using the tables in volumeSources.ts.
import type { Json } from '#lib/json.ts';
import type { PersistentVolumeSpec, Volume } from '../types.ts';
import type { DescribeWriter } from './describeWriter.ts';
import {
  persistentVolumeSourceFormats,
  podVolumeSourceFormats,
  type VolumeSourceField,
  type VolumeSourceFormat,
} from './volumeSources.ts';

const formatSourceField = <Source>(source: Source, field: VolumeSourceField<Source>): string => {
  if (typeof field === 'function') return field(source);
  const [name, zero] = field;
  return String(source[name] ?? zero);
};

function writeSource<Source>(
  out: DescribeWriter,
  source: Source,
  { type, fields = [], describeExtra: more }: VolumeSourceFormat<Source>,
): void {
  out.field('Type', type, 2);
  for (const [label, field] of fields) out.row(2, label, formatSourceField(source, field));
  more?.(out, source);
}

/** Writes the first source type in `sources` that is set on the volume, or `<unknown>`. */
function writeAnySource(
  out: DescribeWriter,
  holder: Json,
  sources: Readonly<Record<string, VolumeSourceFormat<Json>>>,
): void {
  const name = Object.keys(sources).find((each) => holder[each] !== undefined && holder[each] !== null);
  if (name) writeSource(out, holder[name], sources[name]!);
  else out.row(1, '<unknown>');
}

export function writeVolumes(out: DescribeWriter, volumes: Volume[] = [], { isTemplate = false } = {}): void {
  const level = isTemplate ? 1 : 0;
  if (volumes.length === 0) out.field('Volumes', '<none>', level);
  else out.heading('Volumes', level);
  for (const volume of volumes) {
    out.row(1, `${isTemplate ? ' ' : ''}${volume.name}:`);
    writeAnySource(out, volume, podVolumeSourceFormats);
  }
}

export function writePersistentSource(out: DescribeWriter, spec: PersistentVolumeSpec): void {
  out.heading('Source');
  writeAnySource(out, spec, persistentVolumeSourceFormats);
}
