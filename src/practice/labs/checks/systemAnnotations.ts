// The annotations that are no settings of an object, so that changing them breaks no constraint.

const patterns = [
  // kubectl writes them for `apply` and `rollout restart`, and built-in controllers write the others.
  /^(kubectl|deployment|pv|volume|volumes|node\.alpha|batch|endpoints)\.kubernetes\.io\//,
  // Only users write `storage-class` and `mount-options`, the older forms of two fields.
  /^volume\.beta\.kubernetes\.io\/(?!storage-class$|mount-options$)/,
  /^deprecated\.daemonset\./,
  /^((cni\.)?projectcalico\.org|flannel\.alpha\.coreos\.com)\//,
];

/** A change cause only describes a revision. In a Pod template, it replaces the Pods instead. */
export const isSystemAnnotation = (key: string, isInTemplate: boolean): boolean =>
  (key === 'kubernetes.io/change-cause' && !isInTemplate) || patterns.some((pattern) => pattern.test(key));
