// The annotations that are no settings of an object, so that changing them breaks no constraint.

const patterns = [
  // kubectl writes them for `apply` and `rollout restart`, and built-in controllers write the others.
  /^(kubectl|deployment|pv|volume|volume\.beta|volumes|node\.alpha|batch|endpoints)\.kubernetes\.io\//,
  /^deprecated\.daemonset\./,
  /^((cni\.)?projectcalico\.org|flannel\.alpha\.coreos\.com)\//,
  // It only describes a revision in `kubectl rollout history`.
  /^kubernetes\.io\/change-cause$/,
];

export const isSystemAnnotation = (key: string): boolean => patterns.some((pattern) => pattern.test(key));
