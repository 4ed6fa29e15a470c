// Loads what `cka-lab play` opens: a Killercoda scenario or a lab in our own format, from an untrusted directory or file.
import { printable } from '#lib/formats/printable.ts';
import type { Json } from '#lib/json.ts';
import { fnv32 } from '#lib/sim/index.ts';
import { type Lab, LabError, type LabFiles, loadOwnLab, playedLabPrefix } from '../index.ts';
import { holdsFile } from './course.ts';
import { readLabFiles, type ScenarioDirectory, ScenarioError } from './directory.ts';
import { convertKillercodaScenario } from './killercoda.ts';
import { findMissingRequirements } from './preflight.ts';

export const isScenario = (directory: ScenarioDirectory): boolean =>
  holdsFile(directory, 'index.json') || holdsFile(directory, 'lab.yaml');

/** A lab in a single file. */
export interface LabFile {
  /** The absolute path. */
  path: string;
  name: string;
  texts: LabFiles;
}

function loadOwnFormat(name: string, texts: LabFiles): Lab {
  try {
    return loadOwnLab(name, texts).lab;
  } catch (error) {
    throw error instanceof LabError ? new ScenarioError(error.faults.join('\n')) : error;
  }
}

function toPrintable(value: Json): Json {
  if (typeof value === 'string') return printable(value);
  if (Array.isArray(value)) return value.map(toPrintable);
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, toPrintable(item)]));
}

/** `course` is the directory of the course that lists the scenario. */
export function loadScenario(directory: ScenarioDirectory, course?: string): Lab {
  const { lab, warnings } = holdsFile(directory, 'index.json')
    ? convertKillercodaScenario(directory)
    : { lab: loadOwnFormat(directory.path.split(/[/\\]/).slice(-2).join('/'), readLabFiles(directory)), warnings: [] };
  return toUntrustedLab(lab, directory.path, warnings, course);
}

export const loadLabFile = ({ path, name, texts }: LabFile): Lab =>
  toUntrustedLab(loadOwnFormat(name, texts), path, []);

function toUntrustedLab(lab: Lab, path: string, warnings: readonly string[], course?: string): Lab {
  const { files, hostFiles, ...shown } = lab;
  const slug = (lab.id.toLowerCase().match(/[a-z0-9]+/g) ?? ['scenario']).join('-').slice(0, 60);
  // Files only reach the simulated hosts. Everything else may be printed.
  const safe: Lab = { ...toPrintable(shown), id: playedLabPrefix + slug, files, ...(hostFiles && { hostFiles }) };
  const source = {
    directory: path,
    checksum: fnv32(JSON.stringify(safe)),
    ...(course === undefined ? {} : { course }),
    warnings: [...new Set(warnings)].slice(0, 50).map(printable),
    missing: findMissingRequirements(safe),
  };
  return { ...safe, source };
}
