// The annotations that mark a StorageClass as the default.
import type { StorageClass } from '../../types.ts';

export const defaultClassAnnotations = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

export const isDefaultStorageClass = ({ metadata }: Pick<StorageClass, 'metadata'>): boolean =>
  defaultClassAnnotations.some((name) => metadata.annotations?.[name] === 'true');
