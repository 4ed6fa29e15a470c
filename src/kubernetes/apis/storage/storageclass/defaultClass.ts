// The annotations that mark a StorageClass as the default.
import type { KubeObject } from '../../../apimachinery/object.ts';

export const defaultClassAnnotations = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

export const isDefaultStorageClass = ({ metadata }: KubeObject): boolean =>
  defaultClassAnnotations.some((name) => metadata.annotations?.[name] === 'true');
