// The description of a project on GitHub whose files the lab serves.
import { toYaml } from '#lib/yaml/yaml.ts';
import type { KubeObject } from '../apimachinery/object.ts';

/** Returns a file's contents in the tagged release, or undefined if that release has no such file. */
export type Manifest = (tag: string) => string | undefined;

export interface Project {
  /** The GitHub repository, as `owner/name`. */
  repository: string;
  /** Matches the release tags. `newest` is the latest tag, which is also served for branches. */
  tags: RegExp;
  newest: string;
  /** Release assets by file name. A function returns those of one release, if their names contain its version. */
  attached?: Readonly<Record<string, Manifest>> | ((tag: string) => Readonly<Record<string, Manifest>>);
  /** Files in the repository, by path. */
  files?: Readonly<Record<string, Manifest>>;
  /** Legacy documentation URLs, each with the tag and file that it serves. */
  elsewhere?: readonly (readonly [address: RegExp, tag: string, path: string])[];
  /** The notice for downloads whose URL matches, if what they install is not fully simulated. */
  limit?: readonly [address: RegExp, notice: string];
}

export const documents = (objects: readonly KubeObject[]): string => objects.map(toYaml).join('---\n');

/** Returns the files of a directory that kustomize builds into the given manifest. */
export const kustomizeDirectory = (
  directory: string,
  manifest: Manifest,
  name = 'resources.yaml',
): Record<string, Manifest> => ({
  [`${directory}/kustomization.yaml`]: () =>
    toYaml({ apiVersion: 'kustomize.config.k8s.io/v1beta1', kind: 'Kustomization', resources: [name] }),
  [`${directory}/${name}`]: manifest,
});
