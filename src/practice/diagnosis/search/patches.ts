// Proposes the solution's values for the fields of the user's own patch files. The solution may have no such file.

import type { Json } from '#lib/json.ts';
import { type Difference, type FieldDifference, isExtra } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { objectsOf } from '../compare/objects.ts';
import { listPaths, valueAt } from '../compare/values.ts';
import { baseNameOf, directoryOf, findFile, parseDocument } from '../files.ts';
import type { GradedState } from '../inputs.ts';
import type { ScriptRun } from '../scripts.ts';

/** Returns the document of a new file that the kustomization next to it lists as a patch. */
function readPatch({ state }: GradedState, file: Difference): Json {
  if (file.type !== 'file' || !isExtra(file)) return undefined;

  const subject = `${directoryOf(file.subject).replace(/\/$/, '')}/kustomization.yaml`;
  const kustomization = parseDocument(subject, findFile(state, { host: file.host, subject })?.text ?? '');
  const paths = [valueAt(kustomization, ['patches'])].flat().map((entry) => String(valueAt(entry, ['path'])));
  const isListed = paths.some((path) => baseNameOf(path) === baseNameOf(file.subject));
  return isListed ? parseDocument(file.subject, file.mine?.text ?? '') : undefined;
}

/** Returns the edits for each patch file that differs from the object that the solution builds. */
export function listPatchCorrections(view: GradedState, solution: ScriptRun): FieldDifference[][] {
  const { task, state } = view;
  const existing = objectsOf(task.start);

  return listStateDifferences(task, state, task.start).flatMap((file) => {
    const patch = readPatch(view, file);
    if (!patch) return [];

    // An overlay can add a prefix and a suffix to the name.
    const [, built] =
      [...objectsOf(solution.state)].find(
        ([id, { kind, metadata }]) =>
          kind === patch.kind &&
          metadata.name.includes(patch.metadata?.name) &&
          metadata.generation !== existing.get(id)?.metadata.generation,
      ) ?? [];

    const { host, subject } = file;
    const edits = listPaths(patch.spec, ['spec']).flatMap((path): FieldDifference[] => {
      const mine = valueAt(patch, path);
      const reference = valueAt(built, path);
      const isWrong = typeof mine !== 'object' && reference !== undefined && mine !== reference;
      return isWrong ? [{ type: 'field', host, subject, path, mine, reference }] : [];
    });
    return edits.length > 0 ? [edits] : [];
  });
}
